/** Looks up and orders history records: which of two is later, and what happened after a live migration. */

import { compareRecords } from '../history/result.ts';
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
