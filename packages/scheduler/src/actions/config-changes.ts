/**
 * Compares the operation history with the configuration and schedules the response to any difference: canceling or
 * rescheduling a recurring operation, restarting or reloading a resource, or deleting the history of a removed
 * resource.
 */

import { order } from '../constraints/order.ts';
import { sortRecords } from '../history/result.ts';
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import { removedKey } from '../replay/history-resource.ts';
import { operationKey, setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { isAvailable } from '../state/availability.ts';
import { type Cluster, isAnonymousClone, type Node, type Resource, topOf } from '../state/cluster.ts';
import { changeSince } from '../state/digests.ts';
import { countFailures } from '../state/failures.ts';
import { stripInstance } from '../state/names.ts';
import { clearFailCount, obtainAction, stopAction } from '../state/obtain-action.ts';
import { findOperation } from '../state/operations.ts';
import { scheduleCleanup } from './cleanup.ts';
import { cancelAction } from './recurring.ts';
import { triggerUnfencing } from './unfencing.ts';

/** An operation and the digests of the parameters that it ran with. */
type Execution = Pick<OperationRecord, 'operation' | 'intervalMs' | 'digests'>;

export function handleConfigChanges(cluster: Cluster): void {
  for (const node of cluster.nodes) {
    if (!node.maintenance && !isAvailable(node)) continue;
    for (const entry of cluster.history.get(node.name)?.values() ?? []) {
      if (entry.operations.length === 0) continue;
      for (const resource of resourcesOf(cluster, entry)) checkEntry(cluster, resource, node, entry);
    }
  }
}

/** Clears the fail counts of resources that are no longer configured, before they are stopped. */
export function forgetRemovedFailures(cluster: Cluster): void {
  for (const resource of cluster.resources) {
    if (!resource.removed) continue;
    for (const node of cluster.nodes) {
      if (!node.online || node.unclean || countFailures(cluster, resource, node, true).count === 0) continue;
      const clear = clearFailCount(cluster, resource, node, { code: 'removed' });
      order(cluster, { action: clear }, { resource, task: 'stop' }, ORDER.ordered);
    }
  }
}

/**
 * Returns the resources that a history entry may belong to. For an anonymous clone, these are all instances recorded
 * under that name.
 */
function resourcesOf(cluster: Cluster, entry: ResourceHistory): readonly Resource[] {
  const base = stripInstance(entry.resource);
  const direct = cluster.byId.get(removedKey(cluster, entry.resource));
  const sample = direct ?? cluster.byId.get(`${base}:0`);
  if (sample?.kind !== 'primitive') return [];
  const top = topOf(sample);
  if (!isAnonymousClone(top)) return direct ? [direct] : [];
  const found: Resource[] = [];
  const visit = (resource: Resource): void => {
    const names = [resource.id, resource.historyName];
    if (resource.kind === 'primitive' && resource.baseId === base && names.includes(entry.resource))
      found.push(resource);
    for (const child of resource.children) visit(child);
  };
  visit(top);
  return found;
}

function agentChanged(resource: Resource, entry: ResourceHistory): boolean {
  const now = resource.agent;
  const then = entry.agent;
  if (!now || !then) return false;
  return now.class !== then.class || now.type !== then.type || (now.provider ?? '') !== (then.provider ?? '');
}

function checkEntry(cluster: Cluster, resource: Resource, node: Node, entry: ResourceHistory): void {
  if (resource.removed) {
    if (!isAnonymousClone(topOf(resource))) scheduleCleanup(cluster, resource, node, false);
    return;
  }
  const changed = agentChanged(resource, entry);
  if (!resource.runningOn.includes(node)) {
    if (changed) scheduleCleanup(cluster, resource, node, false);
    return;
  }
  if (changed) {
    triggerUnfencing(cluster, resource, node, { code: 'device-changed' });
    stopAction(cluster, resource, node, false);
    scheduleCleanup(cluster, resource, node, false);
  }
  const records = sortRecords(entry.operations);
  const first = activeFrom(records);
  if (first === null) return;
  const hasStart = records.some(({ operation }) => operation === 'start' || operation === 'migrate_from');
  if (!hasStart && entry.startDigests) {
    differs(cluster, resource, node, { operation: 'start', intervalMs: 0, digests: entry.startDigests });
  }
  records.slice(first).forEach((record) => {
    checkRecord(cluster, resource, node, record);
  });
}

/**
 * Returns the index of the history record since which the resource has been active, or `null` if it has been stopped
 * since.
 */
function activeFrom(records: readonly OperationRecord[]): number | null {
  let start = -1;
  let stop = -1;
  let impliedByRole = -1;
  let impliedByMonitor = -1;
  records.forEach((record, index) => {
    if (record.operation === 'stop' && record.status === 'done') stop = index;
    else if (record.operation === 'start' || record.operation === 'migrate_from') start = index;
    else if (record.operation === 'monitor' && impliedByMonitor <= stop) {
      if (record.exitCode === 0 || record.exitCode === 8) impliedByMonitor = index;
    } else if (record.operation === 'promote' || (record.operation === 'demote' && impliedByRole <= stop)) {
      // If the history has no start, treat the latest promotion as the start: it has the digest of the parameters in
      // use, and a later demotion does not.
      impliedByRole = index;
    }
  });
  if (start === -1) start = impliedByRole !== -1 ? impliedByRole : impliedByMonitor;
  return start < stop ? null : Math.max(0, start);
}

const CHECKED = new Set(['monitor', 'start', 'promote', 'migrate_from']);

function checkRecord(cluster: Cluster, resource: Resource, node: Node, record: OperationRecord): void {
  const { operation, intervalMs } = record;
  if (intervalMs > 0 && (resource.maintenance || node.maintenance)) {
    scheduleCancel(cluster, resource, operation, intervalMs, node);
    return;
  }
  if (intervalMs === 0 && !CHECKED.has(operation)) return;
  if (!differs(cluster, resource, node, record) || countFailures(cluster, resource, node, true).count === 0) return;
  clearFailCount(cluster, resource, node, { code: 'changed-since-failure' });
}

function scheduleCancel(cluster: Cluster, resource: Resource, task: string, intervalMs: number, node: Node): void {
  const cancel = cancelAction(cluster, resource, task, intervalMs, node);
  order(cluster, { resource, task: 'stop' }, { action: cancel }, ORDER.ordered);
}

/**
 * Schedules the response to any difference between a history record and the configuration. Returns true if they differ.
 */
function differs(cluster: Cluster, resource: Resource, node: Node, record: Execution): boolean {
  const { operation, intervalMs } = record;
  if (intervalMs > 0 && !findOperation(resource, operation, intervalMs)) {
    if (cluster.model.options.cancelRemovedActions) scheduleCancel(cluster, resource, operation, intervalMs, node);
    return true;
  }
  const change = changeSince(cluster, resource, node, record);
  if (change === 'none') return false;
  if (change === 'restart') forceRestart(cluster, resource, node, record);
  else if (intervalMs > 0) {
    triggerUnfencing(cluster, resource, node, { code: 'device-changed' });
    const key = operationKey(resource.id, operation, intervalMs);
    setFlag(obtainAction(cluster, resource, key, operation, node, true), ACTION.reschedule);
  } else if (record.digests?.restart !== undefined) {
    triggerUnfencing(cluster, resource, node, { code: 'device-changed' });
    scheduleReload(cluster, resource, node);
  } else forceRestart(cluster, resource, node, record);
  return true;
}

function forceRestart(cluster: Cluster, resource: Resource, node: Node, record: Execution): void {
  // If the parameters of a one-time operation changed (a start, a promotion, or a probe that found the resource
  // active), schedule a new start.
  const task = record.intervalMs === 0 ? 'start' : record.operation;
  // The start of an unmanaged resource never runs, so its dependents would be stopped and then wait for it.
  if (task === 'start' && !resource.managed) return;
  const key = operationKey(resource.id, task, record.intervalMs);
  const required = obtainAction(cluster, resource, key, task, null, false);
  required.reason = { code: 'parameters-changed' };
  triggerUnfencing(cluster, resource, node, { code: 'device-changed' });
}

function scheduleReload(cluster: Cluster, resource: Resource, node: Node): void {
  if (!resource.managed || resource.failed) return;
  if (resource.startPending) {
    stopAction(cluster, resource, node, false);
    return;
  }
  resource.reload = true;
  const key = operationKey(resource.id, 'reload-agent');
  const reload = obtainAction(cluster, resource, key, 'reload-agent', node, false);
  const cancels = ORDER.ordered | ORDER.thenCancelsFirst;
  order(cluster, { action: reload }, { resource, task: 'stop' }, cancels);
  order(cluster, { action: reload }, { resource, task: 'demote' }, cancels);
}
