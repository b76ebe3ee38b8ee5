import { expect, it } from 'vitest';
import type { AccessEvent } from './access-region.ts';
import {
  type ConditionEvent,
  NODE_CONDITIONS,
  type NodeCondition,
  nextAccessPhase,
  nextCondition,
  nextFencingPhase,
  nodeMachine,
} from './node-machine.ts';

const EVENTS = nodeMachine.events as readonly ConditionEvent[];

/** Returns the events that lead from another condition to `target`. */
const eventsTo = (target: NodeCondition): readonly ConditionEvent[] =>
  EVENTS.filter((event) => NODE_CONDITIONS.some((from) => from !== target && nextCondition(from, event) === target));

it('a node counts as gone only after fencing or a graceful shutdown', () => {
  expect(eventsTo('fenced').toSorted()).toEqual(['FENCED', 'REPORTED_FENCED']);
  expect(eventsTo('left')).toEqual(['SHUT_DOWN']);
  expect(eventsTo('never-seen')).toEqual([]);
});

it('a node becomes online only by joining and catching up', () => {
  const sources = NODE_CONDITIONS.filter((from) => EVENTS.some((event) => nextCondition(from, event) === 'online'));
  expect(sources).toEqual(['joining', 'online']);
});

it('a node that is gone or was never a member does not become lost', () => {
  for (const from of ['never-seen', 'fenced', 'left'] as const) {
    expect(EVENTS.map((event) => nextCondition(from, event))).not.toContain('lost');
  }
});

it('a node stays fabric-fenced until it is unfenced or powered off', () => {
  const exits = (nodeMachine.events as AccessEvent[]).filter(
    (event) => nextAccessPhase('fabric-fenced', event) !== 'fabric-fenced',
  );
  expect(exits.toSorted()).toEqual(['POWER_FENCED', 'UNFENCING_STARTED']);
});

it('an unfencing that overlaps with a fence agent does not prove access', () => {
  const events: AccessEvent[] = ['UNFENCING_STARTED', 'FENCE_AGENT_ENDED', 'UNFENCING_SUCCEEDED'];
  expect(events.reduce(nextAccessPhase, 'unfenced')).toBe('unverified');
});

it.each(['FENCING_CANCELED', 'NO_DEVICE'] as const)('%s does not end the wait for a running fence agent', (event) => {
  expect(nextFencingPhase('running', event)).toBe('running');
});
