/** Judges one unit on one node, given the decisions so far: how many of its members can run there, and their scores. */

import type { PlacementStrategy } from '../model/options.ts';
import type { Ban, Preference } from '../plan/comparison.ts';
import type { Allocation, OnNode } from './allocation.ts';
import type { DecisionOrder } from './decision-order.ts';
import { isMandatory, isNeed } from './links.ts';
import {
  type Link,
  NEUTRAL,
  type Placeable,
  type PlacementNode,
  type Promotable,
  type PromotionRating,
  type Rating,
  sumOf,
  type Unit,
} from './placeable.ts';
import type { Retries } from './retries.ts';

export interface Context extends DecisionOrder {
  readonly nodes: readonly PlacementNode[];
  readonly strategy: PlacementStrategy;
  readonly allocation: Allocation;
  readonly retries: Retries;
  /** The placeables that have no say in the decision of a unit. */
  readonly disregarded: ReadonlyMap<Unit, ReadonlySet<Placeable>>;
}

export interface Fit extends OnNode {
  readonly unit: Unit;
  /** One for each member. */
  readonly ratings: readonly Rating[];
  /** The bans that follow from other decisions. They keep the member at the position `running` off the node. */
  readonly obstacles: readonly Ban[];
  /** The scores of the unit's colocations. */
  readonly attractions: readonly Preference[];
}

/** The unit's own position must be `null`, so that it does not compete with itself. */
export function fitOn(context: Context, placeable: Placeable, unit: Unit, node: PlacementNode): Fit {
  const obstacles = brokenLinks(context, placeable, unit, node);
  const isFixed = unit.members[0]?.isFixed === true;
  const attractions = attractionsOn(context, placeable, node, isFixed);
  const siblings = siblingsOn(context, placeable, unit, node);
  if (!isFixed && siblings >= placeable.perNode) obstacles.push({ kind: 'clone-limit', source: placeable.id });
  const retried = unit.currentNode === node ? undefined : context.retries.get(placeable)?.get(node.name);
  if (retried !== undefined && displacesOn(context, placeable, node))
    obstacles.push({ kind: 'retry', source: retried });
  const ratings = placeable.promotes
    ? [promotionRating(context, placeable.promotes, unit, node, siblings, attractions)]
    : (unit.ratings[node.index] ?? []);
  const banned = ratings.findIndex(({ bans }) => bans.length > 0);
  const allowed = obstacles.length > 0 ? 0 : banned === -1 ? ratings.length : banned;
  const shortage = firstShortage(context, placeable, unit, node, allowed);
  if (shortage) obstacles.push({ kind: 'utilization', source: shortage.capacity });
  return { unit, node, running: shortage?.member ?? allowed, ratings, obstacles, attractions };
}

/** True if a resource that must be separate from the placeable runs on the node. */
const displacesOn = ({ links }: Context, placeable: Placeable, node: PlacementNode): boolean =>
  links
    .toDependents(placeable)
    .some(
      (link) =>
        isMandatory(link) && !isNeed(link) && link.dependent.units.some(({ currentNode }) => currentNode === node),
    );

/** Returns the bans by mandatory links. */
export function brokenLinks(context: Context, placeable: Placeable, { members }: Unit, node: PlacementNode): Ban[] {
  const bans: Ban[] = [];
  for (const link of context.links.toPrimaries(placeable)) {
    if (!isMandatory(link) || (link.isForStartOnly && members[0]?.activeOn.includes(node))) continue;
    // Nothing can take a fixed member away from a resource that it should avoid.
    const isBroken = isNeed(link)
      ? !isBeside(context, link, node)
      : !members[0]?.isFixed && isBeside(context, link, node);
    if (isBroken) bans.push({ kind: link.kind, source: link.source });
  }
  return bans;
}

/** A separation cannot ban a fixed unit, so it counts as a score, which sends the primary elsewhere if it can go. */
function attractionsOn(
  context: Context,
  placeable: Placeable,
  node: PlacementNode,
  isFixed: boolean,
): readonly Preference[] {
  const attractions: Preference[] = [];
  for (const link of context.links.toPrimaries(placeable)) {
    if ((isFixed ? isNeed(link) : isMandatory(link)) || !isBeside(context, link, node)) continue;
    attractions.push({
      kind: 'colocation',
      resource: placeable.id,
      node: node.name,
      source: link.source,
      score: link.score,
    });
  }
  return attractions;
}

/** True if the link's primary is at the location of the node. */
function isBeside(context: Context, link: Link, node: PlacementNode): boolean {
  const { attribute } = link;
  if (attribute === null) return isOn(context, link, node);
  const value = node.attributes.get(attribute);
  return context.nodes.some((other) => other.attributes.get(attribute) === value && isOn(context, link, other));
}

function isOn({ allocation }: Context, link: Link, node: PlacementNode): boolean {
  const { primary, member } = link;
  // The primary of a need is undecided in a cycle, and sometimes in a forecast. It is then assumed to come if it may.
  if (isNeed(link) && allocation.isWaiting(primary)) return primary.units.some((unit) => mayRun(unit, member, node));
  const units = allocation.unitsOn(primary, node);
  if (link.isUnpromoted && primary.promotes) {
    return (
      [...allocation.unitsOn(primary.promotes.clone, node)].filter((unit) => counts(allocation, link, unit, node))
        .length > units.size
    );
  }
  for (const unit of units) if (counts(allocation, link, unit, node)) return true;
  return false;
}

