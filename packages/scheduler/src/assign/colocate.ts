/**
 * Applies a colocation whose primary is already assigned to the dependent's node scores or promotion priority.
 * `colocated-scores.ts` handles colocations between unassigned resources.
 */
import { addScores, INFINITY } from '../model/score.ts';
import { anyAvailable } from '../state/availability.ts';
import { type Cluster, type Colocation, isMandatory, type Node, type Resource, ROLE } from '../state/cluster.ts';
import { addToScore, copyScores } from '../state/node-scores.ts';
import { isPlacedInstance, locationOf, nextRoleOf, placeResource } from '../state/place.ts';
import { placeOf } from './colocations.ts';
import { findCompatibleInstance, isBlocked } from './interleave.ts';

/** Applies the assignment of `primary` (the colocation's primary or one of its children) to `dependent`. */
export function applyColocation(
  cluster: Cluster,
  dependent: Resource,
  primary: Resource,
  colocation: Colocation,
): void {
  if (dependent.kind === 'group' && !cluster.placementRules.choosesGroupRole(dependent, colocation)) {
    const first = dependent.children[0];
    if (first) applyColocation(cluster, first, primary, colocation);
    return;
  }
  switch (primary.kind) {
    case 'group': {
      if (primary.provisional) return;
      // A mandatory dependent needs the whole group, which runs only if its last member does.
      const member = primary.children.at(colocation.score >= INFINITY ? -1 : 0);
      if (member) applyColocation(cluster, dependent, member, colocation);
      return;
    }
    case 'clone':
      applyWithClone(cluster, dependent, primary, colocation);
      return;
    default:
  }
  const effect = effectOf(cluster, dependent, primary, colocation);
  if (effect === 'location') applyToScores(dependent, primary, colocation);
  else if (effect === 'role') applyToPromotion(cluster, dependent, primary, colocation);
}

/** Returns what the colocation affects at this point: the dependent's location, its role, or nothing. */
function effectOf(
  cluster: Cluster,
  dependent: Resource,
  primary: Resource,
  colocation: Colocation,
): 'nothing' | 'location' | 'role' {
  if (primary.provisional) return 'nothing';
  if (colocation.dependentRole >= ROLE.unpromoted && isPlacedInstance(dependent)) return 'role';
  if (!dependent.provisional) return 'nothing';
  const mismatch = (role: number, resource: Resource): boolean =>
    role !== ROLE.unknown && role !== nextRoleOf(resource);
  const avoids = cluster.placementRules.placesInAnyRole(colocation);
  if (!avoids && mismatch(colocation.dependentRole, dependent)) return 'nothing';
  if (mismatch(colocation.primaryRole, primary)) return 'nothing';
  return 'location';
}

function applyToScores(dependent: Resource, primary: Resource, colocation: Colocation): void {
  const place = primary.assignedTo;
  if (!place && colocation.score < 0) return;
  const work = copyScores(dependent.scores);
  const wanted = place ? placeOf(colocation, place) : null;
  for (const [node, score] of work) {
    if (!place) addToScore(score, -colocation.score, 'colocation', colocation.id);
    else if (placeOf(colocation, node) === wanted) {
      if (colocation.score < INFINITY) addToScore(score, colocation.score, 'colocation', colocation.id);
    } else if (colocation.score >= INFINITY) addToScore(score, -INFINITY, 'colocation', colocation.id);
  }
  if (isMandatory(colocation) || anyAvailable(work)) dependent.scores = work;
}

function applyToPromotion(cluster: Cluster, dependent: Resource, primary: Resource, colocation: Colocation): void {
  const place = locationOf(dependent, false);
  if (!place) return;
  if (!primary.assignedTo || placeOf(colocation, place) !== placeOf(colocation, primary.assignedTo)) {
    if (colocation.score === INFINITY && colocation.dependentRole === ROLE.promoted) {
      dependent.promotionPriority = -INFINITY;
    }
    return;
  }
  if (colocation.primaryRole !== ROLE.unknown && colocation.primaryRole !== nextRoleOf(primary)) return;
  addToPromotion(cluster, dependent, colocation);
}

function addToPromotion(cluster: Cluster, dependent: Resource, colocation: Colocation): void {
  const gain = cluster.placementRules.promotionGain(colocation);
  dependent.promotionPriority = addScores(dependent.promotionPriority, gain);
}

/**
 * True if a dependent instance needs to consider only one instance of the primary. A mandatory anti-colocation must
 * consider all of them. So must an optional one that chooses a node: it would otherwise count only
 * against the best node, which is the current one, and move the instance in every plan.
 */
