/**
 * The placement rules of Pacemaker 2.1.5. `docs/internals/scheduler/version-differences.md` tells of each how the newer program decides.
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
  // In the order of the other resource alone, mandatory or not.
  colocationRounds: (resource, { asDependent, asPrimary }) => {
    const obeyed = actingAsDependent(resource, asDependent);
    if (isLatestFirst(resource)) obeyed.reverse();
    obeyed.sort((left, right) => compareColocations(left, right, (each) => each.primary));
    return [{ asDependent: obeyed, asPrimary: actingAsPrimary(resource, asPrimary) }];
  },
  // A member of a group goes alone to the resource that it must be with.
  memberColocations: () => [],
  // A resource that is colocated with a group counts for the group's members only once the group gets its node.
  passesOnScores: (resource) => resource.kind !== 'group' || !resource.provisional || resource.assigning,
  // A score that comes over several colocations counts at the strength of the last one.
  strengthOver: (strength, score) => (strength < 0 ? -score : score) / INFINITY,
  attractsToAvoidedNodes: () => false,
  // No resource has that very role while it gets its node, so that the rule places nothing.
  roleOfStartedRule: ROLE.started,
  // "Never promoted beside web" keeps every instance off web's node.
  placesInAnyRole: ({ score }) => score < 0,
  promotesByScores: () => true,
  // An optional colocation by role promotes by the scores of the primary, and not by its node. One that asks for an unpromoted instance
  // beside the primary keeps none from being promoted there.
  promotionGain: (colocation) => {
    const { dependentRole, score } = colocation;
    const counts = score < 0 || (score >= INFINITY && dependentRole === ROLE.promoted);
    return counts ? PLACEMENT_RULES.promotionGain(colocation) : 0;
  },
  promotionWithoutNode: 0,
  choosesGroupRole: () => false,
  // An active instance is tried on its node once; where another node is better for it, it is left for later.
  reservableInstances: () => 1,
  // A group keeps the node that was tried, although it is not counted there; members that found no node are to stop.
  giveUpStaying: (cluster, instance) => {
    if (instance.kind !== 'group') unplaceResource(instance);
    else
      for (const member of instance.children) if (!member.assignedTo) placeResource(cluster, member, null, true, true);
  },
  mustStopFirst: () => false,
  // The dependents of a group start although the group cannot.
  blockingColocations: (resource) => {
    const isOfGroup = resource.kind === 'group' || resource.parent?.kind === 'group';
    return isOfGroup ? [] : PLACEMENT_RULES.blockingColocations(resource);
  },
  probeBlocksInstances: false,
  expiredStopBlocks: true,
  needsSomeInstance: false,
};

/** The clone or bundle of which the resource is (or is in) an instance or a container. */
function collectiveOf(resource: Resource): Resource | null {
  const parent = resource.parent?.kind === 'group' ? resource.parent.parent : resource.parent;
  // A resource inside a bundle has no choice of nodes.
  if (parent?.kind === 'clone') return parent.parent ? null : parent;
  return parent?.bundle?.replicas.some((replica) => replica.container === resource) ? parent : null;
}

/** Whether there are so many instances that every node gets one: then no instance need go where others would like it. */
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
  // A container still avoids where its own connection cannot be, and a member of a group where the next one cannot.
  return all.filter(
    (each) =>
      each.score < 0 ||
      each.dependent.container === resource ||
      (resource.parent?.kind === 'group' && each.dependent.parent === resource.parent),
  );
}

/**
 * Whether the colocation that was configured last goes first, of several with one resource. A collective resource hands its own down to
 * its parts in the opposite order.
 */
const isLatestFirst = ({ parent }: Resource): boolean => parent === null || !isLatestFirst(parent);
