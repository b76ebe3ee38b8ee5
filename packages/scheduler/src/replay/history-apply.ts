/**
 * Applies each node's operation history to the resources: matches entries to resources, determines where each resource
 * is active, and applies its failure handling.
 */
import { assertNever } from '@nyx/foundation';
import { sortRecords } from '../history/result.ts';
import type { ResourceHistory } from '../model/history.ts';
import { type Cluster, type Finding, type Node, type Resource, ROLE, setNextRole } from '../state/cluster.ts';
import { fenceIfUnreachable, fenceNode } from '../state/fencing-need.ts';
import { ban } from '../state/node-scores.ts';
import { HANDLING } from '../state/operations.ts';
import { addRunning } from '../state/running.ts';
import { targetRole } from '../state/target.ts';
import { forgetChangedFailures, type Replay, replayEarlierFailure, replayRecord, setActive } from './history-replay.ts';
import { findHistoryResource } from './history-resource.ts';

/** Applies the history of all nodes. That of an offline node counts only for fencing. */
export function applyHistory(cluster: Cluster): void {
  const { fencingEnabled } = cluster.model.options;
  for (const name of cluster.history.keys()) {
    const node = cluster.nodeByName.get(name);
    if (node && (fencingEnabled || node.online)) readNode(cluster, node);
  }
  forgetChangedFailures(cluster);
}

function readNode(cluster: Cluster, node: Node): void {
  for (const entry of cluster.history.get(node.name)?.values() ?? []) readEntry(cluster, node, entry);
}

function readEntry(cluster: Cluster, node: Node, entry: ResourceHistory): void {
  const { earlierFailures = [], assumedRole } = entry;
  const isEmpty = entry.operations.length === 0 && earlierFailures.length === 0 && assumedRole === undefined;
  if (isEmpty) return;
  const resource = findHistoryResource(cluster, node, entry);
  if (!resource) return;
  const savedRole = resource.role;
  resource.role = assumedRole === 'Promoted' ? ROLE.promoted : ROLE.unknown;
  if (assumedRole === 'Started') setActive(resource);
  const records = sortRecords(entry.operations);
  const replay: Replay = {
    node,
    resource,
    handling: HANDLING.ignore,
    isStopBlocked: false,
    hasFailedStop: false,
    hasFailedDemotion: false,
    lastFailure: null,
  };
  for (const record of records) replayRecord(cluster, replay, record);
  for (const record of earlierFailures) replayEarlierFailure(cluster, replay, record);
  // An anonymous instance can get several entries of a node, of which at most one shows it active.
  if (resource.role > ROLE.stopped || !resource.findings.has(node))
    resource.findings.set(node, findingOf(entry, replay));
  applyState(cluster, resource, node, replay);
  const wanted = targetRole(resource);
  if (wanted !== null && (resource.nextRole === ROLE.unknown || wanted < resource.nextRole)) {
    setNextRole(resource, wanted, 'target-role');
  }
  if (savedRole > resource.role) resource.role = savedRole;
}

function findingOf(entry: ResourceHistory, { resource, handling, hasFailedStop, hasFailedDemotion }: Replay): Finding {
  const recovery = handling === HANDLING.ignore ? null : handling === HANDLING.demote ? 'demote' : 'stop';
  return { entry, role: resource.role, recovery, hasFailedStop, hasFailedDemotion };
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
    fenceNode(node, { code: 'active-there', resource: resource.id });
  }
  const handling = node.unclean ? HANDLING.ignore : replay.handling;
  applyHandling(resource, node, handling);
  // Otherwise `on-fail: stop` and `standby` would repeat the failed stop without end.
  if (replay.isStopBlocked && !node.unclean) applyHandling(resource, node, HANDLING.block);
  if (resource.role !== ROLE.stopped && resource.role !== ROLE.unknown) {
    addRunning(cluster, resource, node);
    if (handling !== HANDLING.ignore) {
      resource.failed = true;
      if (handling !== HANDLING.demote && handling !== HANDLING.block) resource.stopIfFailed = true;
    }
  } else if (resource.historyName?.includes(':')) {
    resource.historyName = null;
  }
  if (resource.role === ROLE.stopped && resource.partialSource === node && resource.partialTarget) {
    resource.role = ROLE.started;
  }
}

const markFailed = (resource: Resource): void => {
  resource.failed = true;
  resource.stopIfFailed = true;
};

function applyHandling(resource: Resource, node: Node, handling: Replay['handling']): void {
  const active = resource.role !== ROLE.stopped && resource.role !== ROLE.unknown;
  switch (handling) {
    case HANDLING.demote:
      resource.failed = true;
      break;
    case HANDLING.fence:
      fenceNode(node, { code: 'failed-there', resource: resource.id });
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
        fenceIfUnreachable(resource, node);
      }
      break;
    case HANDLING.ignore:
      break;
    default:
      assertNever(handling, 'unhandled failure handling');
  }
}