const isPairwise = (dependent: Resource, { score }: Colocation): boolean =>
  dependent.provisional ? score > 0 : score > -INFINITY;

function applyWithClone(cluster: Cluster, dependent: Resource, clone: Resource, colocation: Colocation): void {
  if (clone.provisional) return;
  if (clone.clone?.promotable && colocation.primaryRole !== ROLE.unknown) {
    if (dependent.provisional) applyWithPromotable(dependent, clone, colocation);
    else applyPromotableToPromotion(cluster, dependent, clone, colocation);
    return;
  }
  // With `interleave=true`, an instance (or the first member of a cloned group) is colocated with the primary's
  // instance on the same node.
  if (colocation.dependent.clone?.interleave && isPairwise(dependent, colocation)) {
    const instance = findCompatibleInstance(cluster, dependent, clone, ROLE.unknown, false);
    if (instance) applyColocation(cluster, dependent, instance, colocation);
    else if (colocation.score >= INFINITY) {
      if (dependent.nextRole !== ROLE.stopped) dependent.lacksPartnerBy = colocation.id;
      placeResource(cluster, dependent, null, true, true);
    }
    return;
  }
  if (colocation.score >= INFINITY) {
    const places: Node[] = [];
    for (const instance of clone.children) {
      const place = locationOf(instance, false);
      if (place && !isBlocked(instance)) places.push(place);
    }
    keepOnly(dependent, colocation, new Map(places.map((place) => [place, 0])));
    // The node scores of an instance that is already assigned do not decide its role.
    const own = isPlacedInstance(dependent) ? locationOf(dependent, false) : null;
    const isApart = own !== null && places.every((place) => placeOf(colocation, place) !== placeOf(colocation, own));
    if (isApart && colocation.dependentRole === ROLE.promoted) dependent.promotionPriority = -INFINITY;
    return;
  }
  for (const instance of clone.children) applyColocation(cluster, dependent, instance, colocation);
}

function applyWithPromotable(dependent: Resource, clone: Resource, colocation: Colocation): void {
  const places = new Map<Node, number>();
  for (const instance of clone.children) {
    const place = locationOf(instance, false);
    if (!place || nextRoleOf(instance) !== colocation.primaryRole) continue;
    if (colocation.score < INFINITY) {
      const wanted = placeOf(colocation, place);
      for (const [node, score] of dependent.scores) {
        if (placeOf(colocation, node) === wanted) addToScore(score, colocation.score, 'colocation', colocation.id);
      }
    }
    // An unmanaged clone instance stays on its node whatever its score there, so treat that score as 0.
    places.set(place, instance.managed ? (instance.scores.get(place)?.value ?? 0) : 0);
  }
  const bothPromoted = colocation.dependentRole === ROLE.promoted && colocation.primaryRole === ROLE.promoted;
  if (colocation.score >= INFINITY && !bothPromoted) keepOnly(dependent, colocation, places);
}

function applyPromotableToPromotion(
  cluster: Cluster,
  dependent: Resource,
  clone: Resource,
  colocation: Colocation,
): void {
  const place = locationOf(dependent, false);
  // Colocated means having the same value of the node attribute, which is not necessarily the same node.
  const isTogether = (instance: Resource): boolean => {
    const other = locationOf(instance, false);
    if (!place || !other || nextRoleOf(instance) !== colocation.primaryRole) return false;
    return placeOf(colocation, other) === placeOf(colocation, place);
  };
  const instance =
    colocation.nodeAttribute === '#uname'
      ? findCompatibleInstance(cluster, dependent, clone, colocation.primaryRole, false)
      : clone.children.find(isTogether);
  if (instance) addToPromotion(cluster, dependent, colocation);
  else if (colocation.score >= INFINITY) dependent.promotionPriority = -INFINITY;
}

/**
 * Bans the colocation's dependent from all nodes except the given ones, and adds the given scores to its scores on
 * those nodes.
 */
function keepOnly(dependent: Resource, colocation: Colocation, places: ReadonlyMap<Node, number>): void {
  const scores = new Map<string | null, number>();
  for (const [place, score] of places) {
    const value = placeOf(colocation, place);
    if (!scores.has(value)) scores.set(value, score);
  }
  for (const [node, score] of dependent.scores) {
    const value = placeOf(colocation, node);
    addToScore(score, scores.get(value) ?? -INFINITY, 'colocation', colocation.id);
  }
}
