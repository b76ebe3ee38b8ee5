import { expect, it } from 'vitest';
import {
  type ConditionEvent,
  NODE_CONDITIONS,
  type NodeCondition,
  nextCondition,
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
