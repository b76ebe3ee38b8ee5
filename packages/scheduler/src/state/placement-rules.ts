/**
 * The decisions about places that versions of Pacemaker take differently, as the newest takes them. What each one decides is told at
 * `PlacementRules`; `docs/internals/scheduler/version-differences.md` names the published cases behind them.
 */
import { INFINITY } from '../model/score.ts';
import { type Colocation, isMandatory, outermost, type PlacementRules, type Resource, ROLE } from './cluster.ts';
import { isPlacedInstance, unplaceResource } from './place.ts';

const isOptional = (colocation: Colocation): boolean => !isMandatory(colocation);

/** How many nodes the resource can be assigned to by its scores. */
function countAllowedNodes(resource: Resource): number {
  let allowed = 0;
  for (const score of resource.scores.values()) if (score.value >= 0) allowed += 1;
  return allowed;
}

export const PLACEMENT_RULES: PlacementRules = {
  // Mandatory colocations act first: an optional one must not draw a resource away from where a mandatory one needs it.
  colocationRounds: (_, { asDependent, asPrimary }) => [
    { asDependent: asDependent.filter(isMandatory), asPrimary: asPrimary.filter(isMandatory) },
    { asDependent: asDependent.filter(isOptional), asPrimary: asPrimary.filter(isOptional) },
  ],

  // The members of a group are together: where the third is to be with a database, or apart from it, the first is, too. The colocations of the
  // first member bind the group anyway.
  memberColocations: (group) =>
    group.children
      .slice(1)
      .flatMap((member) => member.colocationsAsDependent)
      .filter((each) => each.primary.parent !== group),

  passesOnScores: () => true,

  // Each colocation on the path weakens the score in its proportion: over two with a score of 500,000 a quarter arrives.
  strengthOver: (strength, score) => (strength * score) / INFINITY,

  // A dependent that avoids n1 must not lure the primary there, unless the dependent has only one node left, for which the primary
  // makes room. A primary that sticks to its node as much as the dependent avoids n1 stays where it is.
  attractsToAvoidedNodes: (dependent, score, primary) =>
    primary.stickiness < -score && countAllowedNodes(dependent) === 1,

  probeBlocksInstances: true,

  roleOfStartedRule: null,

  // "Never promoted beside web" leaves room for an unpromoted instance there. "Never unpromoted beside web" leaves none: every
  // instance is unpromoted at first.
  placesInAnyRole: ({ score, dependentRole }) => score < 0 && dependentRole !== ROLE.promoted,

  // An instance that must be with the primary is promoted where the primary would like to run.
  promotesByScores: ({ score }) => score >= INFINITY,

  // A colocation for the unpromoted role asks for an unpromoted instance beside the primary, so it counts against a promotion.
  promotionGain: ({ dependentRole, score }) => (dependentRole === ROLE.unpromoted ? -score : score),

  promotionWithoutNode: -INFINITY,

  choosesGroupRole: (group, { dependentRole }) => dependentRole >= ROLE.unpromoted && isPlacedInstance(group),

  reservableInstances: (available) => available,

  giveUpStaying: (_, instance) => unplaceResource(instance),

  // The previous member was added to the group later than `member`, which is active already, managed or not.
  mustStopFirst: (previous, member) => previous.runningOn.length === 0 && member.runningOn.length > 0,

  blockingColocations: (resource) => outermost(resource).colocationsAsPrimary,

  expiredStopBlocks: false,

  needsSomeInstance: true,
};
