/** Applies the DC's decisions about a transition: the operations that it dispatches, and its end. */

import { primitiveOf } from '@nyx/config';
import type { ClusterEvent } from '../../../reporting/catalog.ts';
import type { Dispatch, MessageOf, NotificationProgress } from '../../messages/messages.ts';
import { recordPlan, recordTransitionEnd, writeEntry } from '../../reporting/record.ts';
import { followSuspensions } from '../../rules/failure-expiry.ts';
import { resumeCleanups } from '../../rules/stale-replicas.ts';
import { type ClusterState, noTransition, plannedRevision, unsettle, versionOf } from '../../state/cluster-state.ts';
import { clearFailures, instanceRecord, removeBlankInstances, sendEvent } from '../../state/instance.ts';
import { operationsOnOnlineNodes } from '../../state/instance-queries.ts';
import { isRetried } from '../../state/retries.ts';
import type { ApplyContext } from '../context.ts';
import { suspectUnprobed } from './launch-failures.ts';
import { startAgain } from './moves.ts';
import { beginOperation, cancelMonitor } from './operations.ts';

/** Begins the next actions of a plan. */
export function applyDispatch(context: ApplyContext, dispatch: Dispatch): void {
  const { state, configuration } = context;
  announce(context, dispatch);
  for (const key of dispatch.clearFailCounts) clearFailures(instanceRecord(state, key));
  for (const key of dispatch.reprobes) sendEvent(instanceRecord(state, key), 'REPROBE');
  for (const cancel of dispatch.cancels) cancelMonitor(context, cancel);
  state.transition.notifications = dispatch.notifications;
  for (const { round } of dispatch.notifications) if (round) dropFencingNotifications(state, round);
  for (const operation of dispatch.operations) {
    // The removal of a stopped resource can take effect between the DC's plan and this delivery.
    if (configuration && primitiveOf(configuration, operation.resource)) beginOperation(context, operation);
  }
  for (const node of dispatch.shutdowns) {
    suspectUnprobed(context, node);
    context.consequences.push({ type: 'shut-down', node });
  }
}

/** Drops the notifications about a fencing that the round sends, or that a new start of the instance makes obsolete. */
function dropFencingNotifications(
  state: ClusterState,
  { operation, phase, instances }: NonNullable<NotificationProgress['round']>,
): void {
  for (const instance of instances.map((key) => instanceRecord(state, key))) {
    if (operation === 'start') instance.fencingNotifications = [];
    else if (phase === 'after')
      instance.fencingNotifications = instance.fencingNotifications.filter((each) => each !== operation);
  }
}

/** Notes that a new plan has begun, unless it is only another attempt of a retry. */
function announce(context: ApplyContext, { announce: plan, because }: Dispatch): void {
  const { state } = context;
  const { transition } = state;
  if (plan?.steps.some(({ resource }) => resource === null || !isRetried(state, resource)))
    transition.isAttempt = false;
  if (plan === null || transition.isAttempt) return;
  if (because !== null) unsettle(state);
  transition.announcedTriggers = transition.triggers;
  recordPlan(context, plan, because);
}

/** Records which primaries the DC's plan ends, unless a change has been committed since that plan. */
export function applyEndingPrimaries({ state }: ApplyContext, message: MessageOf<'ending-primaries'>): void {
  if (message.version !== versionOf(state)) return;
  for (const instance of state.instances) delete instance.mayEnd;
  for (const key of message.instances) instanceRecord(state, key).mayEnd = true;
}

/** Ends the transition: the DC has no more actions that can run. Moves end too, even if they did not complete. */
export function applySettled(context: ApplyContext, settled: MessageOf<'settled'>): void {
  const { state } = context;
  if (settled.revision !== plannedRevision(state)) return;
  if (operationsOnOnlineNodes(state).length > 0) return;
  // A restart whose stop is blocked must not leave the resource stopped later: the operator wants it to run.
  if (state.transition.restarts.length > 0) return startAgain(context, state.transition.restarts);
  if (context.configuration && resumeCleanups({ state, configuration: context.configuration })) return;
  const { isAttempt } = state.transition;
  state.settled = true;
  state.blocked = settled.blocked;
  state.transition = noTransition();
  for (const instance of state.instances) instance.fencingNotifications = [];
  removeBlankInstances(state);
  if (context.configuration) followSuspensions({ state, configuration: context.configuration });
  if (!isAttempt)
    writeEntry(state, context.writer, () => ({
      ...settledEvent(settled.blocked),
      cause: 'trigger',
      data: { version: versionOf(state), blocked: settled.blocked.length },
    }));
  recordTransitionEnd(state);
}

/** The DC is also idle in the middle of a normal failover with a witness. "Blocked" would suggest that an operator must act. */
function settledEvent(stopped: MessageOf<'settled'>['blocked']): ClusterEvent {
  const all = stopped.map(({ resource }) => resource);
  for (const awaited of ['watchdog', 'witness'] as const) {
    const waiting = stopped.filter(({ awaits }) => awaits?.event === awaited).map(({ resource }) => resource);
    if (waiting.length === 0) continue;
    return {
      code: 'takeover-waits',
      parameters: { awaited, waiting, blocked: all.filter((id) => !waiting.includes(id)) },
    };
  }
  return { code: 'cluster-settled', parameters: { blocked: all } };
}
