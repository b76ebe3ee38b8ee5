/**
 * Nyx's choices for the scheduling decisions that differ between Pacemaker versions; they follow the newest version.
 * Each rule is documented in `PlacementRules`. `docs/internals/scheduler/version-differences.md` lists the published
 * cases behind them.
 */
import { INFINITY } from '../model/score.ts';
import { type Colocation, isMandatory, outermost, type PlacementRules, type Resource, ROLE } from './cluster.ts';
import { isPlacedInstance, unplaceResource } from './place.ts';

const isOptional = (colocation: Colocation): boolean => !isMandatory(colocation);

/** Returns the number of nodes on which the resource has a non-negative score. */
function countAllowedNodes(resource: Resource): number {
  let allowed = 0;
  for (const score of resource.scores.values()) if (score.value >= 0) allowed += 1;
  return allowed;
}

export const PLACEMENT_RULES: PlacementRules = {
  // Apply mandatory colocations first, so that an optional one cannot pull a resource away from the node that a
  // mandatory one requires.
  colocationRounds: (_, { asDependent, asPrimary }) => [
    { asDependent: asDependent.filter(isMandatory), asPrimary: asPrimary.filter(isMandatory) },
    { asDependent: asDependent.filter(isOptional), asPrimary: asPrimary.filter(isOptional) },
  ],

  // Group members run together, so a colocation of a later member applies to the first member too. The first member's
  // own colocations already apply to the whole group.
  memberColocations: (group) =>
    group.children
      .slice(1)
      .flatMap((member) => member.colocationsAsDependent)
      .filter((each) => each.primary.parent !== group),

  passesOnScores: () => true,

  // Each colocation on the path scales the score proportionally: after two colocations with a score of 500,000, a
  // quarter remains.
  strengthOver: (strength, score) => (strength * score) / INFINITY,

  // A dependent that avoids n1 attracts its anti-colocated primary to n1 only if the dependent has a single allowed
  // node, which the primary should vacate. The primary stays if its stickiness is at least as strong as that avoidance.
  attractsToAvoidedNodes: (dependent, score, primary) =>
    primary.stickiness < -score && countAllowedNodes(dependent) === 1,

  probeBlocksInstances: true,

  roleOfStartedRule: null,

  // "Never promoted on the node of web" still allows an unpromoted instance there. "Never unpromoted on the node of
  // web" allows no instance, because every instance starts unpromoted.
  placesInAnyRole: ({ score, dependentRole }) => score < 0 && dependentRole !== ROLE.promoted,

  // With a mandatory colocation, promote the instance on the node that the primary prefers.
  promotesByScores: ({ score }) => score >= INFINITY,

  // A colocation of the unpromoted role wants an unpromoted instance on the primary's node, so it counts against
  // promotion there.
  promotionGain: ({ dependentRole, score }) => (dependentRole === ROLE.unpromoted ? -score : score),

  promotionWithoutNode: -INFINITY,

  choosesGroupRole: (group, { dependentRole }) => dependentRole >= ROLE.unpromoted && isPlacedInstance(group),

  reservableInstances: (available) => available,

  giveUpStaying: (_, instance) => unplaceResource(instance),

  // This happens when `previous` was inserted into the group while `member` was already active, whether managed or not.
  mustStopFirst: (previous, member) => previous.runningOn.length === 0 && member.runningOn.length > 0,

  blockingColocations: (resource) => outermost(resource).colocationsAsPrimary,

  expiredStopBlocks: false,

  needsSomeInstance: true,
};
