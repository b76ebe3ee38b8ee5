/** Describes where the primitives of the working state are, or may be, active. */

import { indexBy } from '@nyx/foundation';
import { changesResource, judgeResult, sortRecords } from '../history/result.ts';
import type { InFlightAction } from '../model/history.ts';
import type { ActiveRole, Copy, Migration, NodeRecords, ObservedSlot } from '../observe/observation.ts';
import { type Cluster, type Node, type Resource, ROLE, type RoleRank } from '../state/cluster.ts';
import { promotableTop } from '../state/target.ts';
import { recordsOf } from './records.ts';

export function observeSlots(cluster: Cluster, primitives: readonly Resource[]): ReadonlyMap<string, ObservedSlot> {
  const observed = new Map<string, ObservedSlot>();
  const interchangeable = Map.groupBy(primitives, (each) => (each.unique ? each : each.baseId));
  for (const instances of interchangeable.values()) {
    const knownOn = new Set(instances.flatMap(({ known }) => [...known].map(({ name }) => name)));
    const own = instances.map((each) => recordsOf(cluster, each));
    const shared = new Map<string, NodeRecords>();
    for (const [node, records] of own.flat()) shared.set(node, { ...records, definition: null, monitors: [] });
    instances.forEach((resource, index) => {
      const migration = migrationOf(cluster, resource);
      observed.set(resource.id, {
        copies: nodesWithCopy(cluster, resource, migration).flatMap((node) => copyOn(resource, node, migration) ?? []),
        knownOn,
        records: new Map([...shared, ...(own[index] ?? [])]),
        isBlocked: resource.blocked,
        migration,
      });
    });
  }
  return observed;
}

export function activeRole(resource: Resource, rank: RoleRank): ActiveRole {
  if (rank === ROLE.promoted) return 'Promoted';
  return promotableTop(resource) ? 'Unpromoted' : 'Started';
}

const migrationsInFlight = indexBy(({ kind, hasEnded, resource }: InFlightAction) =>
  kind === 'migrateTo' && !hasEnded ? (resource ?? null) : null,
);

function migrationOf(cluster: Cluster, resource: Resource): Migration | null {
  const { partialSource, partialTarget, runningOn } = resource;
  if (partialSource && partialTarget && runningOn.includes(partialSource))
    return { stage: 'sent', source: partialSource.name, target: partialTarget.name };
  for (const source of runningOn) {
    const recordedAs = resource.findings.get(source)?.entry.resource ?? resource.id;
    const sending = migrationsInFlight(cluster.model.inFlight, recordedAs).find(({ node }) => node === source.name);
    const target = cluster.nodeByName.get(sending?.migrateTarget ?? '');
    if (target?.online && !source.unclean) return { stage: 'sent', source: source.name, target: target.name };
  }
  const received = resource.received.find(
    ({ source, target }) => !runningOn.includes(source) && runningOn.some(({ name }) => name === target),
  );
  return received ? { stage: 'received', source: received.source.name, target: received.target } : null;
}

function nodesWithCopy({ nodes }: Cluster, { runningOn, dangling }: Resource, migration: Migration | null): Node[] {
  return nodes.filter((node) => {
    if (node.name === migration?.source) return migration.stage === 'sent';
    return node.name === migration?.target || runningOn.includes(node) || dangling.includes(node);
  });
}

/**
 * True if the node may have recovered from a broken migration. The migration's record outlasts the recovery, and the times
 * of two nodes' records may be equal or missing. Without this, the recovery would then be repeated forever.
 */
function mayHaveRecovered({ findings, failed, runningOn }: Resource, node: Node): boolean {
  const own = sortRecords(findings.get(node)?.entry.operations ?? []).findLast(({ operation }) =>
    changesResource(operation),
  );
  if (failed || runningOn.length > 1 || !own || judgeResult(own) !== 'expected') return false;
  if (own.operation !== 'stop') return true;
  return [...findings.values()]
    .flatMap(({ entry }) => entry.operations)
    .filter(({ migrateSource, migrateTarget }) => migrateSource === node.name || migrateTarget === node.name)
    .every(({ lastChangeMs = -Infinity }) => lastChangeMs <= (own.lastChangeMs ?? Infinity));
}

function copyOn(resource: Resource, node: Node, migration: Migration | null): Copy | null {
  const found = resource.findings.get(node);
  const active = found && found.role > ROLE.stopped ? found : undefined;
  const hasFailedDemotion = active?.hasFailedDemotion ?? false;
  const isInterrupted = resource.interrupted.has(node) || (resource.partialTarget === node && !migration);
  const isLeftOver = resource.dangling.includes(node) || (isInterrupted && !mayHaveRecovered(resource, node));
  if (isInterrupted && !isLeftOver && !active) return null;
  return {
    node: node.name,
    role: hasFailedDemotion ? 'Promoted' : activeRole(resource, active?.role ?? ROLE.started),
    recovery: isLeftOver ? 'stop' : (active?.recovery ?? null),
    hasFailedStop: active?.hasFailedStop ?? false,
    hasFailedDemotion,
  };
}
