/** Reads from a primitive's history entries what it runs with, which monitors it has, and which failures no longer count. */

import { changesResource, hasExpired, isProbe, judgeResult, sortRecords } from '../history/result.ts';
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { NodeRecords, ObsoleteFailure } from '../observe/observation.ts';
import { isAvailable } from '../state/availability.ts';
import { type Cluster, type Finding, type Node, type Resource, ROLE } from '../state/cluster.ts';
import { changeSince } from '../state/digests.ts';
import { countFailures } from '../state/failures.ts';
import { findOperation } from '../state/operations.ts';

export const recordsOf = (cluster: Cluster, resource: Resource): readonly (readonly [string, NodeRecords])[] =>
  [...resource.findings].map(([node, finding]) => [node.name, recordsOn(cluster, resource, node, finding)]);

function recordsOn(cluster: Cluster, resource: Resource, node: Node, { entry, role }: Finding): NodeRecords {
  const records = sortRecords(entry.operations);
  const isExpiredFailure = (record: OperationRecord): boolean =>
    judgeResult(record) === 'failed' &&
    hasExpired(record.lastChangeMs ?? cluster.nowMs, resource.failureTimeoutMs, cluster.nowMs);
  return {
    recordedAs: entry.resource,
    agent: entry.agent ?? null,
    definition: role > ROLE.stopped ? mostChanged(cluster, resource, node, definitionsIn(entry, records)) : null,
    monitors: node.online ? monitorsIn(records).filter((record) => !isExpiredFailure(record)) : [],
  };
}

const after = (records: readonly OperationRecord[], isEnd: (record: OperationRecord) => boolean) =>
  records.slice(records.findLastIndex(isEnd) + 1);

const isStart = ({ operation }: OperationRecord): boolean => operation === 'start' || operation === 'migrate_from';

type Definition = NonNullable<NodeRecords['definition']>;

const isPromotion = ({ operation }: OperationRecord): boolean => operation === 'promote';

/** Returns the operation that made the copy known to run, and the promotions and probes since. */
function definitionsIn({ startDigests }: ResourceHistory, records: readonly OperationRecord[]): readonly Definition[] {
  const current = after(records, (record) => record.operation === 'stop' && judgeResult(record) === 'expected');
  const first = [isStart, isPromotion, isProbe].map((is) => current.findLastIndex(is)).find((index) => index >= 0);
  const since = current.slice(first).filter((record) => isStart(record) || isPromotion(record) || isProbe(record));
  if (!startDigests || records.some(isStart)) return since;
  return [{ operation: 'start', intervalMs: 0, digests: startDigests }, ...since];
}

function mostChanged(
  { model }: Cluster,
  resource: Resource,
  node: Node,
  all: readonly Definition[],
): Definition | null {
  const changes = all.map((each) => resource.model && changeSince(model, resource.model, node.attributes, each));
  const index = changes.includes('restart') ? changes.indexOf('restart') : changes.indexOf('reload');
  return all[Math.max(0, index)] ?? null;
}

function monitorsIn(records: readonly OperationRecord[]): readonly OperationRecord[] {
  const ended = records.filter(({ status }) => status !== 'pending');
  const recurring = after(ended, ({ operation }) => changesResource(operation)).filter(
    ({ intervalMs }) => intervalMs > 0,
  );
  const latest = new Map(recurring.map((record) => [`${record.operation} ${record.intervalMs}`, record]));
  return [...latest.values()].filter(({ status }) => status !== 'cancelled');
}

export const obsoleteFailuresOf = (cluster: Cluster, resource: Resource): readonly ObsoleteFailure[] =>
  cluster.nodes.flatMap((node) => {
    const reason = resource.obsoleteFailures.get(node) ?? outdatedBy(cluster, resource, node);
    return reason ? [{ slot: resource.id, node: node.name, reason }] : [];
  });

/** Returns the change of the configuration that has made the fail count on the node meaningless, if there is one. */
function outdatedBy(cluster: Cluster, resource: Resource, node: Node): PlanReason | null {
  if (!node.online || node.unclean || countFailures(cluster, resource, node, true).count === 0) return null;
  if (resource.removed) return resource.parent ? null : { code: 'removed' };
  const { model: primitive } = resource;
  const finding = resource.findings.get(node);
  if (!primitive || !finding || finding.role <= ROLE.stopped || !isAvailable(node)) return null;
  const { definition, monitors } = recordsOn(cluster, resource, node, finding);
  const hasChanged = [...(definition ? [definition] : []), ...monitors].some(
    (record) =>
      (record.intervalMs > 0 && !findOperation(primitive, record.operation, record.intervalMs)) ||
      changeSince(cluster.model, primitive, node.attributes, record) !== 'none',
  );
  return hasChanged ? { code: 'changed-since-failure' } : null;
}
