/**
 * Makes a placeable of a clone's promoted role, and says where each instance may get it. The role has no stickiness: the
 * agent's scores must be able to move it. Only the resources that follow it hold it back.
 */

import type { Location } from '../compile/locations.ts';
import { stripInstance } from '../model/names.ts';
import { addScores, INFINITY } from '../model/score.ts';
import type { Ban, Preference } from '../plan/comparison.ts';
import { type Placeable, type PlacementNode, type PromotionRating, sumOf, type Unit } from './placeable.ts';
import { type Facts, failureBans, locationBan, locationPreference, namesOf, type SlotMember } from './ratings.ts';
import type { ResourcePlaceable, ResourceUnit } from './resource-placeables.ts';

/** Returns `null` unless the resource is a promotable clone. */
export function promotedRole(facts: Facts, clone: ResourcePlaceable): Placeable | null {
  const settings = clone.units[0]?.members[0]?.slot.instance?.clone;
  if (!settings?.isPromotable) return null;
  const inDoubt = clone.units
    .flatMap(({ members }) => members)
    .find(({ isFixed, observed }) => isFixed && observed.copies.some(({ isRoleInDoubt }) => isRoleInDoubt));
  const ratings = new Map(
    clone.units.map((instance) => [instance, facts.nodes.map((node) => ratingOf(facts, instance, node, inDoubt))]),
  );
  const impaired = new Map(
    clone.units.flatMap(({ members }) => members.flatMap(({ observed }) => [...observed.failedOn.promote])),
  );
  const failed: readonly PlacementNode[] = facts.nodes.filter(({ name }) => impaired.has(name));
  const banned = failed.filter((node) => !clone.units.some((instance) => promotedOn(instance, false).includes(node)));
  const failedOn = new Map(banned.map((node) => [node, impaired.get(node.name) ?? []]));
  const isUntried = (node: PlacementNode): boolean =>
    !failed.includes(node) && [...ratings.values()].some((each) => each[node.index]?.bans.length === 0);
  const isRetried =
    failed.length > 0 &&
    !clone.units.some((each) => isProvenPrimary(facts.model, each)) &&
    !facts.nodes.some(isUntried);
  return {
    id: clone.id,
    units: promotionsOf(clone, Math.min(settings.promoted, clone.units.length)),
    perNode: settings.promotedPerNode,
    parts: [{ id: clone.id, priority: clone.parts[0]?.priority ?? 0 }],
    critical: 1,
    promotes: { clone, ratings, failedOn, retriedOn: isRetried ? failed : [] },
  };
}

/** Returns the nodes on which the instance is promoted, including those where that role is in doubt if `orInDoubt`. */
const promotedOn = ({ members }: ResourceUnit, orInDoubt: boolean): readonly PlacementNode[] => [
  ...new Set(
    members.flatMap(({ activeOn, observed }) =>
      activeOn.filter(({ name }) =>
        observed.copies.some(
          ({ node, role, isRoleInDoubt }) => node === name && role === 'Promoted' && (orInDoubt || !isRoleInDoubt),
        ),
      ),
    ),
  ),
];

/** The observation assumes that a promotion in flight succeeds. */
const isProvenPrimary = ({ inFlight }: Facts['model'], instance: ResourceUnit): boolean =>
  promotedOn(instance, false).length > 0 &&
  !inFlight.some(
    ({ kind, resource }) =>
      kind === 'promote' && instance.members.some(({ slot }) => slot.primitive.id === stripInstance(resource ?? '')),
  );

/** True if the instance is promoted on the node, even if it has failed there, and nothing has tried to demote it. */
const holdsRole = (instance: ResourceUnit, node: PlacementNode): boolean =>
  promotedOn(instance, true).includes(node) &&
  !instance.members.some(({ observed }) => observed.copies.some(({ hasFailedDemotion }) => hasFailedDemotion));

const hasFixedMember = ({ members }: ResourceUnit): boolean => members.some(({ isFixed }) => isFixed);

/** Returns a unit for each promotion that the cluster cannot change, and for as many others as `maximum` leaves. */
function promotionsOf({ id, units }: ResourcePlaceable, maximum: number): readonly Unit[] {
  const isGoingDown = units.some(
    (instance) => promotedOn(instance, true).length > 0 && instance.members.some((member) => member.isGoingDown),
  );
  const promotion = (
    activeOn: readonly PlacementNode[],
    currentNode: PlacementNode | null,
    isFixed: boolean,
  ): Unit => ({
    members: [{ id, activeOn, isJustStopped: false, isGoingDown, isFixed, isBlocked: false, utilization: new Map() }],
    ratings: [],
    currentNode,
  });
  const fixed = units.filter(hasFixedMember).flatMap((instance) => promotedOn(instance, false));
  const managed = units.filter((instance) => !hasFixedMember(instance));
  const confirmed = managed.flatMap((instance) => promotedOn(instance, false));
  const failed = managed.flatMap((instance) => promotedOn(instance, true));
  const activeOn = confirmed.length + fixed.length >= maximum ? confirmed : failed;
  const currentNodes = activeOn.filter(({ isAvailable }) => isAvailable);
  return [
    ...fixed.map((node) => promotion([node], node, true)),
    ...Array.from({ length: maximum - fixed.length }, (_, index) =>
      promotion(activeOn, currentNodes[index] ?? null, false),
    ),
  ];
}

