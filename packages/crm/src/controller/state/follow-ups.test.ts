import { describe, expect, it } from 'vitest';
import type { OperationInFlight } from '../instances/instance.ts';
import { instanceRecord } from '../instances/instance.ts';
import type { Dispatch, FollowUp } from '../messages.ts';
import { type ClusterState, emptyState } from './cluster-state.ts';
import { abortPlan, isAbortedSince, replaceFollowUps, takeFollowing } from './follow-ups.ts';

const operation = (operationId: string) => ({ operationId }) as OperationInFlight;
const followUp = (operationId: string, ...after: string[]): FollowUp => ({ after, operation: operation(operationId) });

function busyWith(...ids: readonly string[]): ClusterState {
  const state = emptyState();
  for (const id of ids) instanceRecord(state, { resource: id, node: 'alpha' }).pending = [operation(id)];
  return state;
}
const idsOf = (operations: readonly { readonly operationId: string }[]) => operations.map((each) => each.operationId);

describe('a follow-up operation', () => {
  it('starts exactly once, after all its predecessors have succeeded', () => {
    const state = busyWith('disk', 'address');
    replaceFollowUps(state, [followUp('web', 'disk', 'address'), followUp('mail', 'web')]);
    expect(idsOf(takeFollowing(state, 'address'))).toEqual([]);
    expect(idsOf(takeFollowing(state, 'disk'))).toEqual(['web']);
    expect(idsOf(takeFollowing(state, 'disk'))).toEqual([]);
    expect(idsOf(takeFollowing(state, 'web'))).toEqual(['mail']);
    expect(state.transition.followUps).toEqual([]);
  });

  it('is left to the next plan if it started, or its predecessor ended, before the dispatch was delivered', () => {
    const state = busyWith('address');
    replaceFollowUps(state, [followUp('address', 'disk'), followUp('web', 'address'), followUp('mail', 'disk')]);
    expect(state.transition.followUps).toEqual([followUp('web', 'address')]);
  });

  it('is dropped when the transition is aborted, even if its dispatch is delivered after the abort', () => {
    const state = { ...busyWith('disk'), revision: 7 };
    const decided = { revision: 7 } as Dispatch;
    replaceFollowUps(state, [followUp('web', 'disk')]);
    expect(isAbortedSince(state, decided)).toBe(false);
    state.revision += 1;
    abortPlan(state);
    expect(takeFollowing(state, 'disk')).toEqual([]);
    expect(isAbortedSince(state, decided)).toBe(true);
    expect(isAbortedSince(state, { ...decided, revision: 8 })).toBe(false);
  });
});
