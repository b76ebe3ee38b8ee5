/**
 * Creates the orderings for utilization-based placement: a start waits for the stops that free capacity on its node.
 */
import { sortNodes } from '../assign/node-order.ts';
import { usesCapacity } from '../assign/utilization.ts';
import { order } from '../constraints/order.ts';
import type { Action, Cluster, Node, Resource } from '../state/cluster.ts';
import { currentNode } from '../state/place.ts';
import { clearFlag } from './action.ts';
import { ACTION, ORDER } from './flags.ts';
import { pseudoAction } from './obtain.ts';

export function addCapacityOrders(cluster: Cluster, resource: Resource): void {
  if (!usesCapacity(cluster) || resource.utilization.size === 0) return;
  for (const node of resource.runningOn) {
    const emptied = loadStoppedAction(cluster, node);
    order(cluster, { resource, task: 'stop' }, { action: emptied }, ORDER.ifOnSameNodeOrTarget);
  }
  for (const [node] of sortNodes(cluster, resource.scores, currentNode(resource))) {
    const emptied = loadStoppedAction(cluster, node);
    order(cluster, { action: emptied }, { resource, task: 'start' }, ORDER.ifOnSameNodeOrTarget);
    order(cluster, { action: emptied }, { resource, task: 'migrate_to' }, ORDER.ifOnSameNodeOrTarget);
  }
}

/** Returns the pseudo-action that follows all stops on the node. */
function loadStoppedAction(cluster: Cluster, node: Node): Action {
  const emptied = pseudoAction(cluster, `load_stopped_${node.name}`);
  if (!emptied.node) {
    emptied.node = node;
    clearFlag(emptied, ACTION.optional);
  }
  return emptied;
}
