/**
 * What begins as soon as operations in flight have succeeded, without a plan between.
 *
 * The DC decides it with each plan, and every member has it in its state. So the result that lets an operation begin is at once the order to
 * begin it, on all members and in the agreed order. It holds as long as everything goes as the plan had it: whatever else happens that a plan
 * depends on is a turn, and after a turn only another plan says what follows.
 */

import { operationsInFlight } from '../instances/queries.ts';
import type { Dispatch, DispatchedOperation, MessageBody } from '../messages.ts';
import { type ClusterState, plannedRevision } from './cluster-state.ts';

/** After these a plan goes on as it was made, unless what they tell is a failure: that is a turn by itself. */
const AS_PLANNED: readonly MessageBody['type'][] = ['dispatch', 'settled', 'result', 'report'];

export const goesAsPlanned = ({ type }: MessageBody): boolean => AS_PLANNED.includes(type);

/** From here on nothing more begins before the next plan, and nothing follows that was decided before. */
export function turn(state: ClusterState): void {
  state.followUps = [];
  state.turnedAt = plannedRevision(state);
}

/** Whether a turn has come since the dispatch was decided. */
export const isOvertaken = ({ turnedAt }: ClusterState, { revision }: Dispatch): boolean => revision < turnedAt;

/** Takes over what follows the operations that are in flight now. What waits for others is left to the next plan. */
export function replaceFollowUps(state: ClusterState, followUps: NonNullable<Dispatch['followUps']>): void {
  const begun = new Set(operationsInFlight(state).map(({ operationId }) => operationId));
  const awaited = new Set(begun);
  state.followUps = followUps.filter(({ after, operation: { operationId } }) => {
    if (begun.has(operationId) || !after.every((id) => awaited.has(id))) return false;
    awaited.add(operationId);
    return true;
  });
}

/** Notes the success of an operation, and returns those that waited for nothing else. They follow no more. */
export function takeFollowing(state: ClusterState, operationId: string): readonly DispatchedOperation[] {
  const left = state.followUps.map(({ after, operation }) => ({
    after: after.filter((id) => id !== operationId),
    operation,
  }));
  state.followUps = left.filter(({ after }) => after.length > 0);
  return left.filter(({ after }) => after.length === 0).map(({ operation }) => operation);
}
