/**
 * Collects the colocations that apply to a resource: its own, and those that it inherits from its group or clone.
 */
import { compareColocations, hasInfluence } from '../constraints/colocation.ts';
import { attributeOf } from '../constraints/location.ts';
import { INFINITY } from '../model/score.ts';
import { type Cluster, type Colocation, isClone, type Node, type Resource, ROLE } from '../state/cluster.ts';

/**
 * Returns the value that a colocation compares to decide whether two nodes are the same location: the node name, or the
 * value of the colocation's node attribute (two nodes with `rack=1` are equivalent).
 */
export function placeOf(colocation: Colocation, node: Node): string | null {
  return colocation.nodeAttribute === '#uname' ? node.name : attributeOf(node, colocation.nodeAttribute);
}

/** Returns the colocations in which the resource or one of its parents is the dependent, most important first. */
export function colocationsOf(cluster: Cluster, resource: Resource): readonly Colocation[] {
  const found = new Set<Colocation>();
  collectAsDependent(cluster, resource, resource, found);
  return [...found].sort((left, right) => compareColocations(left, right, (each) => each.primary));
}

function collectAsDependent(cluster: Cluster, resource: Resource, original: Resource, found: Set<Colocation>): void {
  if (resource.kind === 'group' && resource !== original && original !== resource.children[0]) {
    // Later group members follow the first member, so they normally skip the group's colocations. But an earlier
    // unmanaged member stays on its node regardless of them, so a member after it must apply the mandatory ones itself.
    if (hasUnmanagedBefore(resource, original)) {
      for (let outer: Resource | null = resource; outer; outer = outer.parent) {
        for (const each of outer.colocationsAsDependent) if (each.score >= INFINITY) found.add(each);
      }
    }
    return;
  }
  for (const each of resource.colocationsAsDependent) found.add(each);
  if (resource.kind === 'group') for (const each of cluster.placementRules.memberColocations(resource)) found.add(each);
  if (resource.parent) collectAsDependent(cluster, resource.parent, original, found);
}

/** True if a member before `member` is unmanaged and therefore cannot move. */
function hasUnmanagedBefore(group: Resource, member: Resource): boolean {
  return group.children.slice(0, group.children.indexOf(member)).some((each) => !each.managed);
}

/**
 * Returns the colocations in which the resource or one of its parents is the primary, and whose dependent may influence
 * its placement.
 */
export const dependentsOf = (resource: Resource): readonly Colocation[] =>
  allDependentsOf(resource).filter((each) => hasInfluence(each, resource));

/**
 * Like {@link dependentsOf}, for scores that can rank promotions. The dependents of the unpromoted role
 * are left out. They would draw the promotion to the node that they need unpromoted, move away, and draw it there.
 */
export const attractingDependentsOf = (resource: Resource): readonly Colocation[] =>
  dependentsOf(resource).filter(({ primaryRole }) => primaryRole !== ROLE.unpromoted);

/** Like {@link dependentsOf}, but includes colocations whose dependent has no influence. */
function allDependentsOf(resource: Resource): readonly Colocation[] {
  const found = new Set<Colocation>();
  collectAsPrimary(resource, resource, found);
  return [...found].sort((left, right) => compareColocations(left, right, (each) => each.dependent));
}

function collectAsPrimary(resource: Resource, original: Resource, found: Set<Colocation>): void {
  if (resource.kind === 'group' && resource !== original && original !== resource.children.at(-1)) return;
  for (const each of resource.colocationsAsPrimary) found.add(each);
  if (resource.parent) collectAsPrimary(resource.parent, original, found);
}

/** A colocation together with the resource at its other end. */
export interface ColocatedNeighbor {
  readonly colocation: Colocation;
  readonly other: Resource;
}

/**
 * Returns the resource whose node scores are added to the colocation primary's. This is normally the dependent. If the
 * dependent is a group member that the whole group must follow, it is the group, because the primary needs a node where
 * all members can run.
 */
export function dependentNeighbor({ placementRules }: Cluster, colocation: Colocation): ColocatedNeighbor {
  const { dependent } = colocation;
  const group = dependent.parent?.kind === 'group' ? dependent.parent : null;
  const takesGroup =
    group !== null && colocation.score >= INFINITY && placementRules.memberColocations(group).includes(colocation);
  return { colocation, other: takesGroup ? group : dependent };
}

/**
 * Returns the colocated resources whose scores are added to the resource's: its primaries if `towardsPrimaries` is set,
 * otherwise its dependents.
 */
export function neighborsOf(
  cluster: Cluster,
  resource: Resource,
  towardsPrimaries: boolean,
): readonly ColocatedNeighbor[] {
  const neighbors = towardsPrimaries
    ? colocationsOf(cluster, resource).map((colocation) => ({ colocation, other: colocation.primary }))
    : attractingDependentsOf(resource)
        .filter((colocation) => hasInfluence(colocation))
        .map((colocation) => dependentNeighbor(cluster, colocation));
  const { passesOnScores } = cluster.placementRules;
  return neighbors.filter(({ colocation }) =>
    passesOnScores(towardsPrimaries ? colocation.dependent : colocation.primary),
  );
}

/**
 * Returns all resources that must run with `resource` because of direct or indirect mandatory colocations. Dependents
 * without influence are included: they do not affect the choice of node, but need capacity there.
 */
export function colocatedResources(cluster: Cluster, resource: Resource): readonly Resource[] {
  const found = new Set([resource]);
  const visit = (each: Resource): void => {
    if (found.has(each)) return;
    found.add(each);
    visitNeighbors(each);
  };
  const visitNeighbors = (each: Resource): void => {
    for (const { score, primary } of colocationsOf(cluster, each)) if (score === INFINITY) visit(primary);
    for (const { score, dependent } of allDependentsOf(each)) {
      if (score === INFINITY && (!isClone(each) || isClone(dependent))) visit(dependent);
    }
    if (each.kind === 'group') for (const member of each.children) visit(member);
  };
  visitNeighbors(resource);
  found.delete(resource);
  return [...found];
}
