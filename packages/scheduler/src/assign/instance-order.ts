/**
 * Decides in which order instances of a clone are assigned: those that run well where they may stay go first.
 */
import { hasInfluence } from '../constraints/colocation.ts';
import { INFINITY } from '../model/score.ts';
import { isAvailable } from '../state/availability.ts';
import {
  type Cluster,
  isRemoteOrGuest,
  type Node,
  type NodeScore,
  type NodeScores,
  type Resource,
} from '../state/cluster.ts';
import { newScore } from '../state/node-scores.ts';
import { activeNodes, currentNode } from '../state/place.ts';
import { withNeighbour } from './colocated-scores.ts';
import { colocationsOf, dependentNeighbour, dependentsOf } from './colocations.ts';

/** The node's score for the clone or bundle of the instance, which also counts the instances on that node. */
export const parentScore = (instance: Resource, node: Node): NodeScore | undefined =>
  (instance.parent ?? instance).scores.get(node);

export const sortInstances = (cluster: Cluster, instances: readonly Resource[]): Resource[] =>
  sortByHalves(instances, instanceOrder(cluster));

/**
 * Sorts each half, then merges the two. Instances can precede each other in a circle: one that is active twice comes after one that is
 * active once, that one after a stopped one if it may not stay, and the stopped one after the one that is active twice. Then the way
 * of sorting decides, and this is Pacemaker's.
 */
export function sortByHalves<T>(items: readonly T[], compare: (left: T, right: T) => number): T[] {
  if (items.length < 2) return [...items];
  const middle = items.length >> 1;
  const others = sortByHalves(items.slice(middle), compare);
  const merged: T[] = [];
  let taken = 0;
  for (const item of sortByHalves(items.slice(0, middle), compare)) {
    for (; taken < others.length && compare(item, others[taken] as T) > 0; taken += 1) merged.push(others[taken] as T);
    merged.push(item);
  }
  return [...merged, ...others.slice(taken)];
}

/** Compares ids by their instance numbers. */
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

/** -1 where the first of two facts is the better one, 1 where the second is, 0 where they do not differ. */
const prefer = (left: boolean, right: boolean): number => (left === right ? 0 : left ? -1 : 1);

/** The comparison of instances for one sort, in which nothing of them changes: each one's score is gathered once. */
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
  const activeLeft = activeNodes(left);
  const activeRight = activeNodes(right);
  if (activeLeft.all > 0 && activeRight.all > 0 && activeLeft.all !== activeRight.all) {
    return activeLeft.all - activeRight.all;
  }
  const nodeLeft = allowedNode(left, activeLeft.chosen);
  const nodeRight = allowedNode(right, activeRight.chosen);
  const allowed = prefer(
    activeLeft.chosen === null || nodeLeft !== null,
    activeRight.chosen === null || nodeRight !== null,
  );
  if (allowed !== 0) return allowed;
  if (left.priority !== right.priority) return right.priority - left.priority;
  if (!nodeLeft || !nodeRight) {
    return prefer(nodeLeft !== null, nodeRight !== null);
  }
  return compareActive(left, nodeLeft, right, nodeRight, scoreOf);
}

/** Whether the node is neither lost nor shut down. A remote node stays where only its connection ends. */
const staysOnline = (node: Node): boolean => node.online && (!node.shutdown || isRemoteOrGuest(node));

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

/** The score of an instance's current node with the scores of all resources that are colocated with the clone. */
function colocatedScore(cluster: Cluster, instance: Resource): number {
  const node = currentNode(instance);
  const clone = instance.parent;
  if (!node || !clone) return -INFINITY;
  const options = { onlyNonNegative: false, undoable: false };
  let scores: NodeScores = new Map([[node, newScore()]]);
  for (const colocation of colocationsOf(cluster, clone)) {
    scores = withNeighbour(cluster, clone, { colocation, other: colocation.primary }, scores, options);
  }
  for (const colocation of dependentsOf(clone)) {
    if (!hasInfluence(colocation, instance)) continue;
    const neighbour = dependentNeighbour(cluster, colocation);
    scores = withNeighbour(cluster, clone, neighbour, scores, { ...options, onlyNonNegative: true });
  }
  return scores.get(node)?.value ?? -INFINITY;
}
