/** The order in which the placeables get their nodes: by priority, and each after the placeables that it refers to. */

import { INFINITY } from '../model/score.ts';
import { isJoining, isMandatory, isNeed, Links } from './links.ts';
import type { Link, Placeable, Unit } from './placeable.ts';
import { closure, prerequisitesFirst } from './walks.ts';

export interface DecisionOrder {
  readonly placeables: readonly Placeable[];
  readonly ranks: ReadonlyMap<Placeable, Rank>;
  readonly links: Links;
  /** The placeables that keep no capacity while they wait for their decision. */
  readonly yielding: ReadonlySet<Placeable>;
}

export interface Rank {
  /** The position in `placeables`. */
  readonly position: number;
  /** The highest priority of the placeable and of those that refer to it. It never rises along the order of decisions. */
  readonly priority: number;
  /** The placeables that mandatory colocations tie to one node with this one. They share this object. */
  readonly service: ReadonlySet<Placeable>;
  /** The highest priority that a part of the service has by itself. */
  readonly servicePriority: number;
  /** The placeable's units, in the order in which they are decided. */
  readonly units: readonly Unit[];
}

const ownPriority = ({ parts }: Placeable): number =>
  parts.reduce((highest, { priority }) => Math.max(highest, priority), -INFINITY);

const canStay = ({ units }: Placeable): boolean => units.some(({ currentNode }) => currentNode !== null);

/** If a node is overloaded, the resources that are decided last have to leave it. */
function stickinessOf({ units: [unit] }: Placeable): number {
  const rating = unit?.currentNode ? unit.ratings[unit.currentNode.index]?.[0] : undefined;
  return rating?.preferences.find(({ kind }) => kind === 'stickiness')?.score ?? 0;
}

/** `placeables` are in configuration order, which decides last. */
export function decisionOrderOf(
  placeables: readonly Placeable[],
  written: readonly Link[],
  yields: readonly Link[],
): DecisionOrder {
  const links = new Links([...written, ...yields]);
  const byUrgency = placeables
    .map((each) => ({ each, priority: ownPriority(each), stays: Number(canStay(each)), sticks: stickinessOf(each) }))
    .sort((left, right) => right.priority - left.priority || right.stays - left.stays || right.sticks - left.sticks)
    .map(({ each }) => each);
  const services = servicesOf(byUrgency, links);
  const serviceOf = (placeable: Placeable): ReadonlySet<Placeable> => services.get(placeable) ?? new Set([placeable]);
  const first = afterPrimaries(byUrgency, serviceOf, links);
  const claims = claimsOf(first, links);
  const claimOf = (placeable: Placeable): number => claims.get(placeable) ?? ownPriority(placeable);
  const sorted =
    claims.size === 0
      ? first
      : afterPrimaries(
          byUrgency.toSorted((left, right) => claimOf(right) - claimOf(left)),
          serviceOf,
          links,
        );
  const servicePriorities = new Map(
    [...Map.groupBy(byUrgency, serviceOf)].map(([service, [highest]]) => [service, highest ? ownPriority(highest) : 0]),
  );
  const priorities = inheritedPriorities(sorted, links);
  const priorityOf = (placeable: Placeable): number => priorities.get(placeable) ?? 0;
  const order = sorted.toSorted((left, right) => priorityOf(right) - priorityOf(left));
  const ranks = new Map(
    order.map((placeable, position) => [
      placeable,
      {
        position,
        priority: priorityOf(placeable),
        service: serviceOf(placeable),
        servicePriority: servicePriorities.get(serviceOf(placeable)) ?? 0,
        units: unitsInOrder(placeable),
      },
    ]),
  );
  const yielding = new Set(yields.map(({ dependent }) => dependent));
  return { placeables: order, ranks, yielding, links: new Links(written.flatMap((link) => pointingBack(link, ranks))) };
}

function servicesOf(placeables: readonly Placeable[], links: Links): ReadonlyMap<Placeable, ReadonlySet<Placeable>> {
  const services = new Map<Placeable, ReadonlySet<Placeable>>();
  for (const placeable of placeables) {
    if (services.has(placeable)) continue;
    const service = closure([placeable], (each) => links.partners(each));
    for (const part of service) services.set(part, service);
  }
  return services;
}

const primaryOf = ({ primary }: Link): Placeable => primary;

