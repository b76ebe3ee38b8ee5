/**
 * Assigns resources to nodes. A primitive is assigned by its scores and colocations, and a group member by member.
 * Clone instances are spread over the nodes without moving active ones needlessly.
 *
 * All kinds are in one file because they are mutually recursive: a primitive first assigns its colocation primaries,
 * which can be of any kind.
 */

import { pairingsOf } from '../constraints/dependencies.ts';
import { INFINITY } from '../model/score.ts';
import { anyAvailable, isAvailable } from '../state/availability.ts';
import {
  type CloneState,
  type Cluster,
  type Colocation,
  type Node,
  type NodeScores,
  type Resource,
  ROLE,
  setNextRole,
  topOf,
  wholeTree,
} from '../state/cluster.ts';
import { addToScore, ban, copyScores } from '../state/node-scores.ts';
import { currentNode, locationsOf, placeResource } from '../state/place.ts';
import { markUnmanaged } from '../state/running.ts';
import { applyColocation } from './colocate.ts';
import { addDependentScores } from './colocated-scores.ts';
import { attractingDependentsOf, colocationsOf, dependentsOf } from './colocations.ts';
import { parentScore, sortInstances } from './instance-order.ts';
import { sortNodes } from './node-order.ts';
import { addPromotionScores, setInstanceRoles } from './promotable.ts';
import { banWithoutCapacity } from './utilization.ts';

/**
 * Assigns the resource to a node, after assigning the resources that its placement depends on.
 *
 * `prefer` is chosen if it scores at least as high as the best node. If `stopIfFails` is false, a failed assignment can
 * be undone.
 */
export function assignResource(
  cluster: Cluster,
  resource: Resource,
  prefer: Node | null,
  stopIfFails: boolean,
): Node | null {
  switch (resource.kind) {
    case 'primitive':
      return assignPrimitive(cluster, resource, prefer, stopIfFails);
    case 'group':
      return assignGroup(cluster, resource, prefer, stopIfFails);
    case 'clone':
      assignClone(cluster, resource, stopIfFails);
      return null;
  }
}

// Node assignment for primitives

function assignPrimitive(cluster: Cluster, resource: Resource, prefer: Node | null, stopIfFails: boolean): Node | null {
  const parent = resource.parent;
  if (parent && !parent.assigning) assignResource(cluster, parent, null, stopIfFails);
  if (!resource.provisional) return resource.assignedTo;
  if (resource.assigning) return null;
  resource.assigning = true;
  applyColocations(cluster, resource);
  limitRole(cluster, resource);
  const { options } = cluster.model;
  if (options.fencingEnabled && !cluster.haveFencing) markUnmanaged(resource);
  if (!resource.managed) {
    setNextRole(resource, resource.role);
    placeResource(cluster, resource, currentNode(resource), true, stopIfFails);
  } else {
    chooseNode(cluster, resource, prefer, stopIfFails);
  }
  resource.assigning = false;
  return resource.assignedTo;
}

/** Applies the resource's colocations to its node scores, assigning its primaries first. */
function applyColocations(cluster: Cluster, resource: Resource): void {
  const all = { asDependent: colocationsOf(cluster, resource), asPrimary: dependentsOf(resource) };
  if (all.asDependent.length === 0 && all.asPrimary.length === 0) return;
  for (const { asDependent, asPrimary } of cluster.placementRules.colocationRounds(resource, all)) {
    for (const each of asDependent) applyAsDependent(cluster, resource, each);
    addDependentScores(cluster, resource, asPrimary);
  }
}

/**
 * Assigns the colocation's primary and applies the result to the dependent's scores. An optional colocation is undone
 * if it leaves no allowed node.
 */
function applyAsDependent(cluster: Cluster, resource: Resource, colocation: Colocation): void {
  const undoable = colocation.dependentRole >= ROLE.promoted || (colocation.score < 0 && colocation.score > -INFINITY);
  const saved = undoable ? copyScores(resource.scores) : null;
  if (colocation.primary.provisional) assignResource(cluster, colocation.primary, null, true);
  applyColocation(cluster, resource, colocation.primary, colocation);
  if (saved && !anyAvailable(resource.scores)) resource.scores = saved;
}

