/**
 * Applies each node's operation history to the resources: matches entries to resources, determines where each resource
 * is active, and applies its failure handling.
 */
import { assertNever } from '@nyx/foundation';
import { hasExpired, sortRecords } from '../history/result.ts';
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import { clearFlag, operationKey, setFlag, setNextRole } from '../state/action.ts';
import { ACTION } from '../state/action-flags.ts';
import { type Action, type Cluster, type Node, type Resource, ROLE } from '../state/cluster.ts';
import { fenceNode } from '../state/fencing-need.ts';
import { ban } from '../state/node-scores.ts';
import { demoteAction, forgetShutdownLock, obtainAction, stopAction } from '../state/obtain-action.ts';
import { HANDLING } from '../state/operations.ts';
import { addRunning } from '../state/running.ts';
import { targetRole } from '../state/target.ts';
import { forgetChangedFailures, type Replay, replayEarlierFailure, replayRecord, setActive } from './history-replay.ts';
import { findHistoryResource, linkRemovedContainer } from './history-resource.ts';

/** Applies the history of all nodes. That of an offline node counts only for fencing and for shutdown locks. */
export function applyHistory(cluster: Cluster): void {
  const { fencingEnabled, shutdownLock } = cluster.model.options;
  for (const name of cluster.history.keys()) {
    const node = cluster.nodeByName.get(name);
    if (node && (fencingEnabled || shutdownLock || node.online)) readNode(cluster, node);
  }
  forgetChangedFailures(cluster);
}

function readNode(cluster: Cluster, node: Node): void {
  const entries = [...(cluster.history.get(node.name)?.values() ?? [])];
  for (const entry of entries) readEntry(cluster, node, entry);
  for (const entry of entries) linkRemovedContainer(cluster, entry);
}

function readEntry(cluster: Cluster, node: Node, entry: ResourceHistory): void {
  const locked = cluster.model.options.shutdownLock && entry.shutdownLock !== undefined;
  const { earlierFailures = [], assumedRole } = entry;
  const isEmpty = entry.operations.length === 0 && earlierFailures.length === 0 && assumedRole === undefined;
  if (isEmpty && !locked) return;
  const resource = findHistoryResource(cluster, node, entry);
  if (!resource) return;
  if (locked) applyShutdownLock(cluster, resource, node, entry.shutdownLock as number);
  if (isEmpty) return;
  const savedRole = resource.role;
  resource.role = assumedRole === 'Promoted' ? ROLE.promoted : ROLE.unknown;
  if (assumedRole === 'Started') setActive(resource);
  const records = sortRecords(entry.operations);
  const replay: Replay = { node, resource, handling: HANDLING.ignore, isStopBlocked: false, lastFailure: null };
  for (const record of records) replayRecord(cluster, replay, record);
  for (const record of earlierFailures) replayEarlierFailure(cluster, replay, record);
  noteRecurring(cluster, resource, node, records);
  applyState(cluster, resource, node, replay);
  const wanted = targetRole(resource);
  if (wanted !== null && (resource.nextRole === ROLE.unknown || wanted < resource.nextRole)) {
    setNextRole(resource, wanted, 'target-role');
  }
  if (savedRole > resource.role) resource.role = savedRole;
}

function applyShutdownLock(cluster: Cluster, resource: Resource, node: Node, sinceSeconds: number): void {
  const limit = cluster.model.options.shutdownLockLimitMs;
  if (limit > 0 && cluster.nowMs > sinceSeconds * 1000 + limit) {
    forgetShutdownLock(cluster, resource, node);
    return;
  }
  resource.lockNode = node;
  resource.lockSinceMs = sinceSeconds * 1000;
}

/**
 * Creates an optional action for each recurring operation that is still running, so that it can be kept or canceled.
 */
function noteRecurring(cluster: Cluster, resource: Resource, node: Node, records: readonly OperationRecord[]): void {
  if (!node.online) return;
  const { start, stop } = activeFrom(records);
  const withCurrentResult = new Set<Action>();
  records.forEach((record, index) => {
    if (start < stop && index <= stop) return;
    if (index < start) return;
    if (record.intervalMs === 0 || record.status === 'pending') return;
    const key = operationKey(resource.id, record.operation, record.intervalMs);
    const action = obtainAction(cluster, resource, key, record.operation, node, true);
    if (!isExpiredFailure(cluster, resource, record)) withCurrentResult.add(action);
    if (withCurrentResult.has(action)) clearFlag(action, ACTION.expired);
    else setFlag(action, ACTION.expired);
  });
}

