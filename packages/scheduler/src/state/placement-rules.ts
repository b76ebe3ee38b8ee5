/**
 * Nyx's choices for the scheduling decisions that differ between Pacemaker versions; they follow the newest version.
 * Each rule is documented in `PlacementRules`. `docs/internals/scheduler/version-differences.md` lists the published
 * cases behind them.
 */
import { INFINITY } from '../model/score.ts';
import { type Colocation, isMandatory, type PlacementRules, type Resource, ROLE } from './cluster.ts';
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

  // If the dependent of an anti-colocation avoids node n1, the primary is drawn to n1 only if the dependent has a
  // single allowed node, which the primary should leave free. Even then, the primary stays put if its stickiness is at
  // least as strong as the dependent's negative score for n1.
  attractsToAvoidedNodes: (dependent, score, primary) =>
    primary.stickiness < -score && countAllowedNodes(dependent) === 1,

  roleOfStartedRule: null,

  // An anti-colocation of a clone's promoted role still allows an unpromoted instance on the primary's node. An
  // anti-colocation of the unpromoted role allows no instance there, because every instance starts unpromoted.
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

  expiredStopBlocks: false,
};