function limitRole(cluster: Cluster, resource: Resource): void {
  if (resource.nextRole === ROLE.stopped) {
    for (const score of resource.scores.values()) {
      if (resource.lacksPartnerBy !== null) addToScore(score, -INFINITY, 'colocation', resource.lacksPartnerBy);
      else addToScore(score, -INFINITY, 'target-role', resource.nextRoleReason ?? 'target-role');
    }
  } else if (
    resource.nextRole > resource.role &&
    !cluster.quorate &&
    cluster.model.options.noQuorumPolicy === 'freeze'
  ) {
    setNextRole(resource, resource.role);
  }
}

const isUniqueInstance = (resource: Resource): boolean => resource.parent?.kind === 'clone' && resource.parent.unique;

function chooseNode(cluster: Cluster, resource: Resource, prefer: Node | null, stopIfFails: boolean): void {
  const roomiest = banWithoutCapacity(cluster, resource);
  const preferred = prefer ?? roomiest;
  const running = currentNode(resource);
  const best = sortNodes(cluster, resource.scores, running)[0];
  if (!best) {
    placeResource(cluster, resource, null, false, stopIfFails);
    return;
  }
  const [bestNode, { value: bestScore }] = best;
  const preferredScore = preferred ? resource.scores.get(preferred)?.value : undefined;
  let chosen = bestNode;
  if (preferred && preferredScore !== undefined && preferredScore >= Math.max(0, bestScore) && isAvailable(preferred)) {
    chosen = preferred;
  } else if (!isUniqueInstance(resource) && bestScore > 0 && isAvailable(bestNode) && running && isAvailable(running)) {
    if (resource.scores.get(running)?.value === bestScore) chosen = running;
  }
  placeResource(cluster, resource, chosen, false, stopIfFails);
}

// Node assignment for groups

function assignGroup(cluster: Cluster, group: Resource, prefer: Node | null, stopIfFails: boolean): Node | null {
  if (!group.provisional) return group.assignedTo;
  if (group.assigning) return null;
  const first = group.children[0];
  if (!first) return null;
  group.assigning = true;
  group.role = first.role;
  let place: Node | null = null;
  // An implicit colocation assigns each member to the node of the previous member.
  for (const member of group.children) {
    const memberPlace = assignResource(cluster, member, prefer, stopIfFails);
    place ??= memberPlace;
  }
  setNextRole(group, first.nextRole);
  group.assigning = false;
  group.provisional = false;
  return place;
}

// Node assignment for clones

function assignClone(cluster: Cluster, clone: Resource, stopIfFails: boolean): void {
  if (!clone.provisional || clone.assigning || !clone.clone) return;
  clone.assigning = true;
  if (clone.clone.promotable) addPromotionScores(clone);
  for (const { primary } of colocationsOf(cluster, clone)) assignResource(cluster, primary, null, stopIfFails);
  addDependentScores(cluster, clone, attractingDependentsOf(clone));
  banUnpaired(cluster, clone);
  clone.children = sortInstances(cluster, clone.children);
  assignInstances(cluster, clone, clone.clone);
  if (clone.clone.promotable) setInstanceRoles(cluster, clone);
  clone.provisional = false;
  clone.assigning = false;
}

/**
 * Bans an interleaved clone from the nodes without an instance of its prerequisite. Its instances then go where they can
 * start, and so do the resources that are colocated with them.
 */
function banUnpaired(cluster: Cluster, clone: Resource): void {
  for (const { id, alternatives, isSymmetric } of pairingsOf(cluster, clone)) {
    const [member] = alternatives.flat();
    // A prerequisite that is colocated with this clone is assigned after it.
    if (!member || waitsForAssignment(topOf(member))) continue;
    assignResource(cluster, topOf(member), null, true);
    const exempt = isSymmetric ? [] : locationsOf(clone, true);
    for (const node of clone.scores.keys()) {
      const isPaired = alternatives.some((members) => members.every(({ assignedTo }) => assignedTo === node));
      if (!isPaired && !exempt.includes(node)) ban(clone, node, 'interleave', id);
    }
  }
}

/** True if a top-level resource is being assigned, or is colocated, directly or not, with one that is. */
function waitsForAssignment(resource: Resource): boolean {
  const found = new Set([resource]);
  for (const top of found) {
    for (const each of top.provisional ? wholeTree(top) : []) {
      if (each.assigning) return true;
      for (const { primary } of each.colocationsAsDependent) found.add(topOf(primary));
    }
  }
  return false;
}

/**
 * Assigns the instances of a clone: at most `total` overall and `perNode` on each node.
 * Active instances are first kept on their current nodes where possible, then the rest are assigned.
 */
