/**
 * Decides the order in which resources are assigned: by priority. With
 * utilization-based placement, ties go to the resource with the highest score on its current node.
 */
import { INFINITY } from '../model/score.ts';
import type { Cluster, Node, NodeScores, Resource } from '../state/cluster.ts';
import { firstScore } from '../state/node-scores.ts';
import { currentNode } from '../state/place.ts';
import { assignResource } from './assign.ts';
import { withPrimaries } from './colocated-scores.ts';
import { sortNodes } from './node-order.ts';
import { usesCapacity } from './utilization.ts';

/** Assigns every resource to a node, or to none if it cannot run. */
export function assignAll(cluster: Cluster): void {
  cluster.resources.sort((left, right) => right.priority - left.priority);
  if (usesCapacity(cluster)) sortByScores(cluster);
  for (const resource of cluster.resources) assignResource(cluster, resource, null, true);
}

/** Sorts resources of equal priority by their scores on their current nodes, then by their scores on the best nodes. */
function sortByScores(cluster: Cluster): void {
  const entries = cluster.nodes.map((node) => [node, firstScore(node)] as const);
  const nodes = sortNodes(cluster, entries, null).map(([node]) => node);
  const scores = new Map<Resource, NodeScores>();
  for (const resource of cluster.resources) scores.set(resource, withPrimaries(cluster, resource));
  const scoreOn = (resource: Resource, node: Node | null): number =>
    (node ? scores.get(resource)?.get(node)?.value : undefined) ?? -INFINITY;
  const sorted = [...cluster.resources].sort((left, right) => {
    if (left.priority !== right.priority) return right.priority - left.priority;
    const own = scoreOn(right, currentNode(right)) - scoreOn(left, currentNode(left));
    if (own !== 0) return own;
    for (const node of nodes) {
      const difference = scoreOn(right, node) - scoreOn(left, node);
      if (difference !== 0) return difference;
    }
    return 0;
  });
  cluster.resources.splice(0, cluster.resources.length, ...sorted);
}
