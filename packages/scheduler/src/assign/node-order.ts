/** Ranks the candidate nodes for a resource by score, and breaks ties according to the placement strategy. */
import { INFINITY } from '../model/score.ts';
import { isAvailable } from '../state/availability.ts';
import type { Cluster, Node, NodeScore } from '../state/cluster.ts';
import { compareLetters } from '../state/names.ts';

type Entry = readonly [Node, NodeScore];

const effectiveScore = ([node, score]: Entry): number => (isAvailable(node) ? score.value : -INFINITY);

/**
 * Sorts nodes from most to least preferred. If scores and load are equal, the node where the resource is `active` goes
 * first.
 */
export function sortNodes(cluster: Cluster, entries: Iterable<Entry>, active: Node | null): Entry[] {
  return [...entries].sort((left, right) => compareNodes(cluster, left, right, active));
}

function compareNodes(cluster: Cluster, left: Entry, right: Entry, active: Node | null): number {
  const difference = effectiveScore(right) - effectiveScore(left);
  if (difference !== 0) return difference;
  const strategy = cluster.model.options.placementStrategy;
  if (strategy !== 'minimal') {
    if (strategy === 'balanced') {
      const capacity = compareCapacity(left[0], right[0]);
      if (capacity !== 0) return capacity;
    }
    const load = left[0].assignedCount - right[0].assignedCount;
    if (load !== 0) return load;
  }
  if (strategy !== 'minimal' && active) {
    if (active === left[0]) return -1;
    if (active === right[0]) return 1;
  }
  return compareLetters(left[0].name, right[0].name);
}

/** Returns a negative number if the left node has more free capacity for the majority of utilization attributes. */
export function compareCapacity(left: Node, right: Node): number {
  let result = 0;
  const names = new Set([...left.utilization.keys(), ...right.utilization.keys()]);
  for (const name of names) {
    const difference = (left.utilization.get(name) ?? 0) - (right.utilization.get(name) ?? 0);
    result += difference > 0 ? -1 : difference < 0 ? 1 : 0;
  }
  return result;
}
