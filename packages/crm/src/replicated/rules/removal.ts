/**
 * Decides which resources keep their former definition while retired ones stop, and which removals are refused.
 *
 * Two versions of a group, or of a chain of constraints, may contradict each other. So they are never merged: all
 * resources that are connected to a retired one change to the committed version together, once it has stopped.
 */

import {
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  placedPrimitive,
  placedPrimitives,
  type Replacements,
  replacementsBetween,
  withoutNumber,
} from '@nyx/config';
import { indexBy } from '@nyx/foundation';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';
import { isOnline } from '../machines/node-machine.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  isNodeFabricFenced,
  isNodeOnline,
  withCommitted,
} from '../state/cluster-state.ts';
import { hasFailedStop } from '../state/failures.ts';
import type { Instance } from '../state/instance.ts';
import { hasLaunchFailure, mayRun } from '../state/instance-queries.ts';
import { isOfCluster, unmanagedBy } from '../state/overrides.ts';
import { detachedIn, type FormerPart, type Removal } from '../state/removal.ts';
import { awaitsProbe } from './discovery.ts';
import { namesConstrainedBy, namesIn } from './effective-configuration.ts';

const byPrimitive = indexBy(({ resource }: Instance) => withoutNumber(resource));
const idOf = ({ primitive }: PlacedPrimitive): string => primitive.id;

/**
 * Returns the removal that leads from the effective configuration to `committed`, or `null` if nothing has to stop first.
 * `document` defines the effective resources that are not a part of the current removal.
 */
export function removalTowards(
  cluster: ConfiguredState,
  document: string,
  committed: ClusterConfiguration,
): Removal | null {
  const { state, configuration } = cluster;
  const replacements = replacementsBetween(configuration, committed);
  const { retired, renamed } = replacements;
  // An observer has nothing to stop.
  if (retired.length === 0 || configuration.observing) return null;
  const newNames = new Set(renamed.values());
  const added = placedPrimitives(committed).filter(
    (each) => !placedPrimitive(configuration, idOf(each)) && !newNames.has(idOf(each)),
  );
  const names = new Set(committed.resources.flatMap(namesIn));
  const successions = successionsOf(replacements, added, names);
  const succeeded = new Set(successions.flat());
  const wasDetached = detachedIn(state.removal);
  const isAwaited = (placed: PlacedPrimitive): boolean => {
    const active = activeInstances(cluster, placed);
    if (succeeded.has(idOf(placed))) return active.length > 0 || isUnprobed(cluster, placed);
    // Its dependents stopped before its own stop failed. They may now run without it.
    return !wasDetached.has(idOf(placed)) && (!active.every(hasFailedStop) || isUnprobed(cluster, placed));
  };
  const links = [...successions, ...linksIn(configuration), ...linksIn(committed)];
  const awaited = retired.filter(isAwaited).map(idOf);
  // Even another agent may manage the same thing. That is too unlikely to keep waiting after a failed stop.
  const unmatched = awaited.some((id) => !succeeded.has(id)) ? added.map(idOf) : [];
  const waiting = connectedTo([...awaited, ...unmatched], links);
  const isLeftOver = (id: string): boolean =>
    !names.has(id) && !renamed.has(id) && byPrimitive(state.instances, id).some(needsRecord);
  const remaining = retired.map(idOf).filter((id) => waiting.has(id) || isLeftOver(id));
  if (remaining.length === 0) return null;
  const topLevel = ({ resources }: ClusterConfiguration) => resources.flatMap(({ id }) => (waiting.has(id) ? id : []));
  const held = topLevel(configuration).filter((id) => !wasDetached.has(id));
  const detached = [...[...wasDetached].filter((id) => waiting.has(id)), ...remaining.filter((id) => !waiting.has(id))];
  const parts = byDocument(cluster, { document, held, detached: detached.sort() });
  return { parts, retired: remaining.sort(), deferred: topLevel(committed) };
}

/** Whether the instance may have to be stopped, now or when its fenced node returns. */
export const needsRecord = (instance: Instance): boolean =>
  mayRun(instance) || instance.startedWith !== null || instance.mayHaveReceived !== null;

/** Returns the instances that may be running or busy, on nodes whose resources no other node may take over. */
const activeInstances = ({ state, configuration }: ConfiguredState, placed: PlacedPrimitive): readonly Instance[] =>
  byPrimitive(state.instances, idOf(placed)).filter((instance) => {
    const { node, pending, mayHaveReceived } = instance;
    const isActive = mayRun(instance) || mayHaveReceived !== null;
    if (isNodeOnline(state, node)) return isActive || pending.length > 0;
    const isWrittenOff = findNode(state, node)?.condition === 'lost' && !configuration.fencing.enabled;
    return isActive && !isWrittenOff && !isNodeFabricFenced(state, node);
  });