function ratingOf(
  facts: Facts,
  instance: ResourceUnit,
  node: PlacementNode,
  inDoubt: SlotMember | undefined,
): PromotionRating {
  const { members } = instance;
  const isPromoted = promotedOn(instance, false).includes(node);
  const fixed = members.find(({ isFixed }) => isFixed);
  const { top = '', instance: numbered = null } = members[0]?.slot ?? {};
  const rank = isPromoted ? -1 : (numbered?.number ?? 0);
  if (fixed && isPromoted) return { bans: [], preferences: [], total: Number.MAX_SAFE_INTEGER, rank };
  const locations = [...new Set(members.flatMap(({ slot }) => namesOf(slot)))].flatMap(
    (id) => facts.locations.get(id)?.get(node.name) ?? [],
  );
  const ofRole = locations.filter(({ role }) => role === 'Promoted');
  const scores = agentScores(members, node);
  const support = [...scores, ...ofRole.filter(isPreference).map(locationPreference)];
  const total = support.reduce((sum, { score }) => addScores(sum, score), 0);
  const inherited = inheritedPreferences(instance, node, locations);

  const bans: Ban[] = ofRole.filter(({ score }) => score <= -INFINITY).map(locationBan);
  bans.push(...members.flatMap(({ observed }) => failureBans(observed, node, 'Promoted')));
  if (fixed) bans.push({ kind: 'unmanaged', source: fixed.id });
  else if (inDoubt && !isPromoted) bans.push({ kind: 'role-in-doubt', source: inDoubt.id });
  if (members.some(({ slot }) => slot.targetRole === 'Unpromoted')) {
    bans.push({ kind: 'target-role', source: 'Unpromoted' });
  }
  if (isFrozen(facts.model) && !holdsRole(instance, node)) {
    bans.push({ kind: 'quorum-freeze', source: top });
  }
  const negative = members.find(({ slot }) => slot.group !== null && slot.priority < 0);
  if (negative) bans.push({ kind: 'negative-priority', source: negative.slot.primitive.id });
  // Only the agent knows whether an instance has current data, so no constraint makes up for its score before a promotion.
  const ofAgent = isPromoted ? total : sumOf(scores);
  const consent = numbered?.clone.hasPromotionScores ? ofAgent : total;
  // Stickiness can keep an instance on a node that the clone avoids, but does not make that node fit for the promotion.
  const lowest = Math.min(total, ofAgent, sumOf(inherited));
  if (Math.min(consent, total) <= 0 && scores.length < members.length)
    bans.push({ kind: 'no-promotion-score', source: top });
  else if (lowest < 0) bans.push({ kind: 'negative-total', source: String(lowest) });
  return { bans, preferences: [...support, ...inherited], total, rank };
}

/** The majority may have a primary of its own. A ban, unlike a blocked step, also keeps the present primary from being demoted in vain. */
const isFrozen = ({ quorate, options }: Facts['model']): boolean => !quorate && options.noQuorumPolicy === 'freeze';

const isPreference = ({ score }: Location): boolean => score !== 0 && score > -INFINITY;

const agentScores = (members: readonly SlotMember[], node: PlacementNode): readonly Preference[] =>
  members.flatMap(({ slot: { primitive }, observed }) => {
    const score = observed.promotionScores.get(node.name);
    return score === undefined
      ? []
      : { kind: 'promotion', resource: primitive.id, node: node.name, source: primitive.id, score };
  });

/** The instance's preferences also apply to its promotion, except stickiness and the locations of the unpromoted role. */
function inheritedPreferences(
  instance: Unit,
  node: PlacementNode,
  locations: readonly Location[],
): readonly Preference[] {
  const ofReplicas = new Set(
    locations.filter(({ role }) => role === 'Unpromoted').map(({ constraint }) => constraint.id),
  );
  return (instance.ratings[node.index] ?? [])
    .flatMap(({ preferences }) => preferences)
    .filter(({ kind, source }) => kind !== 'stickiness' && !(kind === 'location' && ofReplicas.has(source)));
}
