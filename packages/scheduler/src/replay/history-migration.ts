/**
 * Derives the state of a live migration from the history: a `migrate_to` on the source and a `migrate_from` on the
 * target. Either record may be missing, failed, or superseded by later operations on either node.
 */
import type { OperationRecord } from '../model/history.ts';
import { type Cluster, type Node, type Resource, ROLE } from '../state/cluster.ts';
import { changedAfter, foundStoppedAfter, historyOf, isUnknownOn } from '../state/history-index.ts';
import { addRunning } from '../state/running.ts';

interface Migrating {
  readonly node: Node;
  readonly resource: Resource;
}

interface Ends {
  readonly source: string;
  readonly target: string;
  readonly name: string;
}

function endsOf({ resource, node }: Migrating, record: OperationRecord): Ends | null {
  const { migrateSource: source, migrateTarget: target } = record;
  if (source === undefined || target === undefined) return null;
  if (source !== node.name && target !== node.name) return null;
  return { source, target, name: resource.id };
}

function findMigrateFrom(cluster: Cluster, { name, source, target }: Ends, onlyOk: boolean): OperationRecord | null {
  return (
    historyOf(cluster, target, name).find(
      (record) =>
        record.operation === 'migrate_from' && record.migrateSource === source && (!onlyOk || record.exitCode === 0),
    ) ?? null
  );
}

/**
 * True if the resource's state on the target changed after the migration, so that the migration records no longer
 * describe it.
 */
function targetChanged(cluster: Cluster, ends: Ends, to: OperationRecord, from: OperationRecord | null): boolean {
  const reference = from ?? to;
  const sameNode = from !== null;
  return (
    changedAfter(cluster, ends.name, ends.target, reference, sameNode) ||
    foundStoppedAfter(cluster, ends.name, ends.target, reference, sameNode)
  );
}

const failAndRecover = (resource: Resource, node: Node): void => {
  resource.failed = true;
  resource.stopIfFailed = true;
  resource.interrupted.add(node);
};

/** Records that a failed migration may have left the resource active on `node`. */
function addInterrupted(cluster: Cluster, resource: Resource, node: Node): void {
  addRunning(cluster, resource, node);
  resource.interrupted.add(node);
}

/** Replays a successful `migrate_to` on the source node. */
export function replayMigrateTo(cluster: Cluster, migrating: Migrating, record: OperationRecord): void {
  const ends = endsOf(migrating, record);
  if (!ends) return;
  const { resource, node } = migrating;
  const sourceChanged = changedAfter(cluster, ends.name, ends.source, record, true);
  const from = findMigrateFrom(cluster, ends, false);
  if (from && sourceChanged) return;
  const changedOnTarget = targetChanged(cluster, ends, record, from);
  if (sourceChanged && changedOnTarget) return;
  if (from && from.exitCode === 0 && from.status === 'done') {
    resource.role = ROLE.stopped;
    resource.dangling.push(node);
    resource.received.push({ source: node, target: ends.target });
    return;
  }
  resource.role = ROLE.started;
  const target = cluster.nodeByName.get(ends.target);
  const activeOnTarget = !changedOnTarget && target?.online === true;
  if (from && from.status !== 'pending') {
    resource.interrupted.add(node);
    if (activeOnTarget && target) addInterrupted(cluster, resource, target);
    else failAndRecover(resource, node);
    return;
  }
  if (target?.online && isUnknownOn(cluster, ends.name, ends.target)) return;
  if (activeOnTarget && target) {
    const source = cluster.nodeByName.get(ends.source);
    if (source?.online) {
      resource.partialTarget = target;
      resource.partialSource = source;
    }
    addRunning(cluster, resource, target);
  } else if (!sourceChanged) failAndRecover(resource, node);
}

/** Replays a failed `migrate_to`. The resource may be active on the source, the target or both. */
export function replayMigrateToFailure(cluster: Cluster, migrating: Migrating, record: OperationRecord): void {
  const ends = endsOf(migrating, record);
  if (!ends) return;
  const { resource, node } = migrating;
  resource.role = ROLE.started;
  const from = findMigrateFrom(cluster, ends, true);
  if (!isUnknownOn(cluster, ends.name, ends.target) && !targetChanged(cluster, ends, record, from)) {
    const target = cluster.nodeByName.get(ends.target);
    if (target?.online) addInterrupted(cluster, resource, target);
  } else if (!changedAfter(cluster, ends.name, ends.source, record, true)) {
    resource.dangling.push(node);
  }
}

/** Replays a failed `migrate_from` on the target node. */
export function replayMigrateFromFailure(cluster: Cluster, migrating: Migrating, record: OperationRecord): void {
  const ends = endsOf(migrating, record);
  if (!ends) return;
  const { resource } = migrating;
  resource.role = ROLE.started;
  const to = historyOf(cluster, ends.source, ends.name).find(
    (other) => other.operation === 'migrate_to' && other.migrateTarget === ends.target && other.exitCode === 0,
  );
  const reference = to ?? record;
  const sameNode = to !== undefined;
  const sourceChanged =
    changedAfter(cluster, ends.name, ends.source, reference, sameNode) ||
    foundStoppedAfter(cluster, ends.name, ends.source, reference, sameNode);
  if (!isUnknownOn(cluster, ends.name, ends.source) && !sourceChanged) {
    const source = cluster.nodeByName.get(ends.source);
    if (source?.online) addInterrupted(cluster, resource, source);
  }
}

/**
 * Replays a `migrate_to` that was pending when its node was lost. The resource may have reached the target, so it is
 * stopped there too.
 */
export function replayUnfinishedMigrateTo(cluster: Cluster, resource: Resource, record: OperationRecord): void {
  const target = cluster.nodeByName.get(record.migrateTarget ?? '');
  if (target?.online) resource.dangling.push(target);
}
