import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { INSTANCE_STATES, type InstanceEvent, instanceMachine, nextState } from '../machines/instance-machine.ts';
import { emptyState } from './cluster-state.ts';
import { type Instance, instanceRecord, type StartParameters, sendEvent } from './instance.ts';
import { mayRun } from './instance-queries.ts';

const EVENTS = instanceMachine.events as readonly InstanceEvent[];

function instanceAfter(...events: readonly InstanceEvent[]): Instance {
  const instance = instanceRecord(emptyState(), { resource: 'web', node: 'alpha' });
  for (const event of events) {
    sendEvent(instance, event);
    // As `beginOperation` and `applyResult` do.
    if (mayRun(instance)) instance.startedWith ??= { agent: 'ocf:heartbeat:nginx' } as StartParameters;
  }
  return instance;
}

const transitionsTo = (target: string): readonly string[] =>
  INSTANCE_STATES.filter((state) => state !== target).flatMap((state) =>
    EVENTS.filter((event) => nextState(state, event) === target).map((event) => `${state} ${event}`),
  );

describe('an instance', () => {
  it('is confirmed stopped only by a successful stop or a probe', () => {
    const others = transitionsTo('stopped').filter((transition) => !transition.endsWith('FOUND_STOPPED'));
    expect(others).toEqual(['stopping SUCCEEDED']);
  });

  it('ignores monitors while an operation is changing it', () => {
    for (const state of ['starting', 'stopping', 'promoting', 'demoting', 'migrating'] as const) {
      for (const event of EVENTS.filter((each) => each.startsWith('FOUND_')))
        expect(nextState(state, event)).toBe(state);
    }
  });

  it('may be running until a stop, a probe or fencing proves otherwise', () => {
    const inconclusive = EVENTS.filter((event) => !/^(STOP|FOUND_STOPPED|NODE_(FABRIC_)?FENCED)$/.test(event));
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...inconclusive)), (events) => mayRun(instanceAfter('START', ...events))),
    );
  });

  it('may be promoted until a result proves otherwise', () => {
    const inconclusive = EVENTS.filter((event) => !/^(SUCCEEDED|FOUND_STOPPED|FOUND_STARTED)$/.test(event));
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom(...inconclusive)),
        (events) => !instanceAfter('FOUND_STARTED', 'PROMOTE', ...events).isConfirmedUnpromoted,
      ),
    );
  });

  it('counts as stopped while its node is fabric-fenced, and as running again when the node rejoins', () => {
    expect(mayRun(instanceAfter('FOUND_STARTED', 'NODE_FABRIC_FENCED'))).toBe(false);
    expect(mayRun(instanceAfter('FOUND_STARTED', 'NODE_FABRIC_FENCED', 'NODE_JOINED'))).toBe(true);
    expect(mayRun(instanceAfter('FOUND_STARTED', 'NODE_FENCED', 'NODE_JOINED'))).toBe(false);
  });
});
