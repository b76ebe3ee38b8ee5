/** Collects the bans and preferences that a resource has on each node by itself, whatever runs beside it. */

import type { Location, LocationsByNode } from '../compile/locations.ts';
import type { Slot } from '../compile/slot.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { INFINITY } from '../model/score.ts';
import type { ObservedSlot } from '../observe/observation.ts';
import type { Ban, Preference } from '../plan/comparison.ts';
import type { RatedNode } from './nodes.ts';
import { type Member, NEUTRAL, type PlacementNode, type Rating, sumOf } from './placeable.ts';

export interface Facts {
  readonly model: ClusterModel;
  readonly nodes: readonly RatedNode[];
  readonly locations: ReadonlyMap<string, LocationsByNode>;
  /** The IDs that a constraint with `discovery: exclusive` names. */
  readonly exclusive: ReadonlySet<string>;
}

/** A member of a unit, with the facts that it was made from. */
export interface SlotMember extends Member {
  readonly slot: Slot;
  readonly observed: ObservedSlot;
}

/** Returns the IDs by which a constraint can name the slot, the outermost first. */
export const namesOf = ({ top, group, primitive }: Slot): readonly string[] =>
  top === primitive.id ? [top] : group === null || group === top ? [top, primitive.id] : [top, group, primitive.id];

export const locationBan = ({ constraint: { id, origin } }: Location): Ban => ({
  kind: 'location',
  source: id,
  ...(origin && { reason: origin }),
});

export const locationPreference = ({ constraint: { id, resource, origin }, node, score }: Location): Preference => ({
  kind: 'location',
  resource,
  node,
  source: id,
  ...(origin && { reason: origin }),
  score,
});

export const failureBans = ({ bans }: ObservedSlot, { name }: PlacementNode, role: 'Promoted' | null): readonly Ban[] =>
  bans
    .filter((ban) => ban.role === role && (ban.node ?? name) === name)
    .map(({ cause, reason }) => ({ kind: 'failures', source: cause, reason }));

/** Returns the ratings of the members of one primitive, group or clone instance, by the index of the node. */
export function ratingsOf(facts: Facts, members: readonly SlotMember[]): readonly (readonly Rating[])[] {
  const located = members.map(({ slot }) => namesOf(slot).map((id) => facts.locations.get(id)));
  const neutral = members.map(() => NEUTRAL);
  const blocked = members.findLast(({ isBlocked, activeOn }) => isBlocked && activeOn.length > 0);
  return facts.nodes.map((node) => {
    const ratings = members.map((member, index) => {
      if (member.isFixed) return fixedRating(member, node);
      const locations = locationsOn(located[index] ?? [], node);
      const bans = bansOf(facts, member, node, locations);
      if (blocked && index < members.indexOf(blocked) && isKeptFrom(node, member, blocked))
        bans.push({ kind: 'unmanaged', source: blocked.id });
      const preferences = preferencesOf(facts, member, node, locations, index === 0);
      return bans.length + preferences.length === 0 ? NEUTRAL : { bans, preferences };
    });
    if (ratings.every((rating) => rating === NEUTRAL)) return neutral;
    return ratings.some(isAvoided) ? withNegativeTotals(members, ratings) : ratings;
  });
}

function locationsOn(located: readonly (LocationsByNode | undefined)[], { name }: PlacementNode): readonly Location[] {
  const locations: Location[] = [];
  for (const byNode of located)
    for (const each of byNode?.get(name) ?? []) if (isForRunning(each)) locations.push(each);
  return locations;
}

/** Every instance starts unpromoted, so a location of that role applies to the instance as such. */
const isForRunning = ({ role }: Location): boolean => role !== 'Promoted' && role !== 'Stopped';

const fixedRating = ({ id, activeOn }: Member, node: RatedNode): Rating =>
  activeOn.includes(node) ? NEUTRAL : { bans: [{ kind: 'unmanaged', source: id }], preferences: [] };