/**
 * A service comes after everything that any of its parts refers to, so that its first decision knows where the rest can run.
 * Each further sort changes the order only within cycles: there, stronger links prevail over weaker ones.
 */
function afterPrimaries(
  placeables: readonly Placeable[],
  serviceOf: (placeable: Placeable) => ReadonlySet<Placeable>,
  links: Links,
): readonly Placeable[] {
  if (links.isEmpty) return placeables;
  const partsOf = Map.groupBy(placeables, serviceOf);
  const services = prerequisitesFirst([...partsOf.keys()], (service) =>
    [...service].flatMap((part) => links.toPrimaries(part).map(({ primary }) => serviceOf(primary))),
  );
  return [() => true, isMandatory, isNeed, ({ kind }: Link) => kind === 'instance'].reduce<readonly Placeable[]>(
    (order, counts: (link: Link) => boolean) =>
      prerequisitesFirst(order, (placeable) => links.toPrimaries(placeable).filter(counts).map(primaryOf)),
    services.flatMap((service) => partsOf.get(service) ?? []),
  );
}

function inheritedPriorities(sorted: readonly Placeable[], links: Links): ReadonlyMap<Placeable, number> {
  const priorities = new Map<Placeable, number>();
  for (const placeable of sorted.toReversed()) {
    const inherit = (highest: number, { dependent }: Link) => Math.max(highest, priorities.get(dependent) ?? highest);
    priorities.set(placeable, links.toDependents(placeable).reduce(inherit, ownPriority(placeable)));
  }
  return priorities;
}

/**
 * A resource pulls its primaries ahead of itself, in the order of its constraints. To let their own priorities decide instead, it
 * takes its turn with the lowest of them. Returns that priority for each resource that has primaries of a lower one.
 */
function claimsOf(sorted: readonly Placeable[], links: Links): ReadonlyMap<Placeable, number> {
  const claims = new Map<Placeable, number>();
  if (links.isEmpty) return claims;
  const inherited = inheritedPriorities(sorted, links);
  const lowest = new Map<Placeable, number>();
  for (const placeable of sorted) {
    const own = ownPriority(placeable);
    const claim = links
      .toPrimaries(placeable)
      .reduce((low, { primary }) => Math.min(low, lowest.get(primary) ?? low), own);
    lowest.set(placeable, claim);
    if (claim < own && inherited.get(placeable) === own) claims.set(placeable, claim);
  }
  return claims;
}

/**
 * Handles a link whose primary is decided later, which happens only in a cycle. Of two resources that must be apart, the first
 * then acts as the primary. Two that must share a node need each other, so the later one has to follow the first. A mere score is
 * dropped, or one resource could chase another forever.
 */
function pointingBack(link: Link, ranks: DecisionOrder['ranks']): Link | readonly Link[] {
  const { dependent, primary, isUnpromoted } = link;
  const isAhead = (ranks.get(primary)?.position ?? 0) > (ranks.get(dependent)?.position ?? 0);
  if (!isAhead) return link;
  if (!isMandatory(link)) return [];
  const reversed = { ...link, dependent: primary, primary: dependent, member: 0 };
  if (isJoining(link)) return [link, reversed];
  return isNeed(link) || isUnpromoted ? link : reversed;
}

/**
 * Instances that must move come first, then stopped ones, each with the fewest choices first. Those that can stay come last, so
 * that they move only for a node that is left over, and the one with the lowest score does. One that the current transition
 * has stopped comes before them, so that a later plan completes its move instead of moving another.
 */
function unitsInOrder({ units }: Placeable): readonly Unit[] {
  if (units.length === 1) return units;
  const keyed = units.map((unit) => {
    const { members, ratings, currentNode } = unit;
    const ownScores = currentNode ? (ratings[currentNode.index] ?? []).flatMap(({ preferences }) => preferences) : [];
    const staying = members.some(({ isJustStopped }) => isJustStopped) ? 3 : 4;
    return {
      unit,
      stage: members[0]?.isFixed ? 0 : currentNode ? staying : members[0]?.activeOn.length ? 1 : 2,
      measure: currentNode
        ? ownScores.reduce((sum, { score }) => sum + score, 0)
        : ratings.filter(([first]) => first?.bans.length === 0).length,
    };
  });
  return keyed.sort((left, right) => left.stage - right.stage || left.measure - right.measure).map(({ unit }) => unit);
}
