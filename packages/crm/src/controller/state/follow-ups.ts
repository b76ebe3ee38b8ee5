/**
 * Follow-ups: operations that start as soon as operations in flight have succeeded, without a new plan.
 *
 * The DC dispatches them with each plan, and they are part of the replicated state. So the result that an operation
 * waits for also starts it, at the same position in the agreed order on all members. Any unplanned change to a plan's
 * input aborts the plan, and no follow-up starts until the next one.
 */

import { operationsInFlight } from '../instances/queries.ts';
import type { Dispatch, DispatchedOperation, MessageBody } from '../messages.ts';
import { type ClusterState, plannedRevision } from './cluster-state.ts';

/** These messages do not abort the plan, unless they report a failure, which aborts it separately. */
const AS_PLANNED: readonly MessageBody['type'][] = ['dispatch', 'settled', 'result', 'report'];

export const goesAsPlanned = ({ type }: MessageBody): boolean => AS_PLANNED.includes(type);

/** Aborts the plan. Drops its follow-ups, and invalidates those of dispatches that are not delivered yet. */
export function abortPlan(state: ClusterState): void {
  state.transition.followUps = [];
  state.abortedAt = plannedRevision(state);
}

/** Whether the plan was aborted after the DC decided on this dispatch. */
export const isAbortedSince = ({ abortedAt }: ClusterState, { revision }: Dispatch): boolean => revision < abortedAt;

/**
 * Stores the follow-ups that depend only on operations in flight or on other stored follow-ups. The rest are left to
 * the next plan.
 */
export function replaceFollowUps(state: ClusterState, followUps: NonNullable<Dispatch['followUps']>): void {
  const begun = new Set(operationsInFlight(state).map(({ operationId }) => operationId));
  const awaited = new Set(begun);
  state.transition.followUps = followUps.filter(({ after, operation: { operationId } }) => {
    if (begun.has(operationId) || !after.every((id) => awaited.has(id))) return false;
    awaited.add(operationId);
    return true;
  });
}

/** Records the success of an operation. Removes and returns the follow-ups that waited only for it. */
export function takeFollowing(state: ClusterState, operationId: string): readonly DispatchedOperation[] {
  const left = state.transition.followUps.map(({ after, operation }) => ({
    after: after.filter((id) => id !== operationId),
    operation,
  }));
  state.transition.followUps = left.filter(({ after }) => after.length > 0);
  return left.filter(({ after }) => after.length === 0).map(({ operation }) => operation);
}
