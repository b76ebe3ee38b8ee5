/**
 * Decides how the node of one resource, the primary, acts on another that is colocated with it: on the scores of the dependent, or
 * on its promotion. How resources without a node act on each other is decided in `colocated-scores.ts`.
 */
import { addScores, INFINITY } from '../model/score.ts';
import { anyAvailable } from '../state/availability.ts';
import { type Cluster, type Colocation, isMandatory, type Node, type Resource, ROLE } from '../state/cluster.ts';
import { metaFlag } from '../state/meta.ts';
import { addToScore, copyScores } from '../state/node-scores.ts';
import { isPlacedInstance, locationOf, nextRoleOf, placeResource } from '../state/place.ts';
import { placeOf } from './colocations.ts';
import { findCompatibleInstance, isBlocked } from './interleave.ts';

/** Lets the node of `primary` (the colocation's, or a part of it) act on `dependent`. */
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
      for (const member of membersThatCount(primary, colocation))
        applyColocation(cluster, dependent, member, colocation);
      return;
    }
    case 'clone':
      applyWithClone(cluster, dependent, primary, colocation);
      return;
    case 'bundle':
      applyWithBundle(cluster, dependent, primary, colocation);
      return;
    default:
  }
  const effect = effectOf(cluster, dependent, primary, colocation);
  if (effect === 'location') applyToScores(dependent, primary, colocation);
  else if (effect === 'role') applyToPromotion(cluster, dependent, primary, colocation);
}

/** What the primary's node decides for the dependent: its node, its role, or nothing yet. */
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
    role !== ROLE.unknown && role !== nextRoleOf(roleHolder(resource));
  // A resource inside a container is on a node of its own: there the colocation acts on its role alone.
  const avoids = cluster.placementRules.placesInAnyRole(colocation) && roleHolder(dependent) === dependent;
  if (!avoids && mismatch(colocation.dependentRole, dependent)) return 'nothing';
  if (mismatch(colocation.primaryRole, primary)) return 'nothing';
  return 'location';
}

/** The resource whose role a colocation means: for a bundle or its container the resource inside. */
const roleHolder = (resource: Resource): Resource => {
  const replica = resource.parent?.bundle?.replicas.find((each) => each.container === resource);
  return resource.bundle?.inner ?? replica?.child ?? resource;
};

/** The members of a group that stand for its node. All are on one node, so one is enough, unless `collocated` is off. */
function membersThatCount(group: Resource, { score }: Colocation): readonly Resource[] {
  // The members are on several nodes: a dependent can be near some of them, but cannot be with all.
  if (!metaFlag(group.meta, 'collocated', true)) return score >= INFINITY ? [] : group.children;
  return score >= INFINITY ? group.children.slice(-1) : group.children.slice(0, 1);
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
  if (colocation.primaryRole !== ROLE.unknown && colocation.primaryRole !== nextRoleOf(roleHolder(primary))) return;
  addToPromotion(cluster, dependent, colocation);
}

function addToPromotion(cluster: Cluster, dependent: Resource, colocation: Colocation): void {
  const gain = cluster.placementRules.promotionGain(colocation);
  dependent.promotionPriority = addScores(dependent.promotionPriority, gain);
}

/** Whether one partner is all that an instance needs to look at. What must never be beside the primary must avoid each of its instances. */
const isPairwise = ({ score }: Colocation): boolean => score > -INFINITY;

function applyWithClone(cluster: Cluster, dependent: Resource, clone: Resource, colocation: Colocation): void {
  if (clone.provisional) return;
  if (clone.clone?.promotable && colocation.primaryRole !== ROLE.unknown) {
    if (dependent.provisional) applyWithPromotable(dependent, clone, colocation);
    else applyPromotableToPromotion(cluster, dependent, clone, colocation);
    return;
  }
  // With interleave=true an instance (or the first member of a cloned group) goes with the primary's instance on the same node.
  if (colocation.dependent.clone?.interleave && isPairwise(colocation)) {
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
    // An unmanaged instance stays on its node whatever its score there is, so that score says nothing about the node.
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
  // "Together" means the same value of the attribute, which need not mean the same node.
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

/** Bans the dependent from all but the given nodes, and adds their scores to its own. */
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

function applyWithBundle(cluster: Cluster, dependent: Resource, bundle: Resource, colocation: Colocation): void {
  if (bundle.provisional) return;
  const replicas = bundle.bundle?.replicas ?? [];
  if ((colocation.dependent.clone || colocation.dependent.bundle) && isPairwise(colocation)) {
    const own = dependent.parent?.parent?.bundle?.replicas.find((replica) => replica.child === dependent);
    const container = findCompatibleInstance(cluster, own?.container ?? dependent, bundle, ROLE.unknown, false);
    if (container) applyColocation(cluster, dependent, container, colocation);
    else if (colocation.score >= INFINITY) placeResource(cluster, dependent, null, true, true);
    return;
  }
  const places = new Map<Node, number>();
  for (const replica of replicas) {
    const { container, child } = replica;
    const place = container.assignedTo;
    if (colocation.score < INFINITY) {
      applyColocation(cluster, dependent, container, colocation);
    } else if (place && !isBlocked(container)) {
      if (colocation.primaryRole >= ROLE.promoted && (!child || child.nextRole < ROLE.promoted)) continue;
      places.set(place, 0);
    }
  }
  if (colocation.score >= INFINITY) keepOnly(dependent, colocation, places);
}
