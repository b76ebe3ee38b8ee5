/** Looks up and orders history records: which of two is later, and what happened after a live migration. */
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import type { Cluster } from './cluster.ts';

/** Indexes the history by node and resource, preserving the order of the model. */
export function indexHistory(
  history: readonly ResourceHistory[],
): ReadonlyMap<string, ReadonlyMap<string, ResourceHistory>> {
  const byNode = new Map<string, Map<string, ResourceHistory>>();
  for (const entry of history) {
    let ofNode = byNode.get(entry.node);
    if (!ofNode) {
      ofNode = new Map();
      byNode.set(entry.node, ofNode);
    }
    // A corrupt CIB may have two entries for one resource. The first one wins.
    if (!ofNode.has(entry.resource)) ofNode.set(entry.resource, entry);
  }
  return byNode;
}

/** Returns all records of a history entry, including the failures from before its latest probe. */
export const allRecordsOf = ({ earlierFailures, operations }: ResourceHistory): readonly OperationRecord[] =>
  earlierFailures ? [...earlierFailures, ...operations] : operations;

export const historyOf = (cluster: Cluster, node: string, resource: string): readonly OperationRecord[] =>
  cluster.history.get(node)?.get(resource)?.operations ?? [];

/**
 * Returns a positive number if `left` happened after `right`, a negative one if before, and 0 if the order is unknown.
 */
export function compareRecords(left: OperationRecord, right: OperationRecord, sameNode: boolean): number {
  if (left === right) return 0;
  if (sameNode) {
    if (left.callId === -1 && right.callId === -1) return 0;
    if (left.callId >= 0 && left.callId < right.callId) return -1;
    if (right.callId >= 0 && left.callId > right.callId) return 1;
  }
  if (left.callId >= 0 && right.callId >= 0 && (!sameNode || left.callId === right.callId)) {
    const difference = (left.lastChangeMs ?? -1) - (right.lastChangeMs ?? -1);
    return left.lastChangeMs !== undefined && difference < 0
      ? -1
      : right.lastChangeMs !== undefined && difference > 0
        ? 1
        : 0;
  }
  return comparePending(left, right);
}

/** Compares two records by their transition numbers, as far as possible, when at least one is still pending. */
function comparePending(left: OperationRecord, right: OperationRecord): number {
  const a = left.transition;
  const b = right.transition;
  if (!a || !b || a.uuid !== b.uuid || a.transition === b.transition) {
    if (right.callId === -1) return -1;
    return left.callId === -1 ? 1 : 0;
  }
  if ((a.transition >= 0 && a.transition < b.transition) || b.transition === -1) return -1;
  return 1;
}

/** Returns the records from earliest to latest. The sort is stable. */
export function sortRecords(records: readonly OperationRecord[]): readonly OperationRecord[] {
  // Notifications say nothing about the resource's state, and their call IDs do not reflect when they ran.
  return records
    .filter(({ operation }) => operation !== 'notify' && operation !== 'meta-data')
    .sort((left, right) => compareRecords(left, right, true));
}

const CHANGES = new Set(['start', 'stop', 'migrate_to', 'migrate_from']);

/** True if the resource was started, stopped or migrated on `node` after `record`. */
export function changedAfter(
  cluster: Cluster,
  resource: string,
  node: string,
  record: OperationRecord,
  sameNode: boolean,
): boolean {
  return historyOf(cluster, node, resource).some(
    (other) => CHANGES.has(other.operation) && compareRecords(other, record, sameNode) > 0,
  );
}

/** True if a monitor found the resource stopped on `node` after `record`. */
export function foundStoppedAfter(
  cluster: Cluster,
  resource: string,
  node: string,
  record: OperationRecord,
  sameNode: boolean,
): boolean {
  const monitor = historyOf(cluster, node, resource).find(
    (other) => other.operation === 'monitor' && other.exitCode === 7,
  );
  return monitor !== undefined && compareRecords(monitor, record, sameNode) > 0;
}

/** True if the resource's state on `node` is unknown, because it has no records there or only pending ones. */
export function isUnknownOn(cluster: Cluster, resource: string, node: string): boolean {
  const records = historyOf(cluster, node, resource);
  return records.every((record) => record.exitCode === 193);
}
