/** Determines which nodes and resources an event is about, and how important it is. */

import { type ClusterConfiguration, placedPrimitives, primitiveOf, topLevelOf, withoutNumber } from '@nyx/config';
import type { EventFilter, EventLevel } from '@nyx/contract';
import { traitsOfKind } from '@nyx/contract/event-kinds';
import { memoized } from '@nyx/foundation';
import { type ClusterEvent, type StoredEntry, subjectsOf } from '../reporting/catalog.ts';

/** Cached, because the whole log is grouped again after each new entry. */
export const eventMs = memoized(({ at }: StoredEntry) => Date.parse(at));

/** A stored event of another release can have anything in the place of a list of names. */
const namesIn = (...names: readonly unknown[]): string[] => [
  ...new Set(names.flat().flatMap((name) => (typeof name === 'string' ? withoutNumber(name) : []))),
];

const NAMES_OF = {
  node: memoized((entry: StoredEntry) => namesIn(entry.node, subjectsOf(entry).nodes)),
  resource: memoized((entry: StoredEntry) => namesIn(entry.resource, subjectsOf(entry).resources)),
};

/** Returns the nodes or resources that an event names, without instance numbers. */
export const namedIn = (entry: StoredEntry, kind: 'node' | 'resource'): readonly string[] => NAMES_OF[kind](entry);

/** Returns, for each primitive, its id and the ids of its group and clone. */
export const resourceFamilies = (configuration: ClusterConfiguration | null): string[][] =>
  (configuration ? placedPrimitives(configuration) : []).map(({ primitive, group, clone }) =>
    [primitive.id, group, clone?.id].flatMap((id) => id ?? []),
  );

/** Returns the top-level resource that contains `resource`, or its own name if it is not a configured primitive. */
export function topLevelName(configuration: ClusterConfiguration | null, resource: string): string {
  const placed = configuration && primitiveOf(configuration, resource);
  return placed ? topLevelOf(placed) : withoutNumber(resource);
}

/** A resource also matches the events of its members and of its own group or clone, but not those of its siblings. */
export function eventMatcher(
  configuration: ClusterConfiguration | null,
  { resource, node, since, until }: EventFilter,
): (entry: StoredEntry) => boolean {
  const families = resourceFamilies(configuration).filter((family) => family.includes(resource ?? ''));
  const related = new Set([resource, ...families.flat()]);
  return (entry) =>
    (since === undefined || eventMs(entry) >= Date.parse(since)) &&
    (until === undefined || eventMs(entry) <= Date.parse(until)) &&
    (node === undefined || namedIn(entry, 'node').includes(node)) &&
    (resource === undefined || namedIn(entry, 'resource').some((name) => related.has(name)));
}

/** The events that are warnings although others of their kind are not. */
const WARNINGS: ReadonlySet<string> = new Set<ClusterEvent['code']>([
  'network-failed',
  'witness-unusable',
  'record-deleted',
  'record-overwritten',
  'record-overruled',
  'replica-disconnected',
  'replica-outdated',
  'replica-diskless',
  'failover-test-failed',
  'failover-test-aborted',
  'measurement-aborted',
]);

export function eventLevel(entry: StoredEntry): EventLevel {
  // These also occur in a planned restart. A node that does not return is logged again.
  if (entry.data.managerOnly === true || entry.data.awaited === true) return 'warning';
  const { level } = traitsOfKind(entry.kind);
  if (level !== 'info') return level;
  return WARNINGS.has(entry.code) || entry.data.quorate === false ? 'warning' : 'info';
}

/** Whether the event is about an operation that changes where or in which role a resource runs. */
export const isRoleChange = ({ data }: StoredEntry): boolean =>
  ['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from'].includes(String(data.operation));

/** Whether the event is bookkeeping, or says the same as another event. */
export const isRoutineEvent = (entry: StoredEntry): boolean =>
  traitsOfKind(entry.kind).routineIn.includes('incident') ||
  (entry.kind === 'operation-finished' && !isRoleChange(entry));

/** Whether the event is the start of the cluster after all its nodes were down. */
export const isClusterRestart = ({ kind, data }: StoredEntry): boolean => kind === 'quorum' && data.fromDisk === true;
