/**
 * Decides which instances of a promotable clone are promoted.
 *
 * The resource agent sets a promotion score for each node (the node attribute `master-RESOURCE`). Location constraints
 * and colocations for the promoted role add to that score.
 */

import { hasInfluence } from '../constraints/colocation.ts';
import { addScores, INFINITY, parseScore } from '../model/score.ts';
import type { Promotion, ScoreContribution } from '../plan/schedule.ts';
import { isAvailable } from '../state/availability.ts';
import {
  type CloneState,
  type Cluster,
  type Node,
  primitivesOf,
  type Resource,
  ROLE,
  setNextRole,
  wholeTree,
} from '../state/cluster.ts';
import { addToScore, contributionsOf } from '../state/node-scores.ts';
import { currentRoleOf, locationOf, nextRoleOf } from '../state/place.ts';
import { applyColocation } from './colocate.ts';
import { addNeighborScores } from './colocated-scores.ts';
import { colocationsOf, dependentNeighbor, dependentsOf } from './colocations.ts';
import { instanceOrder, mergeSort } from './instance-order.ts';

/**
 * Adds positive promotion scores to the instances' node scores, so that the best nodes for promotion are sure to get an
 * instance.
 */
export function addPromotionScores(clone: Resource): void {
  for (const instance of clone.children) {
    for (const [node, score] of instance.scores) {
      if (!isAvailable(node) || score.value < 0) continue;
      const promotion = promotionScore(clone, instance, node) ?? 0;
      if (promotion > 0) addToScore(score, promotion, 'promotion', `master-${instance.baseId}`);
      if (promotion > instance.priority) instance.priority = promotion;
    }
  }
}

/** Returns the promotion score of an instance on a node, or `null` if none is set. */
function promotionScore(clone: Resource, instance: Resource, node: Node): number | null {
  if (instance.children.length > 0) {
    let sum: number | null = null;
    for (const child of instance.children) {
      const score = promotionScore(clone, child, node);
      if (score !== null) sum = addScores(sum ?? 0, score);
    }
    return sum;
  }
  if (!scoreApplies(clone, instance, node)) return null;
  const names = [instance.historyName ?? instance.id, ...(instance.unique ? [] : [instance.baseId])];
  for (const name of names) {
    const value = node.attributes.get(`master-${name}`);
    if (value !== undefined) return parseScore(value) ?? 0;
  }
  return null;
}

function sameMember(clone: Resource, member: Resource): readonly Resource[] {
  return clone.children.flatMap((instance) => primitivesOf(instance).filter((each) => each.baseId === member.baseId));
}

function scoreApplies(clone: Resource, member: Resource, node: Node): boolean {
  if (!applies(clone, member, node)) return false;
  const score = member.scores.get(node);
  return score !== undefined && score.value >= 0;
}

function applies(clone: Resource, member: Resource, node: Node): boolean {
  if (!clone.unique) {
    const members = sameMember(clone, member);
    const active = members.find((each) => each.runningOn.includes(node));
    if (active === member) return true;
    if (!active && members.some((each) => each.known.has(node))) return true;
  }
  if (member.runningOn.length === 0 && member.known.size === 0) return true;
  return member.known.has(node) || member.runningOn.includes(node);
}

export function setInstanceRoles(cluster: Cluster, clone: Resource): void {
  for (const score of clone.scores.values()) score.count = 0;
  for (const instance of clone.children) setPromotionPriority(cluster, clone, instance);
  sortByPromotion(cluster, clone);
  const state = clone.clone as CloneState;
  let promoted = 0;
  for (const instance of clone.children) {
    const place = promoted < state.promotedMax || !clone.managed ? placeToPromote(clone, instance) : null;
    const frozen =
      currentRoleOf(instance) < ROLE.promoted && !cluster.quorate && cluster.model.options.noQuorumPolicy === 'freeze';
    if (!place || frozen) setUnpromoted(instance);
    else {
      const score = clone.scores.get(place);
      if (score) score.count += 1;
      for (const each of wholeTree(instance)) {
        if (each.nextRole === ROLE.unknown) setNextRole(each, ROLE.promoted);
      }
      promoted += 1;
    }
  }
}

function setUnpromoted(instance: Resource): void {
  const place = locationOf(instance, false);
  const some = place !== null || primitivesOf(instance).some((each) => each.assignedTo !== null);
  setNextRole(instance, some ? ROLE.unpromoted : ROLE.stopped);
  for (const child of instance.children) setUnpromoted(child);
}

