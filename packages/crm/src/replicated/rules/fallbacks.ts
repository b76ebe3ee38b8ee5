/**
 * Tracks whether a failover may still be undone, in `Instance.fallback`. The DC decides in `dc/planning/fallbacks.ts`.
 *
 * | phase      | meaning                                                                                               |
 * |------------|-------------------------------------------------------------------------------------------------------|
 * | none       | Failed monitors have not banned the instance since its failures were last cleared.                    |
 * | `possible` | They have just done so, and nothing but that failover has happened since.                             |
 * | `running`  | The ban is waived, and the operations of the way back have not all ended.                             |
 * | `over`     | The fallback has been made or missed. Only clearing the failures allows another one.                  |
 */

import { type ClusterConfiguration, partsOfUsers, primitiveOf, topLevelOf } from '@nyx/config';
import type { OperationRecord } from '@nyx/scheduler';
import { isHardError } from '@nyx/scheduler/replay';
import type { Report } from '../messages/messages.ts';
import type { ClusterState, ConfiguredState } from '../state/cluster-state.ts';
import { type Instance, instancesOf } from '../state/instance.ts';
import { mayRun } from '../state/instance-queries.ts';
import { isBanned } from './waivers.ts';

/** Returns the top-level resources that a fallback of the resource may move: its services, and those that share a part. */
export function reachOfFallback(configuration: ClusterConfiguration, resource: string): ReadonlySet<string> {
  const placed = primitiveOf(configuration, resource);
  return new Set(partsOfUsers(configuration, partsOfUsers(configuration, placed ? [topLevelOf(placed)] : [])));
}

/** Whether the operation gives up a role, so that its failure would normally get the node fenced. */
export const isRelease = (operation: string): boolean => operation === 'stop' || operation === 'demote';

/** Call it once `failure` has been added to the failures of `failed`. */
export function noteFailureForFallbacks(view: ConfiguredState, failed: Instance, failure: OperationRecord): void {
  const { state, configuration } = view;
  const placed = primitiveOf(configuration, failed.resource);
  if (!placed) return;
  if (failure.intervalMs > 0 && !placed.clone && !failed.fallback && isBanned(configuration, failed)) {
    const hasOnlyCrashed = failed.failures.every(({ latest }) => latest.intervalMs > 0 && !isHardError(latest));
    failed.fallback = hasOnlyCrashed ? 'possible' : 'over';
  }
  // A start that has timed out may have been recovering data, and may still be doing so.
  const hasTimedOut = failure.operation === 'start' && failure.status === 'timed-out';
  if (!hasTimedOut && !isRelease(failure.operation)) return;
  for (const each of state.instances) {
    const isOpen = each.fallback === 'possible' || each.fallback === 'running';
    if (!isOpen || !reachOfFallback(configuration, each.resource).has(topLevelOf(placed))) continue;
    if (each.fallback === 'possible') {
      each.fallback = 'over';
      continue;
    }
    restoreBan(each);
    if (!hasTimedOut)
      failed.failures = failed.failures.map((own) => (own.latest === failure ? { ...own, isFromFallback: true } : own));
  }
}

/** A resource that crashes sooner than this after its start has not shown that its node can serve. */
const PROVEN_RUN_SECONDS = 30;

/** Rules out the fallback to a node in a crash loop. Call it once the failed monitor of `report` has been recorded. */
export function forgoFallbackAfterShortRun(state: ClusterState, instance: Instance, report: Report): void {
  if (instance.fallback !== 'possible') return;
  // After a cleanup or a restart of the manager, the history begins with a probe instead of the start.
  const sinceMs = instance.history.findLast(({ intervalMs }) => intervalMs === 0)?.lastChangeMs ?? state.clusterMs;
  // Without a kernel event, the resource may have crashed right after the previous monitor.
  const unnoticedMs = report.durationMs + (report.trigger === 'interval' ? report.intervalMs : 0);
  // A monitor of every 10 s lands on the limit, where a few milliseconds should not decide.
  const ranSeconds = Math.round((state.clusterMs - unnoticedMs - sinceMs) / 1000);
  if (ranSeconds < PROVEN_RUN_SECONDS) instance.fallback = 'over';
}

/** Ends the waiver of a fallback that has not arrived, so that nothing moves later. */
export function restoreBan(instance: Instance): void {
  if (!mayRun(instance)) instance.failures = instance.failures.map(({ isWaived: _, ...failure }) => failure);
}

/** Rules out the fallbacks that have not begun: those of one resource, or all. */
export function forgoFallbacks(state: ClusterState, resource?: string): void {
  for (const instance of resource === undefined ? state.instances : instancesOf(state, [resource]))
    if (instance.fallback === 'possible') instance.fallback = 'over';
}
