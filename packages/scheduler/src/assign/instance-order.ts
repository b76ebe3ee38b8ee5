/**
 * Decides the order in which clone instances are assigned. Healthy instances that can stay on their current node go
 * first.
 */
import { hasInfluence } from '../constraints/colocation.ts';
import { INFINITY } from '../model/score.ts';
import { isAvailable } from '../state/availability.ts';
import type { Cluster, Node, NodeScore, NodeScores, Resource } from '../state/cluster.ts';
import { newScore } from '../state/node-scores.ts';
import { currentNode } from '../state/place.ts';
import { withNeighborScores } from './colocated-scores.ts';
import { colocationsOf, dependentNeighbor, dependentsOf } from './colocations.ts';

/**
 * Returns the node's score entry for the instance's clone. That entry also counts the instances on the node.
 */
export const parentScore = (instance: Resource, node: Node): NodeScore | undefined =>
  (instance.parent ?? instance).scores.get(node);

export const sortInstances = (cluster: Cluster, instances: readonly Resource[]): Resource[] =>
  mergeSort(instances, instanceOrder(cluster));

/**
 * A top-down merge sort. The comparison of instances is not transitive: a multiple-active instance sorts after one that
 * is active on a single node, which sorts after a stopped one if it must leave its node, which sorts after the
 * multiple-active one. The result thus depends on the sort algorithm, and this one gives the same order as Pacemaker.
 */
export function mergeSort<T>(items: readonly T[], compare: (left: T, right: T) => number): T[] {
  if (items.length < 2) return [...items];
  const middle = items.length >> 1;
  const others = mergeSort(items.slice(middle), compare);
  const merged: T[] = [];
  let taken = 0;
  for (const item of mergeSort(items.slice(0, middle), compare)) {
    for (; taken < others.length && compare(item, others[taken] as T) > 0; taken += 1) merged.push(others[taken] as T);
    merged.push(item);
  }
  return [...merged, ...others.slice(taken)];
}

/** Compares resources by instance number, then by ID. */
export function compareNumbers(left: Resource, right: Resource): number {
  const number = (id: string): number => Number(/:(\d+)$/.exec(id)?.[1] ?? /-(\d+)$/.exec(id)?.[1] ?? -1);
  const difference = number(left.id) - number(right.id);
  return difference !== 0 ? difference : left.id < right.id ? -1 : left.id > right.id ? 1 : 0;
}

function allowedNode(instance: Resource, node: Node | null): Node | null {
  if (!node) return null;
  const score = instance.scores.get(node);
  return score && score.value >= 0 ? node : null;
}

const hasFailed = (resource: Resource): boolean => resource.failed || resource.children.some(hasFailed);

/** Returns -1 if only `left` is true, 1 if only `right` is true, and 0 if they are equal. */
const prefer = (left: boolean, right: boolean): number => (left === right ? 0 : left ? -1 : 1);

/** Returns a comparator for clone instances. It caches each instance's score, so use it for one sort only. */
export function instanceOrder(cluster: Cluster): (left: Resource, right: Resource) => number {
  const scores = new Map<Resource, number>();
  const scoreOf = (instance: Resource): number => {
    const known = scores.get(instance);
    if (known !== undefined) return known;
    const score = colocatedScore(cluster, instance);
    scores.set(instance, score);
    return score;
  };
  return (left, right) => compareInstances(left, right, scoreOf);
}

type ScoreOf = (instance: Resource) => number;

function compareInstances(left: Resource, right: Resource, scoreOf: ScoreOf): number {
  const [countLeft, countRight] = [left.runningOn.length, right.runningOn.length];
  if (countLeft > 0 && countRight > 0 && countLeft !== countRight) return countLeft - countRight;
  const nodeLeft = allowedNode(left, currentNode(left));
  const nodeRight = allowedNode(right, currentNode(right));
  const allowed = prefer(countLeft === 0 || nodeLeft !== null, countRight === 0 || nodeRight !== null);
  if (allowed !== 0) return allowed;
  if (left.priority !== right.priority) return right.priority - left.priority;
  if (!nodeLeft || !nodeRight) {
    return prefer(nodeLeft !== null, nodeRight !== null);
  }
  return compareActive(left, nodeLeft, right, nodeRight, scoreOf);
}

const staysOnline = (node: Node): boolean => node.online && !node.shutdown;

function compareActive(left: Resource, nodeLeft: Node, right: Resource, nodeRight: Node, scoreOf: ScoreOf): number {
  const available = prefer(isAvailable(nodeLeft), isAvailable(nodeRight));
  if (available !== 0) return available;
  const staying = prefer(staysOnline(nodeLeft), staysOnline(nodeRight));
  if (staying !== 0) return staying;
  const scoreLeft = parentScore(left, nodeLeft);
  const scoreRight = parentScore(right, nodeRight);
  if (!scoreLeft || !scoreRight) {
    return prefer(scoreLeft !== undefined, scoreRight !== undefined) || compareNumbers(left, right);
  }
  if (scoreLeft.count !== scoreRight.count) return scoreLeft.count - scoreRight.count;
  const failed = prefer(!hasFailed(left), !hasFailed(right));
  if (failed !== 0) return failed;
  return scoreOf(right) - scoreOf(left) || compareNumbers(left, right);
}

/** Returns the sum of the scores that all resources colocated with the clone give to the instance's current node. */
function colocatedScore(cluster: Cluster, instance: Resource): number {
  const node = currentNode(instance);
  const clone = instance.parent;
  if (!node || !clone) return -INFINITY;
  const options = { onlyNonNegative: false, undoable: false };
  let scores: NodeScores = new Map([[node, newScore()]]);
  for (const colocation of colocationsOf(cluster, clone)) {
    scores = withNeighborScores(cluster, clone, { colocation, other: colocation.primary }, scores, options);
  }
  for (const colocation of dependentsOf(clone)) {
    if (!hasInfluence(colocation, instance)) continue;
    const neighbor = dependentNeighbor(cluster, colocation);
    scores = withNeighborScores(cluster, clone, neighbor, scores, { ...options, onlyNonNegative: true });
  }
  return scores.get(node)?.value ?? -INFINITY;
}