function setPromotionPriority(cluster: Cluster, clone: Resource, instance: Resource): void {
  if (currentRoleOf(instance) === ROLE.started) {
    for (const each of wholeTree(instance)) if (each.role === ROLE.started) each.role = ROLE.unpromoted;
  }
  const place = locationOf(instance, false);
  if (!place) {
    instance.promotionPriority = cluster.placementRules.promotionWithoutNode;
    return;
  }
  const parts: ScoreContribution[] = [];
  instance.promotionParts = parts;
  const next = nextRoleOf(instance);
  if (next === ROLE.started || next === ROLE.unknown) {
    const own = promotionScore(clone, instance, place);
    instance.promotionPriority = own ?? -1;
    parts.push({ kind: 'promotion', source: own === null ? '' : `master-${instance.baseId}`, score: own ?? -1 });
  } else if (next !== ROLE.promoted) {
    instance.promotionPriority = -INFINITY;
    parts.push({ kind: 'target-role', source: instance.nextRoleReason ?? 'target-role', score: -INFINITY });
  }
  for (const { id, origin, role, scores } of instance.locations) {
    const score = role === ROLE.promoted ? (scores.get(place) ?? 0) : 0;
    instance.promotionPriority = addScores(instance.promotionPriority, score);
    if (score !== 0) parts.push({ kind: 'location', source: id, score, ...(origin && { reason: origin }) });
  }
  for (const colocation of colocationsOf(cluster, instance)) {
    if (colocation.dependentRole <= ROLE.started) continue;
    const before = instance.promotionPriority;
    applyColocation(cluster, instance, colocation.primary, colocation);
    const score = instance.promotionPriority <= -INFINITY ? -INFINITY : instance.promotionPriority - before;
    if (instance.promotionPriority !== before) parts.push({ kind: 'colocation', source: colocation.id, score });
  }
}

/**
 * Returns the instance's promotion score on its assigned node with the contributions to that score, or `null` if it is
 * unassigned.
 */
export function promotionOf(clone: Resource, instance: Resource): Promotion | null {
  const place = clone.clone?.promotable ? locationOf(instance, false) : null;
  if (!place) return null;
  const trail = instance.promotionPriority < 0 ? null : clone.scores.get(place);
  const shared = (trail ? contributionsOf(trail) : []).filter(
    ({ kind, source }) => kind !== 'promotion' || source !== instance.id,
  );
  return { node: place.name, score: instance.sortScore, contributions: [...instance.promotionParts, ...shared] };
}

function sortByPromotion(cluster: Cluster, clone: Resource): void {
  for (const instance of clone.children) {
    instance.sortScore = instance.promotionPriority;
    // The promotion score becomes the instance's priority, which breaks ties between equally scored nodes. An instance
    // that must stay promoted has no computed promotion score, so it keeps its old priority.
    if (nextRoleOf(instance) !== ROLE.promoted) instance.priority = instance.promotionPriority;
    const place = locationOf(instance, false);
    const score = place && instance.sortScore >= 0 ? clone.scores.get(place) : undefined;
    if (score) addToScore(score, instance.sortScore, 'promotion', instance.id);
  }
  addRoleColocations(cluster, clone);
  for (const instance of clone.children) {
    const place = locationOf(instance, false);
    if (!instance.managed && nextRoleOf(instance) === ROLE.promoted) instance.sortScore = INFINITY;
    else if (place && instance.sortScore >= 0) instance.sortScore = clone.scores.get(place)?.value ?? -INFINITY;
  }
  const compare = instanceOrder(cluster);
  clone.children = mergeSort(
    clone.children,
    (left, right) =>
      right.sortScore - left.sortScore || currentRoleOf(right) - currentRoleOf(left) || compare(left, right),
  );
}

/** Adds the scores of the resources that are colocated with the clone's promoted role. */
function addRoleColocations(cluster: Cluster, clone: Resource): void {
  for (const colocation of colocationsOf(cluster, clone)) {
    if (colocation.dependentRole !== ROLE.promoted || !cluster.placementRules.promotesByScores(colocation)) continue;
    const options = { onlyNonNegative: false, undoable: colocation.score < INFINITY };
    addNeighborScores(cluster, clone, { colocation, other: colocation.primary }, options);
  }
  for (const colocation of dependentsOf(clone)) {
    if (colocation.primaryRole !== ROLE.promoted || !hasInfluence(colocation)) continue;
    const options = { onlyNonNegative: true, undoable: true };
    addNeighborScores(cluster, clone, dependentNeighbor(cluster, colocation), options);
  }
}

function placeToPromote(clone: Resource, instance: Resource): Node | null {
  // A member of a cloned group is not promoted if its priority is negative. The check skips the clone's direct
  // instances, whose priority field has been overwritten with the promotion score.
  if (instance.parent !== clone && instance.priority < 0) return null;
  // A group is promoted only if all its members can be promoted.
  if (instance.children.some((member) => placeToPromote(clone, member) === null)) return null;
  const place = locationOf(instance, false);
  if (!place) return null;
  if (!instance.managed) {
    if (currentRoleOf(instance) !== ROLE.promoted) return null;
  } else if (instance.sortScore < 0 || !isAvailable(place)) return null;
  const score = clone.scores.get(place);
  if (!score) return null;
  const state = clone.clone as CloneState;
  return score.count >= state.promotedNodeMax && instance.managed ? null : place;
}
