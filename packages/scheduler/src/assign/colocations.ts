/**
 * Decides which colocations concern a resource: its own, and those of the group, clone or bundle around it that bind it, too.
 */
import { compareColocations, hasInfluence } from '../constraints/colocation.ts';
import { attributeOf } from '../constraints/location.ts';
import { INFINITY } from '../model/score.ts';
import { hostOfBundleNode } from '../state/build-bundle.ts';
import { type Cluster, type Colocation, isClone, type Node, type Resource, topOf } from '../state/cluster.ts';

/**
 * The value by which the colocation tells whether two nodes are one place: the node's name, or its value of the colocation's
 * attribute (of two nodes with `rack=1`, "together" is either). For the resources inside a bundle the host counts: no other
 * resource is on the node that their container makes.
 */
export function placeOf(colocation: Colocation, node: Node): string | null {
  const place = colocation.dependent.kind === 'bundle' ? hostOfBundleNode(node) : node;
  return colocation.nodeAttribute === '#uname' ? place.name : attributeOf(place, colocation.nodeAttribute);
}

/** Colocations in which the resource, or the resource around it, is the dependent; in the order of their weight. */
export function colocationsOf(cluster: Cluster, resource: Resource): readonly Colocation[] {
  const found = new Set<Colocation>();
  collectAsDependent(cluster, resource, resource, found);
  return [...found].sort((left, right) => compareColocations(left, right, (each) => each.primary));
}

function collectAsDependent(cluster: Cluster, resource: Resource, original: Resource, found: Set<Colocation>): void {
  if (resource.kind === 'group' && resource !== original && original !== resource.children[0]) {
    // A later member is where the first one is, and need not look at the group's colocations itself. But where an unmanaged member
    // before it keeps its node, whatever the group must be with, the later member may still go to the right one.
    if (hasUnmanagedBefore(resource, original)) {
      for (let outer: Resource | null = resource; outer; outer = outer.parent) {
        for (const each of outer.colocationsAsDependent) if (each.score >= INFINITY) found.add(each);
      }
    }
    return;
  }
  if (resource.kind === 'bundle' && !concernsBundle(resource, original)) return;
  for (const each of resource.colocationsAsDependent) found.add(each);
  if (resource.kind === 'group') for (const each of cluster.placementRules.memberColocations(resource)) found.add(each);
  if (resource.parent) collectAsDependent(cluster, resource.parent, original, found);
}

/** Whether a member before `member` is unmanaged, and so stays where it is. */
function hasUnmanagedBefore(group: Resource, member: Resource): boolean {
  return group.children.slice(0, group.children.indexOf(member)).some((each) => !each.managed);
}

/** Colocations in which the resource, or the resource around it, is the primary, and may be moved for the dependent. */
export const dependentsOf = (resource: Resource): readonly Colocation[] =>
  allDependentsOf(resource).filter((each) => hasInfluence(each, resource));

/** As {@link dependentsOf}, with the colocations whose dependent has no influence on the resource. */
function allDependentsOf(resource: Resource): readonly Colocation[] {
  const found = new Set<Colocation>();
  collectAsPrimary(resource, resource, found);
  return [...found].sort((left, right) => compareColocations(left, right, (each) => each.dependent));
}

function collectAsPrimary(resource: Resource, original: Resource, found: Set<Colocation>): void {
  if (resource.kind === 'group' && resource !== original && original !== resource.children.at(-1)) return;
  if (resource.kind === 'bundle' && !concernsBundle(resource, original)) return;
  for (const each of resource.colocationsAsPrimary) found.add(each);
  if (resource.parent) collectAsPrimary(resource.parent, original, found);
}

/** A bundle's own colocations act on its containers, and on the instances inside once roles are chosen. */
function concernsBundle(bundle: Resource, original: Resource): boolean {
  const inner = bundle.bundle?.inner;
  if (bundle === original || bundle.bundle?.replicas.some((replica) => replica.container === original)) return true;
  if (!inner?.clone?.promotable) return false;
  if (original === inner) return inner.clone.promotionOrdered;
  return topOf(original) === inner && !original.provisional;
}

/** A colocation of a resource with the resource at its other end. */
export interface Neighbour {
  readonly colocation: Colocation;
  readonly other: Resource;
}

/**
 * The colocation's dependent, whose scores count for the primary; the whole group where a member takes its group along, because
 * the primary has to be where all members may be.
 */
export function dependentNeighbour({ placementRules }: Cluster, colocation: Colocation): Neighbour {
  const { dependent } = colocation;
  const group = dependent.parent?.kind === 'group' ? dependent.parent : null;
  const takesGroup =
    group !== null && colocation.score >= INFINITY && placementRules.memberColocations(group).includes(colocation);
  return { colocation, other: takesGroup ? group : dependent };
}

/** The resources whose scores count for the resource: its primaries (`towardsPrimaries`), or its dependents. */
export function neighboursOf(cluster: Cluster, resource: Resource, towardsPrimaries: boolean): readonly Neighbour[] {
  const neighbours = towardsPrimaries
    ? colocationsOf(cluster, resource).map((colocation) => ({ colocation, other: colocation.primary }))
    : dependentsOf(resource)
        .filter((colocation) => hasInfluence(colocation))
        .map((colocation) => dependentNeighbour(cluster, colocation));
  const { passesOnScores } = cluster.placementRules;
  return neighbours.filter(({ colocation }) =>
    passesOnScores(towardsPrimaries ? colocation.dependent : colocation.primary),
  );
}

/**
 * All resources that must be on the node of `resource` by colocations with an infinite score, directly or through others. A dependent
 * without influence is among them: it does not choose the node, but needs capacity there.
 */
export function colocatedResources(cluster: Cluster, resource: Resource): readonly Resource[] {
  const found = new Set([resource]);
  const visit = (each: Resource): void => {
    if (found.has(each)) return;
    found.add(each);
    visitNeighbours(each);
  };
  const visitNeighbours = (each: Resource): void => {
    for (const { score, primary } of colocationsOf(cluster, each)) if (score === INFINITY) visit(primary);
    for (const { score, dependent } of allDependentsOf(each)) {
      if (score === INFINITY && (!isClone(each) || isClone(dependent))) visit(dependent);
    }
    if (each.kind === 'group') for (const member of each.children) visit(member);
  };
  visitNeighbours(resource);
  found.delete(resource);
  return [...found];
}
