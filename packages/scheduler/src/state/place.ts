/**
 * Queries the current and assigned nodes and roles of a resource of any kind, and records an assignment. The code in
 * `assign/` chooses the node.
 */
import { isAvailable } from './availability.ts';
import { type Cluster, type Node, type Resource, ROLE, type RoleRank, setNextRole } from './cluster.ts';

/**
 * Returns the node where the resource is active. If there are several, prefers the migration source, or a clean node if
 * the resource does not require fencing.
 */
export function currentNode(resource: Resource): Node | null {
  const nodes = activeList(resource);
  let chosen: Node | null = null;
  let clean = 0;
  for (const node of nodes) {
    const isClean = node.online && !node.unclean;
    if (isClean) clean += 1;
    if (resource.partialSource) {
      if (node === resource.partialSource) chosen = node;
    } else if (!resource.needsFencing && isClean && clean === 1) {
      chosen = node;
    }
    chosen ??= node;
  }
  return chosen;
}

function activeList(resource: Resource): readonly Node[] {
  if (resource.kind !== 'clone') return resource.runningOn;
  const nodes: Node[] = [];
  for (const instance of resource.children) {
    for (const node of instance.runningOn) if (!nodes.includes(node)) nodes.push(node);
  }
  return nodes;
}

/** Returns the resource's current node (if `current`) or assigned node, or `null` unless there is exactly one. */
export function locationOf(resource: Resource, current: boolean): Node | null {
  const nodes = locationsOf(resource, current);
  return nodes.length === 1 ? (nodes[0] as Node) : null;
}

/** Returns the resource's current nodes (if `current`) or assigned nodes. */
export function locationsOf(resource: Resource, current: boolean): readonly Node[] {
  if (resource.children.length === 0) {
    if (current) return resource.runningOn;
    return resource.assignedTo ? [resource.assignedTo] : [];
  }
  const nodes: Node[] = [];
  for (const child of resource.children) {
    for (const node of locationsOf(child, current)) if (!nodes.includes(node)) nodes.push(node);
  }
  return nodes;
}

/** Returns the resource's current role. For a group or clone, that is the highest role of its children. */
export function currentRoleOf(resource: Resource): RoleRank {
  if (resource.children.length === 0) return resource.role;
  return highest(resource.children.map(currentRoleOf));
}

/** Returns the resource's next role. For a group or clone, that is the highest next role of its children. */
export function nextRoleOf(resource: Resource): RoleRank {
  if (resource.children.length === 0) return resource.nextRole;
  return highest(resource.children.map(nextRoleOf));
}

const highest = (roles: readonly RoleRank[]): RoleRank => {
  let best: RoleRank = ROLE.unknown;
  for (const role of roles) if (role > best) best = role;
  return best;
};

/**
 * True if the resource is an instance of a promotable clone that is already assigned, so that only its role is
 * undecided.
 */
export const isPlacedInstance = (resource: Resource): boolean =>
  !resource.provisional && resource.parent?.clone?.promotable === true;

/**
 * Assigns the resource to `node`, or to no node. Unless `force` is set, a banned or unavailable node is replaced by no
 * node. Returns true if the assignment changed.
 */
export function placeResource(
  cluster: Cluster,
  resource: Resource,
  node: Node | null,
  force: boolean,
  stopIfFails: boolean,
): boolean {
  if (resource.children.length > 0) {
    let changed = false;
    for (const child of resource.children) {
      if (placeResource(cluster, child, node, force, stopIfFails)) changed = true;
    }
    return changed;
  }
  let place = node;
  if (place && !force) {
    const refused = (resource.scores.get(place)?.value ?? 0) < 0;
    if (refused || !isAvailable(place)) {
      if (stopIfFails) setNextRole(resource, ROLE.stopped);
      place = null;
    }
  }
  const changed = resource.assignedTo !== place;
  unplaceResource(resource);
  resource.provisional = false;
  if (!place) {
    if (stopIfFails) setNextRole(resource, ROLE.stopped);
    return changed;
  }
  resource.assignedTo = place;
  place.assignedCount += 1;
  changeCapacity(place, resource, -1);
  return changed;
}

/** Undoes the assignment of the resource and its descendants, so that they can be assigned again. */
export function unplaceResource(resource: Resource): void {
  for (const child of resource.children) unplaceResource(child);
  const place = resource.assignedTo;
  resource.provisional = true;
  if (!place) return;
  resource.assignedTo = null;
  place.assignedCount -= 1;
  changeCapacity(place, resource, 1);
}

/** Subtracts the resource's utilization from the node's free capacity (`sign` -1), or adds it back (`sign` 1). */
function changeCapacity(node: Node, resource: Resource, sign: 1 | -1): void {
  for (const [name, amount] of resource.utilization) {
    const free = node.utilization.get(name);
    if (free !== undefined) node.utilization.set(name, free + sign * amount);
  }
}