/** A member cannot stop under a blocked later one. Another node would be reserved for nothing, and might displace a resource. */
const isKeptFrom = (node: PlacementNode, { activeOn, isJustStopped }: Member, blocked: Member): boolean =>
  !isJustStopped && !activeOn.includes(node) && activeOn.some((each) => blocked.activeOn.includes(each));

function bansOf(
  { model: { options }, exclusive }: Facts,
  { slot, observed }: SlotMember,
  node: RatedNode,
  locations: readonly Location[],
): Ban[] {
  const bans: Ban[] = [];
  if (!node.isAvailable) bans.push({ kind: 'unavailable', source: node.name });
  if (slot.targetRole === 'Stopped') bans.push({ kind: 'target-role', source: slot.targetRole });
  if (observed.bans.length > 0) bans.push(...failureBans(observed, node, null));
  for (const location of locations) if (location.score <= -INFINITY) bans.push(locationBan(location));
  // A move or another generated constraint would admit the resource only while it lasts.
  if (!options.symmetricCluster && locations.every(({ constraint }) => constraint.origin)) {
    bans.push({ kind: 'opt-in', source: slot.primitive.id });
  }
  const limited = exclusive.size === 0 ? undefined : namesOf(slot).find((id) => exclusive.has(id));
  if (limited !== undefined && !locations.some(({ constraint }) => constraint.discovery === 'exclusive')) {
    bans.push({ kind: 'discovery', source: limited });
  }
  if (node.health <= -INFINITY) {
    bans.push({ kind: 'health', source: options.nodeHealthStrategy });
  }
  if (node.fabricFencedReason !== null && slot.requires === 'unfencing') {
    bans.push({ kind: 'fabric-fenced', source: node.fabricFencedReason });
  }
  return bans;
}

/** The scores of a node, a group or a clone count once for each unit, so only its first member has them. */
function preferencesOf(
  { model }: Facts,
  { slot, activeOn }: SlotMember,
  node: RatedNode,
  locations: readonly Location[],
  isFirst: boolean,
): readonly Preference[] {
  const resource = slot.primitive.id;
  const preferences: Preference[] = [];
  for (const location of locations) {
    const { score, constraint } = location;
    const counts = score !== 0 && score > -INFINITY && (isFirst || constraint.resource === resource);
    if (counts) preferences.push(locationPreference(location));
  }
  if (slot.stickiness > 0 && activeOn.includes(node)) {
    preferences.push({ kind: 'stickiness', resource, node: node.name, source: resource, score: slot.stickiness });
  }
  if (isFirst && node.health !== 0 && node.health > -INFINITY) {
    preferences.push({
      kind: 'health',
      resource,
      node: node.name,
      source: model.options.nodeHealthStrategy,
      score: node.health,
    });
  }
  return preferences;
}

const isAvoided = ({ preferences }: Rating): boolean => preferences.some(({ score }) => score < 0);

/**
 * Bans each member whose total is negative. What draws the later members to the node counts for it, because they would
 * stop with it. So does a preference of the whole group.
 */
function withNegativeTotals(members: readonly SlotMember[], ratings: readonly Rating[]): readonly Rating[] {
  const isOfGroup = ({ kind, resource }: Preference): boolean =>
    kind !== 'stickiness' && (kind !== 'location' || resource !== members[0]?.slot.primitive.id);
  const ofGroup = Math.max(0, sumOf(ratings[0]?.preferences.filter(isOfGroup) ?? []));
  const result = [...ratings];
  let ofLater = 0;
  for (const index of [...members.keys()].reverse()) {
    const { bans, preferences } = ratings[index] ?? NEUTRAL;
    const own = sumOf(preferences) + ofLater;
    const total = index === 0 ? own : own + ofGroup;
    if (total < 0) result[index] = { bans: [...bans, { kind: 'negative-total', source: String(total) }], preferences };
    ofLater = Math.max(0, own);
  }
  return result;
}
