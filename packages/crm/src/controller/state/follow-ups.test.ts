import { describe, expect, it } from 'vitest';
import type { Dispatch, FollowUp } from '../messages.ts';
import { type ClusterState, emptyState, type OperationInFlight } from './cluster-state.ts';
import { isOvertaken, replaceFollowUps, takeFollowing, turn } from './follow-ups.ts';

const operation = (operationId: string) => ({ operationId }) as OperationInFlight;
const followUp = (operationId: string, ...after: string[]): FollowUp => ({ after, operation: operation(operationId) });

const busyWith = (...ids: readonly string[]): ClusterState => ({ ...emptyState(), operations: ids.map(operation) });
const idsOf = (operations: readonly { readonly operationId: string }[]) => operations.map((each) => each.operationId);

describe('what follows operations in flight', () => {
  it('begins once the last of those before it has succeeded, and once only', () => {
    const state = busyWith('disk', 'address');
    replaceFollowUps(state, [followUp('web', 'disk', 'address'), followUp('mail', 'web')]);
    expect(idsOf(takeFollowing(state, 'address'))).toEqual([]);
    expect(idsOf(takeFollowing(state, 'disk'))).toEqual(['web']);
    expect(idsOf(takeFollowing(state, 'disk'))).toEqual([]);
    expect(idsOf(takeFollowing(state, 'web'))).toEqual(['mail']);
    expect(state.followUps).toEqual([]);
  });

  it('is left to the next plan where what it comes after has ended, or it has begun, while that was on its way', () => {
    const state = busyWith('address');
    replaceFollowUps(state, [followUp('address', 'disk'), followUp('web', 'address'), followUp('mail', 'disk')]);
    expect(state.followUps).toEqual([followUp('web', 'address')]);
  });

  it('is void after a turn, also where it was decided before that and comes later', () => {
    const state = { ...busyWith('disk'), revision: 7 };
    const decided = { revision: 7 } as Dispatch;
    replaceFollowUps(state, [followUp('web', 'disk')]);
    expect(isOvertaken(state, decided)).toBe(false);
    state.revision += 1;
    turn(state);
    expect(takeFollowing(state, 'disk')).toEqual([]);
    expect(isOvertaken(state, decided)).toBe(true);
    expect(isOvertaken(state, { ...decided, revision: 8 })).toBe(false);
  });
});
