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
  topOf,
} from '../../src/state/cluster.ts';
import { placeResource, unplaceResource } from '../../src/state/place.ts';
import { PLACEMENT_RULES } from '../../src/state/placement-rules.ts';

export const OLDER_RULES: PlacementRules = {
  // Pacemaker 2.1.5 sorts colocations only by the resource at their other end. It does not apply mandatory ones first.
  colocationRounds: (resource, { asDependent, asPrimary }) => {
    const obeyed = actingAsDependent(resource, asDependent);
    if (isLatestFirst(resource)) obeyed.reverse();
    obeyed.sort((left, right) => compareColocations(left, right, (each) => each.primary));
    return [{ asDependent: obeyed, asPrimary: actingAsPrimary(resource, asPrimary) }];
  },
  // In Pacemaker 2.1.5, a colocation of one group member affects only that member's placement, not the whole group's.
  memberColocations: () => [],
  // In Pacemaker 2.1.5, the scores of a group's dependents count only once the group itself is being assigned.
  passesOnScores: (resource) => resource.kind !== 'group' || !resource.provisional || resource.assigning,
  // In Pacemaker 2.1.5, a score that passes through several colocations is weighted only by the last one.
  strengthOver: (strength, score) => (strength < 0 ? -score : score) / INFINITY,
  attractsToAvoidedNodes: () => false,
  // In Pacemaker 2.1.5, no resource has the role Started during assignment, so a location rule for that role has no
  // effect.
  roleOfStartedRule: ROLE.started,
  // In Pacemaker 2.1.5, an anti-colocation of the promoted role keeps all instances, promoted or not, off the primary's
  // node.
  placesInAnyRole: ({ score }) => score < 0,
  promotesByScores: () => true,
  // In Pacemaker 2.1.5, an optional role colocation affects promotion through the primary's scores, not its assigned
  // node. A positive colocation of the unpromoted role does not prevent promotion on the primary's node.
  promotionGain: (colocation) => {
    const { dependentRole, score } = colocation;
    const counts = score < 0 || (score >= INFINITY && dependentRole === ROLE.promoted);
    return counts ? PLACEMENT_RULES.promotionGain(colocation) : 0;
  },
  promotionWithoutNode: 0,
  choosesGroupRole: () => false,
  // Pacemaker 2.1.5 tries only once to keep an active clone instance on its current node. If another node scores
  // higher, the instance is assigned later.
  reservableInstances: () => 1,
  // In Pacemaker 2.1.5, a cloned group instance that fails to stay on its current node is not reset. Its assigned
  // members keep their node, without counting toward that node's instance limit, and its unassigned members are
  // stopped.
  giveUpStaying: (cluster, instance) => {
    if (instance.kind !== 'group') unplaceResource(instance);
    else
      for (const member of instance.children) if (!member.assignedTo) placeResource(cluster, member, null, true, true);
  },
  mustStopFirst: () => false,
  // In Pacemaker 2.1.5, resources colocated with a group start even if the group cannot start.
  blockingColocations: (resource) => {
    const isOfGroup = resource.kind === 'group' || resource.parent?.kind === 'group';
    return isOfGroup ? [] : PLACEMENT_RULES.blockingColocations(resource);
  },
  probeBlocksInstances: false,
  expiredStopBlocks: true,
  needsSomeInstance: false,
};

/**
 * True if the resource's clone has an instance for every available node. Positive preferences then cannot
 * change which nodes are used.
 */
function isOnEveryNode(resource: Resource): boolean {
  const { clone, scores } = topOf(resource);
  return clone !== null && [...scores.keys()].filter(isAvailable).length <= clone.max;
}

function actingAsDependent(resource: Resource, all: ColocationRound['asDependent']): Colocation[] {
  if (all.length === 0 || !isOnEveryNode(resource)) return [...all];
  return all.filter((each) => each.score < 0 || each.score >= INFINITY);
}

function actingAsPrimary(resource: Resource, all: ColocationRound['asPrimary']): readonly Colocation[] {
  if (all.length === 0 || !isOnEveryNode(resource)) return all;
  // Even if its clone runs on every node, a group member avoids nodes that the next member cannot use.
  return all.filter(
    (each) => each.score < 0 || (resource.parent?.kind === 'group' && each.dependent.parent === resource.parent),
  );
}

/**
 * True if Pacemaker 2.1.5 applies this resource's otherwise equal colocations in reverse configuration order. It does
 * so for a top-level resource, and the order flips at each level of nesting.
 */
const isLatestFirst = ({ parent }: Resource): boolean => parent === null || !isLatestFirst(parent);
