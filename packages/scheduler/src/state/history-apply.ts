/**
 * Applies each node's operation history to the resources: matches entries to resources, determines where each resource
 * is active, and applies its failure handling.
 */
import { assertNever } from '@nyx/foundation';
import { clearFlag, operationKey, setFlag, setNextRole } from '../actions/action.ts';
import { ACTION } from '../actions/flags.ts';
import { demoteAction, forgetShutdownLock, obtainAction, stopAction } from '../actions/obtain.ts';
import { hasExpired } from '../history/result.ts';
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import { addBuiltIn } from './build-nodes.ts';
import {
  type Action,
  type Cluster,
  isBundled,
  isGuest,
  isRemote,
  isRemoteOrGuest,
  type Node,
  type Resource,
  ROLE,
} from './cluster.ts';
import { forgetFailCounts } from './failures.ts';
import { fenceNode } from './fencing-need.ts';
import { sortRecords } from './history-index.ts';
import { forgetChangedFailures, type Replay, replayEarlierFailure, replayRecord, setActive } from './history-replay.ts';
import { findHistoryResource, linkRemovedContainer } from './history-resource.ts';
import { ban } from './node-scores.ts';
import { HANDLING } from './operations.ts';
import { applyRemoteRequests, judgeGuestNode, judgeRemoteNode } from './remote-presence.ts';
import { addRunning } from './running.ts';
import { targetRole } from './target.ts';

/** Applies all history: cluster nodes first, then remote and guest nodes as their connections are found to be up. */
export function applyHistory(cluster: Cluster): void {
  while (readNodes(cluster, false)) {
    // Each pass may find more remote connections running, which lets the next pass read the history of their nodes.
  }
  readNodes(cluster, cluster.model.options.fencingEnabled);
  forgetChangedFailures(cluster, false);
  for (const container of cluster.containersToStop) {
    for (const node of container.runningOn) stopAction(cluster, container, node, false);
  }
  for (const node of cluster.nodes) {
    nameImplied(cluster, node);
    if (isRemoteOrGuest(node)) forgetUnread(cluster, node);
    applyRemoteRequests(node);
    if (isGuest(node)) judgeGuestNode(cluster, node);
    else if (isRemote(node)) judgeRemoteNode(cluster, node);
  }
}

/**
 * Adds the built-in attributes, such as `#uname`, to a node that is defined only by a resource, once its status is
 * read.
 */
function nameImplied(cluster: Cluster, node: Node): void {
  const { model } = node;
  if (!model?.implied || !model.remoteState?.seen) return;
  if (cluster.model.options.fencingEnabled || isReadable(cluster, node)) addBuiltIn(cluster, model, node.attributes);
}

/**
 * Ignores the stale status of a remote or guest node. Unless the node has a usable status, its standby, maintenance and
 * shutdown requests are dropped. If it is not up and fencing is disabled, its transient attributes and fail counts are
 * dropped too.
 */
function forgetUnread(cluster: Cluster, node: Node): void {
  const isRead = cluster.model.options.fencingEnabled || isReadable(cluster, node);
  if (!node.model || (isRead && node.model.remoteState?.seen)) return;
  node.standby = false;
  node.maintenance = false;
  node.shutdown = false;
  if (isRead) return;
  forgetFailCounts(cluster, node);
  const { attributes, transientAttributes } = node.model;
  for (const name of Object.keys(transientAttributes)) {
    const permanent = attributes[name];
    if (permanent === undefined) node.attributes.delete(name);
    else node.attributes.set(name, permanent);
  }
}

/**
 * True if the scheduler can already process this node's operation history. For example, a guest node's history must
 * wait until its container and connection are known to be started.
 */
function isReadable(cluster: Cluster, node: Node): boolean {
  if (isGuest(node)) {
    return node.remote?.role === ROLE.started && node.remote.container?.role === ROLE.started;
  }
  if (isRemoteOrGuest(node)) return cluster.model.options.shutdownLock || node.remote?.role === ROLE.started;
  const { fencingEnabled, shutdownLock } = cluster.model.options;
  return fencingEnabled || shutdownLock || node.online;
}

function readNodes(cluster: Cluster, all: boolean): boolean {
  let progress = false;
  for (const name of cluster.history.keys()) {
    const node = cluster.nodeByName.get(name);
    if (!node || node.historyRead || (!all && !isReadable(cluster, node))) continue;
    node.historyRead = true;
    progress = true;
    applyRemoteRequests(node);
    if (isGuest(node)) judgeGuestNode(cluster, node);
    else if (isRemote(node)) judgeRemoteNode(cluster, node);
    readNode(cluster, node);
  }
  return progress;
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
  const replay: Replay = { node, resource, handling: HANDLING.ignore, lastFailure: null };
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
  if (resource.role > ROLE.stopped && !node.online && !node.maintenance && resource.managed) {
    fenceForActive(cluster, resource, node);
  }
  const handling = node.unclean ? HANDLING.ignore : replay.handling;
  applyHandling(cluster, resource, node, handling);
  if (resource.failed && resource.remoteConnection) {
    const connected = cluster.nodeByName.get(resource.id);
    if (connected?.unclean) connected.unseen = false;
  }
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

function fenceForActive(cluster: Cluster, resource: Resource, node: Node): void {
  let fence = false;
  if (isGuest(node)) {
    resource.failed = true;
    resource.stopIfFailed = true;
    fence = true;
  } else if (cluster.model.options.fencingEnabled) {
    if (isRemote(node) && node.remote && !node.remote.failed) node.unseen = true;
    fence = true;
  }
  if (fence) fenceNode(cluster, node, `${resource.id} is thought to be active there`);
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
      fenceNode(cluster, node, `${resource.id} failed there`);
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
      ban(resource, node, 'failures', `failure on ${node.name}`);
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
      if (resource.container && isBundled(resource)) cluster.containersToStop.push(resource.container);
      else if (resource.container) stopAction(cluster, resource.container, node, false);
      else if (active) stopAction(cluster, resource, node, false);
      break;
    case HANDLING.resetRemote:
      resetRemote(cluster, resource, node);
      break;
    case HANDLING.ignore:
      break;
    default:
      assertNever(handling, 'unhandled failure handling');
  }
}

function resetRemote(cluster: Cluster, resource: Resource, node: Node): void {
  markFailed(resource);
  if (cluster.model.options.fencingEnabled) {
    const connected = resource.remoteConnection ? cluster.nodeByName.get(resource.id) : undefined;
    if (connected && isRemote(connected) && !connected.remoteWasFenced) {
      fenceNode(cluster, connected, 'remote connection is unrecoverable');
    }
  }
  if (resource.role > ROLE.stopped) stopAction(cluster, resource, node, false);
  if (resource.reconnectMs > 0) setNextRole(resource, ROLE.stopped, 'its connection failed');
}