/**
 * True if the history record is a failure older than the failure timeout. The recurring operation is then rescheduled
 * to get its current result.
 */
const isExpiredFailure = (cluster: Cluster, resource: Resource, record: OperationRecord): boolean =>
  record.exitCode !== record.expectedExitCode &&
  record.lastChangeMs !== undefined &&
  hasExpired(record.lastChangeMs, resource.failureTimeoutMs, cluster.nowMs);

function activeFrom(records: readonly OperationRecord[]): { readonly start: number; readonly stop: number } {
  let impliedByMonitor = -1;
  let impliedByRole = -1;
  let start = -1;
  let stop = -1;
  records.forEach((record, index) => {
    if (record.operation === 'stop' && record.status === 'done') stop = index;
    else if (record.operation === 'start' || record.operation === 'migrate_from') start = index;
    else if (record.operation === 'monitor' && impliedByMonitor <= stop) {
      if (record.exitCode === 0 || record.exitCode === 8) impliedByMonitor = index;
    } else if (record.operation === 'promote' || record.operation === 'demote') impliedByRole = index;
  });
  if (start === -1) start = impliedByRole !== -1 ? impliedByRole : impliedByMonitor;
  return { start, stop };
}

function markKnown(resource: Resource, node: Node): void {
  if (resource.role === ROLE.unknown) return;
  for (let each: Resource | null = resource; each; each = each.parent) {
    each.known.add(node);
    if (each.unique) break;
  }
}

/** Applies the replayed role and failure handling to the resource on the node. */
function applyState(cluster: Cluster, resource: Resource, node: Node, replay: Replay): void {
  markKnown(resource, node);
  const isLost = resource.role > ROLE.stopped && !node.online && !node.maintenance && resource.managed;
  if (isLost && cluster.model.options.fencingEnabled) {
    fenceNode(cluster, node, { code: 'active-there', resource: resource.id });
  }
  const handling = node.unclean ? HANDLING.ignore : replay.handling;
  applyHandling(cluster, resource, node, handling);
  // Otherwise `on-fail: stop` and `standby` would repeat the failed stop without end.
  if (replay.isStopBlocked && !node.unclean) applyHandling(cluster, resource, node, HANDLING.block);
  if (resource.role !== ROLE.stopped && resource.role !== ROLE.unknown) {
    addRunning(cluster, resource, node);
    if (handling !== HANDLING.ignore) {
      resource.failed = true;
      if (handling !== HANDLING.demote && handling !== HANDLING.block) resource.stopIfFailed = true;
    }
  } else if (resource.historyName?.includes(':')) {
    resource.historyName = null;
  } else {
    for (const action of resource.actions) {
      if (action.task === 'stop' && action.node === node) action.flags |= ACTION.optional;
    }
  }
  if (resource.role === ROLE.stopped && resource.partialSource === node && resource.partialTarget) {
    resource.role = ROLE.started;
  }
}

const markFailed = (resource: Resource): void => {
  resource.failed = true;
  resource.stopIfFailed = true;
};

function applyHandling(cluster: Cluster, resource: Resource, node: Node, handling: Replay['handling']): void {
  const active = resource.role !== ROLE.stopped && resource.role !== ROLE.unknown;
  switch (handling) {
    case HANDLING.demote:
      resource.failed = true;
      demoteAction(cluster, resource, node, false);
      break;
    case HANDLING.fence:
      fenceNode(cluster, node, { code: 'failed-there', resource: resource.id });
      break;
    case HANDLING.standby:
      node.standby = true;
      node.standbyOnFail = true;
      break;
    case HANDLING.block:
      resource.managed = false;
      resource.blocked = true;
      break;
    case HANDLING.ban:
      ban(resource, node, 'failures', resource.id, { code: 'failure', node: node.name });
      break;
    case HANDLING.stop:
      setNextRole(resource, ROLE.stopped, 'on-fail=stop');
      break;
    case HANDLING.restart:
      if (active) {
        markFailed(resource);
        stopAction(cluster, resource, node, false);
      }
      break;
    case HANDLING.restartContainer:
      markFailed(resource);
      if (resource.container) stopAction(cluster, resource.container, node, false);
      else if (active) stopAction(cluster, resource, node, false);
      break;
    case HANDLING.ignore:
      break;
    default:
      assertNever(handling, 'unhandled failure handling');
  }
}
