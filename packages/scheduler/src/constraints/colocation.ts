/**
 * Turns colocation constraints and groups into pairs of dependent and primary.
 * `assign/colocate.ts` applies each pair to the scores.
 */
import type { ColocationConstraint } from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { type Cluster, type Colocation, type Resource, ROLE, type RoleRank, wholeTree } from '../state/cluster.ts';
import { rankOf } from '../state/meta.ts';
import { namedResource } from './named-resource.ts';

const roleOf = (role: string | undefined): RoleRank => {
  const rank = rankOf(role);
  return rank === ROLE.started ? ROLE.unknown : rank;
};

interface Pair {
  readonly id: string;
  readonly score: number;
  readonly dependent: Resource;
  readonly primary: Resource;
  readonly dependentRole?: RoleRank;
  readonly primaryRole?: RoleRank;
  readonly nodeAttribute?: string | undefined;
  readonly influence?: boolean | undefined;
}

/** Adds a colocation between a dependent and a primary. A score of zero is ignored. */
function colocate(pair: Pair): void {
  if (pair.score === 0) return;
  const colocation: Colocation = {
    id: pair.id,
    dependent: pair.dependent,
    primary: pair.primary,
    dependentRole: pair.dependentRole ?? ROLE.unknown,
    primaryRole: pair.primaryRole ?? ROLE.unknown,
    score: pair.score,
    nodeAttribute: pair.nodeAttribute ?? '#uname',
    influence: pair.influence ?? pair.dependent.critical,
  };
  insertSorted(pair.dependent.colocationsAsDependent, colocation, (each) => each.primary);
  insertSorted(pair.primary.colocationsAsPrimary, colocation, (each) => each.dependent);
}

/** Resource kinds ranked by how hard they are to move. A promotable clone ranks above a plain clone. */
const RANK = { primitive: 0, group: 1, clone: 2 } as const;
const rankOfKind = (resource: Resource): number => RANK[resource.kind] + (resource.clone?.promotable ? 1 : 0);

/**
 * Sorts colocations into the order in which they are applied: by the priority and kind of the resource at the `other`
 * end, highest first, then by its ID.
 */
export function compareColocations(left: Colocation, right: Colocation, other: (each: Colocation) => Resource): number {
  const a = other(left);
  const b = other(right);
  if (a.priority !== b.priority) return b.priority - a.priority;
  const rank = rankOfKind(b) - rankOfKind(a);
  if (rank !== 0) return rank;
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

export function insertSorted(list: Colocation[], colocation: Colocation, other: (each: Colocation) => Resource): void {
  const place = list.findIndex((each) => compareColocations(colocation, each, other) < 0);
  if (place < 0) list.push(colocation);
  else list.splice(place, 0, colocation);
}

/**
 * True if the dependent may influence the placement of the primary, or of `resource`, one of the primary's children.
 */
export function hasInfluence(colocation: Colocation, resource: Resource = colocation.primary): boolean {
  return colocation.influence || resource.runningOn.length === 0;
}

export function addColocationConstraints(cluster: Cluster): void {
  for (const constraint of cluster.model.constraints.colocations) addConstraint(cluster, constraint);
}

/** Keeps each member of a group on the node of the member before it. */
export function colocateGroupMembers(cluster: Cluster): void {
  for (const { kind, children } of cluster.resources.flatMap(wholeTree)) {
    if (kind !== 'group') continue;
    children.forEach((dependent, index) => {
      const primary = children[index - 1];
      if (primary) colocate({ id: '#group-members', score: INFINITY, dependent, primary });
    });
  }
}

function addConstraint(cluster: Cluster, constraint: ColocationConstraint): void {
  const dependent = namedResource(cluster, constraint.dependent);
  const primary = namedResource(cluster, constraint.primary);
  if (!dependent || !primary) return;
  colocate({
    id: constraint.id,
    score: constraint.score,
    dependent,
    primary,
    dependentRole: roleOf(constraint.dependentRole),
    primaryRole: roleOf(constraint.primaryRole),
    nodeAttribute: constraint.nodeAttribute,
    influence: constraint.influence,
  });
}