const mayRun = ({ ratings }: Unit, member: number, node: PlacementNode): boolean =>
  (ratings[node.index] ?? []).every(({ bans }, index) => index > member || bans.length === 0);

/**
 * A fixed member repels and attracts wherever it is. It serves a dependent only if it could stay there by the rules, and is not
 * blocked. An order holds no blocked resource against its dependents, so neither does interleaving.
 */
function counts(allocation: Allocation, link: Link, unit: Unit, node: PlacementNode): boolean {
  const member = unit.members[link.member];
  if (!member) return false;
  if (member.isFixed && !isNeed(link)) return member.activeOn.includes(node);
  if (link.kind === 'colocation' && isBlockedOn(unit, link.member, node)) return false;
  return runsOn(allocation, unit, link.member, node);
}

/** True if the member is blocked, or would have to start behind a blocked member of its group. */
const isBlockedOn = ({ members }: Unit, member: number, node: PlacementNode): boolean =>
  members.some(
    ({ isBlocked }, index) =>
      isBlocked && (index === member || (index < member && !members[member]?.activeOn.includes(node))),
  );

function runsOn(allocation: Allocation, unit: Unit, member: number, node: PlacementNode): boolean {
  const position = allocation.positionOf(unit);
  if (position === 'waiting') return unit.currentNode === node && mayRun(unit, member, node);
  return position?.node === node && position.running > member;
}

/** Counts the other units of the placeable on the node. Those that still wait there have no precedence over one that is there too. */
function siblingsOn({ allocation }: Context, placeable: Placeable, unit: Unit, node: PlacementNode): number {
  if (placeable.units.length === 1) return 0;
  const isThere = unit.currentNode === node;
  let siblings = 0;
  for (const other of allocation.unitsOn(placeable, node)) {
    const hasPrecedence = !isThere || other.members[0]?.isFixed || allocation.positionOf(other) !== 'waiting';
    if (other !== unit && hasPrecedence) siblings += 1;
  }
  return siblings;
}

/** Returns the instances on the node with the ratings of their promotion, in the order in which they are promoted. */
export function promotableOn(
  { allocation }: Pick<Context, 'allocation'>,
  { clone, ratings }: Promotable,
  node: PlacementNode,
): readonly { readonly instance: Unit; readonly rating: PromotionRating }[] {
  const instances = allocation.isWaiting(clone)
    ? clone.units.slice(0, 1)
    : [...allocation.unitsOn(clone, node)].filter((unit) => runsOn(allocation, unit, unit.members.length - 1, node));
  return instances
    .flatMap((instance) => {
      const rating = ratings.get(instance)?.[node.index];
      return rating ? { instance, rating } : [];
    })
    .sort(
      ({ rating: left }, { rating: right }) =>
        Number(left.bans.length > 0) - Number(right.bans.length > 0) ||
        right.total - left.total ||
        left.rank - right.rank,
    );
}

function promotionRating(
  context: Context,
  promotable: Promotable,
  { members: [member] }: Unit,
  node: PlacementNode,
  taken: number,
  attractions: readonly Preference[],
): Rating {
  const source = promotable.clone.id;
  if (member?.isFixed) return member.activeOn.includes(node) ? NEUTRAL : banned({ kind: 'unmanaged', source });
  const rating = promotableOn(context, promotable, node)[taken]?.rating;
  if (!rating) return banned({ kind: 'instance', source });
  // Unlike a start, a promotion is also forbidden by a colocation that makes its total negative.
  const total = rating.total + sumOf(attractions);
  if (total >= 0 || rating.bans.length > 0) return rating;
  return { ...rating, bans: [{ kind: 'negative-total', source: String(total) }] };
}

const banned = (ban: Ban): Rating => ({ bans: [ban], preferences: [] });

/**
 * Finds the first of the leading `count` members for which the node has no room. A member that is new to the node also leaves room
 * for those of its priority that wait there, and for all of them if it relies on a retry.
 */
export function firstShortage(
  { allocation, ranks, retries }: Context,
  placeable: Placeable,
  { members }: Unit,
  node: PlacementNode,
  count: number,
): { readonly member: number; readonly capacity: string } | null {
  if (members.every(({ utilization }) => utilization.size === 0)) return null;
  const { placed, waiting, waitingByPriority } = allocation.loadOn(node);
  const peers = retries.get(placeable)?.has(node.name)
    ? waiting
    : waitingByPriority.get(ranks.get(placeable)?.priority ?? 0);
  const own = new Map<string, number>();
  for (const [member, { isFixed, activeOn, utilization }] of members.slice(0, count).entries()) {
    if (isFixed) continue;
    for (const [capacity, amount] of utilization) {
      const needed = (own.get(capacity) ?? 0) + amount;
      const used = placed.of(capacity) + (activeOn.includes(node) ? 0 : (peers?.of(capacity) ?? 0));
      if (amount > 0 && used + needed > (node.capacity.get(capacity) ?? 0)) return { member, capacity };
      own.set(capacity, needed);
    }
  }
  return null;
}
