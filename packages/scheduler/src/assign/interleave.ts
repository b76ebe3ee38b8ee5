/** Pairs the instances of two interleaved clones by the node that they run on. */
import { isAvailable } from '../state/availability.ts';
import { type Cluster, type Node, type Resource, ROLE, type RoleRank } from '../state/cluster.ts';
import { currentNode, currentRoleOf, locationOf, nextRoleOf } from '../state/place.ts';
import { sortNodes } from './node-order.ts';

/** True if the resource or any of its descendants is blocked. */
export const isBlocked = (resource: Resource): boolean => resource.blocked || resource.children.some(isBlocked);

/**
 * Returns the instance's current node (if `current`) or assigned node, provided that it has the given role and is not
 * blocked.
 */
function placeInRole(instance: Resource, role: RoleRank, current: boolean): Node | null {
  const place = locationOf(instance, current);
  if (!place || isBlocked(instance)) return null;
  if (role === ROLE.unknown) return place;
  return role === (current ? currentRoleOf(instance) : nextRoleOf(instance)) ? place : null;
}

/**
 * Returns the instance of `clone` on the current node (if `current`) or assigned node of `resource`. If `resource`
 * has no node yet, uses its best-scoring node that has an instance.
 */
export function findCompatibleInstance(
  cluster: Cluster,
  resource: Resource,
  clone: Resource,
  role: RoleRank,
  current: boolean,
): Resource | null {
  const instances = clone.children;
  const place = locationOf(resource, current);
  if (place) return instances.find((instance) => placeInRole(instance, role, current) === place) ?? null;
  const candidates = new Map<Node, Resource>();
  for (const instance of instances) {
    const node = placeInRole(instance, role, current);
    if (node && !candidates.has(node)) candidates.set(node, instance);
  }
  if (candidates.size === 0) return null;
  const nodes = [...resource.scores].filter(([node]) => candidates.has(node));
  const best = sortNodes(cluster, nodes, null)[0];
  if (!best) return null;
  // The load of the nodes depends on which instances run, so a tie that it decides can move an instance back and forth.
  const running = currentNode(resource);
  const own = nodes.find(([node, { value }]) => node === running && isAvailable(node) && value === best[1].value);
  return candidates.get((own ?? best)[0]) ?? null;
}
