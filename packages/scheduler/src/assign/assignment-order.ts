/**
 * Decides the order in which resources are assigned: by priority. With
 * utilization-based placement, ties go to the resource with the highest score on its current node.
 */
import { justStoppedOn } from '../constraints/criteria.ts';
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
    const own = scoreOn(right, rankingNode(cluster, right)) - scoreOn(left, rankingNode(cluster, left));
    if (own !== 0) return own;
    for (const node of nodes) {
      const difference = scoreOn(right, node) - scoreOn(left, node);
      if (difference !== 0) return difference;
    }
    return 0;
  });
  cluster.resources.splice(0, cluster.resources.length, ...sorted);
}

/**
 * Returns the node whose score ranks the resource. A resource keeps its rank between the stop and the start of a move.
 * Otherwise the stop would change the placement that called for it, and the start would change it back, without end.
 */
function rankingNode(cluster: Cluster, resource: Resource): Node | null {
  const [first] = resource.children;
  return currentNode(resource) ?? (first ? rankingNode(cluster, first) : (justStoppedOn(cluster, resource) ?? null));
}
