/** Finds the undecided placeables whose fate depends on a decision, and how much each has to say in it. */

import { INFINITY } from '../model/score.ts';
import { type Context, promotableOn } from './fit.ts';
import { isJoining, isNeed } from './links.ts';
import { type Link, type Placeable, type PlacementNode, sumOf, type Unit } from './placeable.ts';
import { closure } from './walks.ts';

/**
 * - `dependent`: it needs the placeable that is decided, or belongs to the same service.
 * - `other`: it must be apart from one of those, or needs such a resource.
 * - `no-influence`: a colocation on the way to it has only a score, or no `influence`.
 */
export type Influence = 'dependent' | 'other' | 'no-influence';

export interface Affected {
  readonly placeable: Placeable;
  readonly influence: Influence;
  /** True for an `other` that must only be apart from another one. */
  readonly isIndirect: boolean;
  /** True if it belongs to the service of the placeable that is decided. */
  readonly isOfService: boolean;
  /**
   * True for the placeable that is decided, and for a part of its service that needs no other resource. A dependent's promotion
   * scores would move a healthy prerequisite. Those of a separated service count only if they hold it on its node.
   */
  readonly weighsPromotion: boolean;
  /** True for a part of the service that needs several others, such as the user of two volumes. */
  readonly isBridge: boolean;
}

export const alone = (placeable: Placeable): Affected => ({
  placeable,
  influence: 'dependent',
  isIndirect: false,
  isOfService: true,
  weighsPromotion: true,
  isBridge: false,
});

const dependentsOf = ({ links }: Context, placeable: Placeable, counts: (link: Link) => boolean): Placeable[] =>
  links.toDependents(placeable).flatMap((link) => (counts(link) ? link.dependent : []));

/** A link to a member of a group has no more influence than that member. */
const mayMove = ({ hasInfluence, member, primary }: Link): boolean => hasInfluence && member < primary.critical;

/**
 * True if the link's dependent is a promoted role that lacks nothing on the node but its agent's score. Agents set their scores
 * one by one, so that must not move a healthy prerequisite. The promotions of two volumes still move together.
 */
function awaitsScore(context: Context, link: Link, node: PlacementNode): boolean {
  const { kind, dependent, primary } = link;
  if (!isNeed(link) || !dependent.promotes || primary.promotes || kind === 'instance') return false;
  const bans = promotableOn(context, dependent.promotes, node)[0]?.rating.bans ?? [];
  return bans.length > 0 && bans.every((ban) => ban.kind === 'no-promotion-score' || ban.kind === 'negative-total');
}

/** True if the current transition has stopped the placeable on a node that `to` has now. */
const hasYielded = ({ units }: Placeable, to: Placeable): boolean =>
  units.some((own) => own.members[0]?.isJustStopped && to.units.some((each) => each.currentNode === own.currentNode));

/** True if the placeable is a promoted role, and no node has a higher promotion score than its primary. */
function hasBestPrimary(context: Context, { promotes, units }: Placeable): boolean {
  const primary = units[0]?.currentNode;
  if (!promotes || !primary) return false;
  const scoreOn = (node: PlacementNode): number =>
    sumOf(
      promotableOn(context, promotes, node)[0]?.rating.preferences.filter(({ kind }) => kind === 'promotion') ?? [],
    );
  return context.nodes.every((node) => scoreOn(node) <= scoreOn(primary));
}

/**
 * Returns the placeables that follow the unpromoted role of a clone whose primary the decision may choose. They have no say in it,
 * because promoting a lagging replica for a backup or a read-only address can lose writes.
 */
function followersOfReplicas(
  context: Context,
  decided: Placeable,
  unit: Unit,
  affected: readonly Affected[],
): ReadonlySet<Placeable> {
  const service = context.ranks.get(decided)?.service ?? new Set([decided]);
  // A running instance takes its role along. One that needs a node becomes a replica, and may go where it is needed.
  const chosen = [...service, ...affected.map(({ placeable }) => placeable)].filter(
    ({ promotes }) => promotes && (unit.currentNode || promotes.clone !== decided),
  );
  return closure(
    chosen.flatMap((role) => dependentsOf(context, role, (link) => link.isUnpromoted && !service.has(link.dependent))),
    (placeable) => dependentsOf(context, placeable, (link) => isNeed(link) && !service.has(link.dependent)),
  );
}

