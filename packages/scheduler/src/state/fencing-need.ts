/** Decides whether a node can be fenced, and marks the nodes that must be. */

import type { PlanReason } from '../model/plan-reason.ts';
import type { Cluster, Node, Resource } from './cluster.ts';

/** True if this partition is both able and allowed to fence the node. */
export function canFence(cluster: Cluster, node: Node): boolean {
  const { options } = cluster.model;
  if (!options.fencingEnabled || !cluster.haveFencing) return false;
  return cluster.quorate || options.noQuorumPolicy === 'ignore' || node.online;
}

/** Marks the node as unclean so that it is fenced. */
export function fenceNode(node: Node, reason: PlanReason): void {
  if (node.unclean) return;
  node.unclean = true;
  node.uncleanReason = reason;
}

/** Requires the fencing of a node on which the resource needs a stop that the node cannot run. */
export function fenceIfUnreachable(resource: Resource, node: Node): void {
  if (resource.managed && !node.online) fenceNode(node, { code: 'cannot-stop' });
}
