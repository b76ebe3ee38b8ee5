/** Restricts which resources may run on a node that is fabric-fenced but still running. */
import type { Cluster, Node, Resource } from '../state/cluster.ts';
import { ban } from '../state/node-scores.ts';

/**
 * True if the resource or any of its children requires unfencing. A group runs on one node, so one such member bans the
 * whole group.
 */
const needsUnfencing = (resource: Resource): boolean =>
  resource.needsUnfencing || resource.children.some(needsUnfencing);

/** Bans the resources that require unfencing from a fabric-fenced node. */
export function applyFabricFencing(cluster: Cluster, node: Node): void {
  const reason = node.model.fabricFencedReason;
  if (reason === undefined) return;
  for (const resource of cluster.resources) if (needsUnfencing(resource)) ban(resource, node, 'fabric-fenced', reason);
}
