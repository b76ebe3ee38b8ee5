/** Decides when a node must be unfenced (the fencing action `on`) and which actions wait for that. */

import { order } from '../constraints/order.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import { orderActions } from '../state/action.ts';
import { ORDER } from '../state/action-flags.ts';
import type { Action, Cluster, Node, Resource } from '../state/cluster.ts';
import { fenceAction } from '../state/fencing-need.ts';

const concerns = (cluster: Cluster, resource: Resource): boolean =>
  (resource.fenceDevice && cluster.haveUnfencing) || resource.needsUnfencing;

/**
 * Orders an action after the unfencing of the node. The unfencing becomes required if the node has never been unfenced.
 */
export function orderAfterUnfencing(
  cluster: Cluster,
  resource: Resource,
  node: Node,
  action: Action,
  flags: number,
): void {
  if (!concerns(cluster, resource)) return;
  const unfence = fenceAction(cluster, node, 'on', true, null);
  orderActions(unfence, action, flags);
  // A stop does not require the node to be unfenced.
  if (action.task !== 'stop' && (node.model.unfencedAt ?? 0) === 0)
    triggerUnfencing(cluster, null, node, { code: 'needs-unfencing', resource: resource.id });
}

/**
 * Requires the unfencing of `node`, or of every node where `resource` may run. Does nothing if `resource` is given and
 * is not a fence device.
 */
export function triggerUnfencing(
  cluster: Cluster,
  resource: Resource | null,
  node: Node | null,
  reason: PlanReason,
): void {
  if (!cluster.haveUnfencing || (resource && !resource.fenceDevice)) return;
  const able = (each: Node): boolean => each.online && !each.unclean && !each.shutdown;
  if (node && able(node)) {
    fenceAction(cluster, node, 'on', false, reason);
  } else if (resource) {
    for (const each of resource.scores.keys()) if (able(each)) triggerUnfencing(cluster, resource, each, reason);
  }
}

/**
 * Orders the resource's stops before, and its starts after, the unfencing of each node where it is active or may run.
 * The resource cannot be live-migrated off a node that is being unfenced, because it must not stay active across the
 * unfencing.
 */
export function requireUnfencingOrders(cluster: Cluster, resource: Resource): void {
  if (!cluster.haveUnfencing || !resource.needsUnfencing) return;
  for (const node of new Set([...resource.scores.keys(), ...resource.runningOn])) {
    const unfence = fenceAction(cluster, node, 'on', true, null);
    const leaves = ORDER.ordered | ORDER.ifOnSameNode | ORDER.thenForbidsMigration;
    order(cluster, { resource, task: 'stop' }, { action: unfence }, leaves);
    const before = ORDER.firstImpliesSameNodeThen | ORDER.ifOnSameNode;
    order(cluster, { action: unfence }, { resource, task: 'start' }, before);
  }
}
