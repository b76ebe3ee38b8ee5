/**
 * Matches a history entry to a resource: the primitive with that ID, a suitable instance of an anonymous clone, or a
 * placeholder for a resource that is no longer configured.
 */
import type { ResourceHistory } from '../model/history.ts';
import type { PrimitiveModel } from '../model/resource.ts';
import { type Cluster, isAnonymousClone, type Node, primitivesOf, type Resource, topOf } from '../state/cluster.ts';
import { stripInstance } from '../state/names.ts';
import { ban, firstScore, newScore } from '../state/node-scores.ts';
import { markUnmanaged } from '../state/running.ts';
import { createInstance, newResource } from './build-resources.ts';

/** Returns the resource for a history entry, or `null` if it is not configured and the entry names no agent. */
export function findHistoryResource(cluster: Cluster, node: Node, entry: ResourceHistory): Resource | null {
  const id = entry.resource;
  const base = stripInstance(id);
  const named = cluster.byId.get(id);
  let resource = named?.kind === 'primitive' ? named : null;
  if (!resource) {
    const zero = cluster.byId.get(`${base}:0`);
    if (zero?.kind === 'primitive' && !zero.unique) resource = zero;
  }
  if (resource && isAnonymousClone(topOf(resource))) {
    resource = instanceFor(cluster, topOf(resource), node, base);
  }
  resource ??= removedResource(cluster, node, entry);
  if (resource && resource.id !== id) resource.historyName = id;
  return resource;
}

const memberOf = (instance: Resource, base: string): Resource | null =>
  primitivesOf(instance).find((primitive) => primitive.baseId === base) ?? null;

/** Returns the nodes where an instance is active or has a pending start. */
function locationsOf(instance: Resource): readonly Node[] {
  const nodes: Node[] = [];
  for (const primitive of primitivesOf(instance)) {
    for (const node of primitive.runningOn) if (!nodes.includes(node)) nodes.push(node);
    if (nodes.length === 0 && primitive.pendingNode && primitive.pendingTask === 'start')
      nodes.push(primitive.pendingNode);
  }
  return nodes;
}

/**
 * Chooses the anonymous clone instance for a history entry: the one already active on the node, otherwise an unused
 * one, otherwise a new one beyond `clone-max`.
 */
function instanceFor(cluster: Cluster, clone: Resource, node: Node, base: string): Resource {
  let found: Resource | null = null;
  let free: Resource | null = null;
  let useFree = true;
  for (const instance of clone.children) {
    const locations = locationsOf(instance);
    if (locations.length > 0) {
      if (locations[0] !== node) continue;
      found = memberOf(instance, base);
      if (found && found.runningOn.length > 0) {
        useFree = false;
        found = null;
      }
      if (found) break;
    } else if (useFree && !free && !instance.blocked) {
      free = memberOf(instance, base);
      if (free?.pendingNode && free.pendingNode !== node) free = null;
    }
  }
  if (!found && useFree && free) found = free;
  const universal = (clone.clone?.max ?? 0) >= cluster.nodes.length;
  if (found && !found.needsFencing && (!node.online || node.unclean) && !universal) found = null;
  if (found) return found;
  const extra = createInstance(cluster, clone);
  for (const each of [extra, ...extra.children]) each.removed = true;
  return memberOf(extra, base) as Resource;
}

/**
 * Returns the key under which a resource that is no longer configured (an orphan) is indexed. This is its ID, unless a
 * group or clone now uses that ID.
 */
function removedKey(cluster: Cluster, id: string): string {
  const holder = cluster.byId.get(id);
  return holder && holder.kind !== 'primitive' ? `removed ${id}` : id;
}

function removedResource(cluster: Cluster, node: Node, entry: ResourceHistory): Resource | null {
  if (!entry.agent) return null;
  const key = removedKey(cluster, entry.resource);
  const existing = cluster.byId.get(key);
  if (existing) return existing;
  const model: PrimitiveModel = {
    kind: 'primitive',
    id: entry.resource,
    agent: entry.agent,
    parameters: {},
    meta: {},
    operations: [],
  };
  const resource = newResource(cluster, {
    id: entry.resource,
    kind: 'primitive',
    model,
    meta: cluster.model.resourceDefaults ?? {},
    parent: null,
  });
  resource.removed = true;
  cluster.byId.set(key, resource);
  cluster.resources.push(resource);
  for (const each of cluster.nodes) {
    if (cluster.model.options.symmetricCluster) resource.scores.set(each, firstScore(each));
  }
  if (cluster.model.options.stopRemovedResources) {
    for (const each of resource.scores.keys()) ban(resource, each, 'other', resource.id, { code: 'removed' });
    resource.scores.set(node, resource.scores.get(node) ?? newScore(-1_000_000));
  } else markUnmanaged(resource);
  return resource;
}