/**
 * Returns `decided` and then the affected placeables, in the order of their decisions. With the scope `service`, only those of the
 * same service. A chain of resources that avoid each other is followed for one step, and for a second one to a higher priority.
 */
export function affectedBy(
  context: Context,
  decided: Placeable,
  unit: Unit,
  scope: 'all' | 'service',
): readonly Affected[] {
  const all = affectedWithout(new Set(), context, decided, unit, scope);
  const ofReplicas = followersOfReplicas(context, decided, unit, all);
  return ofReplicas.size === 0 ? all : affectedWithout(ofReplicas, context, decided, unit, scope);
}

function affectedWithout(
  unheard: ReadonlySet<Placeable>,
  context: Context,
  decided: Placeable,
  unit: Unit,
  scope: 'all' | 'service',
): readonly Affected[] {
  const { allocation, links, ranks, disregarded } = context;
  const service = ranks.get(decided)?.service;
  const isOpen = (placeable: Placeable): boolean =>
    allocation.isWaiting(placeable) &&
    !unheard.has(placeable) &&
    !disregarded.get(unit)?.has(placeable) &&
    (scope === 'all' || service?.has(placeable) === true);
  const followers = (placeables: Iterable<Placeable>, counts: (link: Link) => boolean): readonly Placeable[] =>
    [...placeables].flatMap((placeable) => dependentsOf(context, placeable, counts));
  const withNeeds = (placeables: readonly Placeable[], counts: (link: Link) => boolean): ReadonlySet<Placeable> =>
    closure([decided, ...placeables.filter(isOpen)], (placeable) =>
      [
        ...followers([placeable], (link) => isNeed(link) && counts(link)),
        ...links.toPrimaries(placeable).flatMap((link) => (isJoining(link) ? link.primary : [])),
      ].filter(isOpen),
    );

  const hasInfluence = (link: Link): boolean =>
    mayMove(link) && !(unit.currentNode && awaitsScore(context, link, unit.currentNode));
  const dependents = withNeeds([], (link) => hasInfluence(link) && !link.isUnpromoted);
  const avoiding = (placeables: Iterable<Placeable>): readonly Placeable[] =>
    followers(placeables, (link) => hasInfluence(link) && (link.score <= -INFINITY || isNeed(link)));
  const near = withNeeds([...dependents, ...avoiding(dependents)], hasInfluence);
  const priorityOf = (placeable: Placeable): number => ranks.get(placeable)?.servicePriority ?? 0;
  // A resource that is down displaces those that avoid it, as in any failover. One that has yielded must not turn that back.
  const running = [...near].filter(({ units }) => units.some(({ currentNode }) => currentNode));
  const avoiders = running.flatMap((each) => avoiding([each]).filter((other) => !hasYielded(other, each)));
  const outranking = avoiders.filter((each) => !near.has(each) && priorityOf(each) > priorityOf(decided));
  const heard = outranking.length === 0 ? near : withNeeds([...near, ...outranking], hasInfluence);
  // Without influence, a resource outside the service matters only to one that needs a new node.
  const canStay = unit.currentNode !== null;
  const all = withNeeds(
    [...heard, ...(canStay ? [] : followers(heard, () => true))],
    (link) => !canStay || isJoining(link),
  );

  const positionOf = (placeable: Placeable): number =>
    placeable === decided ? -1 : (ranks.get(placeable)?.position ?? 0);
  return [...all]
    .sort((left, right) => positionOf(left) - positionOf(right))
    .map((placeable) => {
      if (placeable === decided) return alone(placeable);
      const isOfService = service?.has(placeable) === true;
      const needs = links.toPrimaries(placeable).filter((link) => isNeed(link) && link.kind !== 'instance');
      const influence = dependents.has(placeable) ? 'dependent' : heard.has(placeable) ? 'other' : 'no-influence';
      return {
        placeable,
        influence,
        isIndirect: heard.has(placeable) && !near.has(placeable),
        isOfService,
        weighsPromotion: isOfService
          ? !needs.some(isJoining)
          : influence === 'other' && hasBestPrimary(context, placeable),
        isBridge: isOfService && new Set(needs.filter(isJoining).map(({ primary }) => primary)).size > 1,
      };
    });
}
