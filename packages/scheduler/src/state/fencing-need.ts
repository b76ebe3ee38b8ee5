/**
 * Decides whether a node can be fenced, and marks the nodes that must be. `actions/fencing.ts` schedules the fencing.
 */

import type { PlanReason } from '../model/plan-reason.ts';
import { obtainClusterAction } from './action.ts';
import { ACTION } from './action-flags.ts';
import type { Action, Cluster, Node } from './cluster.ts';

/** True if this partition is both able and allowed to fence the node. */
export function canFence(cluster: Cluster, node: Node): boolean {
  const { options } = cluster.model;
  if (!options.fencingEnabled || !cluster.haveFencing) return false;
  return cluster.quorate || options.noQuorumPolicy === 'ignore' || node.online;
}

/** Marks the node as unclean so that it is fenced. */
export function fenceNode(cluster: Cluster, node: Node, reason: PlanReason): void {
  if (node.unclean) return;
  node.unclean = true;
  node.uncleanReason = reason;
  fenceAction(cluster, node, null, true, reason);
}

/**
 * Returns the fencing action for the node, creating it if needed. If `operation` is `null`, uses the configured fencing
 * action.
 */
export function fenceAction(
  cluster: Cluster,
  node: Node,
  operation: 'on' | 'off' | 'reboot' | null,
  optional: boolean,
  reason: PlanReason | null,
): Action {
  const wanted = operation ?? cluster.model.options.fencingAction;
  const key = `stonith-${node.name}-${wanted}`;
  const action = cluster.singletons.get(key) ?? obtainClusterAction(cluster, key, 'stonith', node, optional);
  action.role = wanted;
  if (!optional && canFence(cluster, node)) action.flags &= ~ACTION.optional;
  if (reason !== null) action.reason ??= reason;
  return action;
}