/** A state from disk may have missed a start, which only a probe reveals. */
const isUnprobed = ({ state, configuration }: ConfiguredState, placed: PlacedPrimitive): boolean =>
  state.nodes
    .filter((node) => isOnline(node) || node.condition === 'joining')
    .some(({ name }) =>
      namesInState(configuration, placed).some(
        (resource) => awaitsProbe(state, configuration, resource, name) && !hasLaunchFailure(state, resource, name),
      ),
    );

/** Names whose definitions must change together. */
type Link = readonly string[];

const linksIn = ({ resources, constraints }: ClusterConfiguration): readonly Link[] => [
  ...resources.map(namesIn),
  ...constraints.map(namesConstrainedBy),
];

/**
 * Links retired primitives with the resources that may take their place. A new primitive with the same agent may be a
 * rename with changed parameters.
 */
function successionsOf(
  { retired, renamed }: Replacements,
  added: readonly PlacedPrimitive[],
  committedNames: ReadonlySet<string>,
): readonly Link[] {
  const byAgent = (all: readonly PlacedPrimitive[]) => Map.groupBy(all, ({ primitive }) => primitive.agent);
  const removed = byAgent(retired.filter((placed) => !renamed.has(idOf(placed))));
  return [
    ...renamed,
    ...retired.map(idOf).flatMap((id) => (committedNames.has(id) ? [[id]] : [])),
    ...[...byAgent(added)].map(([agent, own]) => removed.get(agent)?.concat(own).map(idOf) ?? []),
  ];
}

function connectedTo(names: readonly string[], links: readonly Link[]): ReadonlySet<string> {
  const ends = Map.groupBy(
    links.flatMap((link) => link.map((name) => ({ name, link }))),
    ({ name }) => name,
  );
  const reached = new Set<Link>([names]);
  const found = new Set<string>();
  for (const link of reached) {
    for (const name of link.filter((each) => !found.has(each))) {
      found.add(name);
      for (const end of ends.get(name) ?? []) reached.add(end.link);
    }
  }
  return found;
}

/** Returns `names` and every resource that a chain of groups, clones and constraints connects with one of them. */
export const relatedTo = (configuration: ClusterConfiguration, names: readonly string[]): ReadonlySet<string> =>
  connectedTo(names, linksIn(configuration));

/** Splits `all`, so that each resource of the current removal keeps the document that defines it now. */
function byDocument({ state, configuration }: ConfiguredState, all: FormerPart): readonly FormerPart[] {
  const earlier = new Map(
    state.removal?.parts.flatMap(({ document, held, detached }) => [...held, ...detached].map((id) => [id, document])),
  );
  const documentOf = (id: string): string =>
    earlier.get(placedPrimitive(configuration, id)?.group ?? id) ?? all.document;
  const [held, detached] = [Map.groupBy(all.held.toSorted(), documentOf), Map.groupBy(all.detached, documentOf)];
  return [...new Set([...held.keys(), ...detached.keys()])].map((document) => ({
    document,
    held: held.get(document) ?? [],
    detached: detached.get(document) ?? [],
  }));
}

const isAbsent = (state: ClusterState, node: string): boolean =>
  ['left', 'lost', 'pending'].includes(findNode(state, node)?.condition ?? '');

/** Refuses to retire a resource that may be running where Nyx cannot or must not stop it, or returns `null`. */
export function removalRefusal(cluster: ConfiguredState, after: ClusterConfiguration): Refusal | null {
  const { state, configuration } = cluster;
  if (configuration.observing) return null;
  const accepted = new Set(state.removal?.retired);
  // Cluster-wide maintenance is temporary. Resources that are removed during it are stopped when it ends.
  const resumed = withCommitted(state, { overrides: state.committed.overrides.filter((each) => !isOfCluster(each)) });
  const managing = { ...configuration, maintenance: false, defaults: { ...configuration.defaults, isManaged: true } };
  for (const placed of replacementsBetween(managing, after).retired.filter((each) => !accepted.has(idOf(each)))) {
    for (const { node } of activeInstances(cluster, placed).filter(needsRecord)) {
      const where = { resource: idOf(placed), node };
      if (isAbsent(state, node)) return refusalFor('resource-on-absent-node', where);
      const cause = unmanagedBy(resumed, managing, placed, node);
      if (cause === null) continue;
      const target = cause === 'is-managed' ? null : (cause.node ?? cause.resource);
      return refusalFor('unmanaged-resource-in-use', { ...where, target: target ?? where.resource });
    }
  }
  return null;
}