function assignInstances(cluster: Cluster, clone: Resource, { max: total, nodeMax: perNode }: CloneState): void {
  let available = 0;
  for (const [node, score] of clone.scores) {
    score.count = 0;
    if (isAvailable(node)) available += 1;
  }
  const optimal = available > 0 ? Math.max(1, Math.floor(total / available)) : 1;
  let assigned = 0;
  for (const instance of clone.children) {
    if (assigned >= total) break;
    const current = nodeToKeep(instance, optimal);
    if (current && keepInPlace(cluster, instance, current, perNode, total - assigned)) assigned += 1;
  }
  for (const instance of clone.children) {
    if (!instance.provisional) continue;
    if (assigned >= total) {
      ban(instance, null, 'clone-limit', clone.id);
      assignInstance(cluster, instance, null, perNode);
    } else if (assignInstance(cluster, instance, null, perNode)) assigned += 1;
  }
}

/**
 * Returns the current node of an active instance, or `null` if that node already has its fair share of `optimal`
 * instances.
 */
function nodeToKeep(instance: Resource, optimal: number): Node | null {
  if (instance.runningOn.length === 0 || !instance.provisional || instance.failed) return null;
  const node = currentNode(instance);
  if (!node || !isAvailable(node)) return null;
  const score = parentScore(instance, node);
  return score && score.count >= optimal ? null : node;
}

/**
 * Tries to assign the instance to its current node, and returns true on success. `available` is the number of instances
 * that may still be assigned.
 *
 * If another node scores higher, one of the available instances is reserved for that node and this instance is tried
 * again. The better node thus gets a new instance and the running one stays: instances on n1 and n2 do not move when a
 * better node n3 is added.
 */
function keepInPlace(cluster: Cluster, instance: Resource, current: Node, perNode: number, available: number): boolean {
  const score = instance.scores.get(current);
  const parent = instance.parent;
  if (!score || score.value < 0 || !isAvailable(current) || !parent) return false;
  const { reservableInstances, giveUpStaying } = cluster.placementRules;
  const saved = saveScores(instance);
  const parentScores = parent.scores;
  parent.scores = copyScores(parentScores);
  let kept = false;
  for (let reserved = 0; reserved < reservableInstances(available); reserved += 1) {
    const chosen = assignInstance(cluster, instance, current, perNode);
    if (chosen === current) {
      kept = true;
      break;
    }
    // If no member of this cloned group instance could be assigned, trying the instance on its current node again will
    // not help.
    if (reserved === 0 && instance.kind === 'group' && locationsOf(instance, false).length === 0) break;
    restoreScores(saved);
    giveUpStaying(cluster, instance);
    if (!chosen) break;
  }
  parent.scores = parentScores;
  if (kept) countInstance(instance, current);
  return kept;
}

function saveScores(resource: Resource): ReadonlyMap<Resource, NodeScores> {
  return new Map([resource, ...resource.children].map((each) => [each, copyScores(each.scores)] as const));
}

function restoreScores(saved: ReadonlyMap<Resource, NodeScores>): void {
  for (const [resource, scores] of saved) resource.scores = copyScores(scores);
}

/** Assigns the instance to a node that is below its instance limit, and increments that node's instance count. */
function assignInstance(cluster: Cluster, instance: Resource, prefer: Node | null, perNode: number): Node | null {
  if (instance.assigning) return null;
  banFullNodes(instance, perNode);
  const chosen = assignResource(cluster, instance, prefer, prefer === null);
  if (chosen) countInstance(instance, chosen);
  return chosen;
}

function countInstance(instance: Resource, node: Node): void {
  const score = parentScore(instance, node);
  if (score) score.count += 1;
}

function canTake(instance: Resource, node: Node, perNode: number): boolean {
  if (instance.removed || !isAvailable(node)) return false;
  const score = parentScore(instance, node);
  return score !== undefined && score.value >= 0 && score.count < perNode;
}

function banFullNodes(instance: Resource, perNode: number): void {
  for (const [node, score] of instance.scores) {
    if (canTake(instance, node, perNode)) continue;
    addToScore(score, -INFINITY, 'clone-limit', instance.parent?.id ?? instance.id);
    for (const child of instance.children) {
      const own = child.scores.get(node);
      if (own) addToScore(own, -INFINITY, 'clone-limit', instance.parent?.id ?? instance.id);
    }
  }
}
