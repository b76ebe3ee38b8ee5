/**
 * Applies launch failures: operations that never reached their agent, for example because a secret is missing or `/run`
 * is full.
 *
 * Such a result says nothing about the resource. It does not enter the history, is not counted, and triggers no
 * `on-fail` policy. The instance keeps its previous state, so a probe leaves it `unknown` and a stop leaves it running.
 * It gets no further operations until its node reports that the agent can be launched (`member/launch-retries.ts`).
 * If that keeps a service down, the DC may fence the node (`dc/fencing/obstructions.ts`).
 */

import { judgeResult } from '@nyx/scheduler/replay';
import type { MessageOf, Result } from '../../messages/messages.ts';
import { writeTrigger } from '../../reporting/record.ts';
import { isDiscoveryDisabled } from '../../rules/discovery.ts';
import { launchFailureEvent } from '../../rules/launch-reports.ts';
import { unsettle } from '../../state/cluster-state.ts';
import {
  findInstance,
  type Instance,
  instanceRecord,
  instancesOn,
  type OperationInFlight,
  revertOperation,
  sendEvent,
  setStartParameters,
} from '../../state/instance.ts';
import type { ApplyContext } from '../context.ts';
import { cancelMonitor } from './operations.ts';

/**
 * Whether a result with this status says nothing about the instance. A missing agent proves that the resource is stopped
 * only in a probe of an instance that was not running: a package upgrade can remove the agent of a running resource.
 */
export const isLaunchFailure = (
  instance: Instance,
  kind: OperationInFlight['kind'],
  status: Result['status'],
): boolean =>
  status === 'not-launched' || (status === 'not-installed' && (kind !== 'probe' || instance.startedWith !== null));

/** Applies a launch failure. `operation` is `null` for a recurring monitor that has reported before. */
export function recordLaunchFailure(
  context: ApplyContext,
  instance: Instance,
  operation: OperationInFlight | null,
  reason: string,
): void {
  const { state } = context;
  const { resource, node } = instance;
  const isNew = instance.launchFailure === null;
  const kind = operation?.kind ?? 'monitor';
  if (operation) revertOperation(instance, operation);
  if (kind === 'migrateTo' && operation?.migration)
    sendEvent(instanceRecord(state, { resource, node: operation.migration.target }), 'REPROBE');
  // The node may already have ended the monitors for the sake of the operation. Without their records, a later plan
  // schedules them again. The record of a failed monitor stays, because it is the reason for a recovery.
  for (const record of instance.history.filter((each) => each.intervalMs > 0 && judgeResult(each) !== 'failed')) {
    cancelMonitor(context, { resource, node, operation: record.operation, intervalMs: record.intervalMs });
  }
  instance.launchFailure = { reason, probe: kind === 'probe' ? operation : null };
  if (isNew) announceLaunchFailure(context, instance, kind);
}

/** The next plan also renews the reasons of the blocked resources, which quote the failure. */
function announceLaunchFailure(
  { state, configuration, writer }: ApplyContext,
  instance: Instance,
  kind: OperationInFlight['kind'],
): void {
  const { resource, node, launchFailure } = instance;
  if (configuration && isDiscoveryDisabled(state, configuration, resource, node) && kind === 'probe') return;
  unsettle(state);
  writeTrigger(state, writer, () => ({
    ...launchFailureEvent(instance),
    node,
    resource,
    cause: 'result',
    data: { operation: kind, reason: launchFailure?.reason ?? '' },
  }));
}

/** Replaces the reason of a launch failure, or ends it, so that the next plan can include the operations that were withheld. */
export function applyLaunchCheck(context: ApplyContext, { resource, failure }: MessageOf<'launch-check'>): void {
  const { state, writer, sender: node } = context;
  const instance = findInstance(state, resource, node);
  if (!instance?.launchFailure || instance.launchFailure.reason === failure) return;
  if (failure !== null) {
    instance.launchFailure = { ...instance.launchFailure, reason: failure };
    return announceLaunchFailure(context, instance, instance.launchFailure.probe ? 'probe' : 'monitor');
  }
  instance.launchFailure = null;
  const parameters = { resource, node };
  unsettle(state);
  writeTrigger(state, writer, { code: 'launch-recovered', parameters, node, resource });
}

/**
 * A node shuts down although it could not probe some resources. Waiting for those probes would end in fencing, once the
 * shutdown times out. The resources count as left running instead, until the node returns or is confirmed to be off.
 */
export function suspectUnprobed({ state, configuration }: ApplyContext, node: string): void {
  for (const instance of instancesOn(state, node)) {
    const probe = instance.launchFailure?.probe;
    if (
      !probe ||
      instance.startedWith !== null ||
      (configuration && isDiscoveryDisabled(state, configuration, instance.resource, node))
    )
      continue;
    setStartParameters(instance, probe, true);
  }
}
