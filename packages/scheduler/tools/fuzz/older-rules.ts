/**
 * The placement rules of Pacemaker 2.1.5. `docs/internals/scheduler/version-differences.md` compares each rule with
 * newer versions.
 */
import { compareColocations } from '../../src/constraints/colocation.ts';
import { INFINITY } from '../../src/model/score.ts';
import { isAvailable } from '../../src/state/availability.ts';
import {
  type Colocation,
  type ColocationRound,
  type PlacementRules,
  type Resource,
  ROLE,
} from '../../src/state/cluster.ts';
import { placeResource, unplaceResource } from '../../src/state/place.ts';
import { PLACEMENT_RULES } from '../../src/state/placement-rules.ts';

export const OLDER_RULES: PlacementRules = {
  // Colocations are sorted only by the other resource; mandatory ones do not go first.
  colocationRounds: (resource, { asDependent, asPrimary }) => {
    const obeyed = actingAsDependent(resource, asDependent);
    if (isLatestFirst(resource)) obeyed.reverse();
    obeyed.sort((left, right) => compareColocations(left, right, (each) => each.primary));
    return [{ asDependent: obeyed, asPrimary: actingAsPrimary(resource, asPrimary) }];
  },
  // A colocated group member follows its primary without the rest of the group.
  memberColocations: () => [],
  // The scores of a group's dependents count only once the group itself is being assigned.
  passesOnScores: (resource) => resource.kind !== 'group' || !resource.provisional || resource.assigning,
  // A score that passes through several colocations is weighted only by the last one.
  strengthOver: (strength, score) => (strength < 0 ? -score : score) / INFINITY,
  attractsToAvoidedNodes: () => false,
  // No resource has role Started during assignment, so a rule for that role has no effect.
  roleOfStartedRule: ROLE.started,
  // An anti-colocation of the promoted role keeps all instances, promoted or not, off the primary's node.
  placesInAnyRole: ({ score }) => score < 0,
  promotesByScores: () => true,
  // An optional role colocation affects promotion through the primary's scores, not its assigned node. A positive
  // colocation of the unpromoted role does not prevent promotion on the primary's node.
  promotionGain: (colocation) => {
    const { dependentRole, score } = colocation;
    const counts = score < 0 || (score >= INFINITY && dependentRole === ROLE.promoted);
    return counts ? PLACEMENT_RULES.promotionGain(colocation) : 0;
  },
  promotionWithoutNode: 0,
  choosesGroupRole: () => false,
  // An active instance is tried on its current node only once. If another node scores higher, the instance is assigned
  // later.
  reservableInstances: () => 1,
  // A group keeps the node that was tried, but is not counted on it. Members without a node are stopped.
  giveUpStaying: (cluster, instance) => {
    if (instance.kind !== 'group') unplaceResource(instance);
    else
      for (const member of instance.children) if (!member.assignedTo) placeResource(cluster, member, null, true, true);
  },
  mustStopFirst: () => false,
  // The dependents of a group start even if the group cannot start.
  blockingColocations: (resource) => {
    const isOfGroup = resource.kind === 'group' || resource.parent?.kind === 'group';
    return isOfGroup ? [] : PLACEMENT_RULES.blockingColocations(resource);
  },
  probeBlocksInstances: false,
  expiredStopBlocks: true,
  needsSomeInstance: false,
};

/** Returns the clone or bundle that the resource belongs to as an instance, a member of an instance, or a container. */
function collectiveOf(resource: Resource): Resource | null {
  const parent = resource.parent?.kind === 'group' ? resource.parent.parent : resource.parent;
  // The primitive inside a bundle is tied to its container, so it has no choice of node.
  if (parent?.kind === 'clone') return parent.parent ? null : parent;
  return parent?.bundle?.replicas.some((replica) => replica.container === resource) ? parent : null;
}

/**
 * True if the resource's clone or bundle has an instance for every available node. Positive preferences then cannot
 * change which nodes are used.
 */
function isOnEveryNode(resource: Resource): boolean {
  const collective = collectiveOf(resource);
  const wanted = collective?.clone?.max ?? collective?.bundle?.replicas.length;
  if (!collective || wanted === undefined) return false;
  return [...collective.scores.keys()].filter(isAvailable).length <= wanted;
}

function actingAsDependent(resource: Resource, all: ColocationRound['asDependent']): Colocation[] {
  if (all.length === 0 || !isOnEveryNode(resource)) return [...all];
  return all.filter((each) => each.score < 0 || each.score >= INFINITY);
}

function actingAsPrimary(resource: Resource, all: ColocationRound['asPrimary']): readonly Colocation[] {
  if (all.length === 0 || !isOnEveryNode(resource)) return all;
  // A container still avoids nodes that its connection cannot use, and a group member avoids nodes that the next member
  // cannot use.
  return all.filter(
    (each) =>
      each.score < 0 ||
      each.dependent.container === resource ||
      (resource.parent?.kind === 'group' && each.dependent.parent === resource.parent),
  );
}

/**
 * True if, among several colocations with the same resource, the one configured last is applied first. The order is
 * reversed at each level of nesting.
 */
const isLatestFirst = ({ parent }: Resource): boolean => parent === null || !isLatestFirst(parent);
