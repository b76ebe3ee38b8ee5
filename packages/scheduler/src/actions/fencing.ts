/**
 * Schedules node fencing and shutdowns, and orders them among the nodes. `fencing-orders.ts` orders resource actions
 * after fencing.
 */
import { order } from '../constraints/order.ts';
import { clearFlag, orderActions } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import type { Action, Cluster, Node, Resource } from '../state/cluster.ts';
import { canFence, fenceAction } from '../state/fencing-need.ts';
import { obtainAction } from '../state/obtain-action.ts';
import { orderAgainstFencing, skipStopsWithoutFencing } from './fencing-orders.ts';

export function addFencingAndShutdowns(cluster: Cluster): void {
  const managed = cluster.resources.some(hasManaged);
  const fencings: Action[] = [];
  const shutdowns: Action[] = [];
  let dcDown: Action | null = null;
  for (const node of cluster.nodes) {
    if (managed && node.unclean && canFence(cluster, node)) {
      const fencing = fenceAction(cluster, node, null, false, { code: 'unclean' });
      orderAgainstFencing(cluster, fencing, node);
      if (node.isDc) dcDown = fencing;
      else addFencing(cluster, fencings, fencing);
    } else if (node.unclean && !node.online) {
      skipStopsWithoutFencing(cluster, node);
    } else if (node.online && node.shutdown) {
      const shutdown = shutdownAction(cluster, node);
      if (node.isDc) dcDown = shutdown;
      else shutdowns.push(shutdown);
    }
  }
  if (!dcDown) return;
  if (dcDown.task === 'do_shutdown') for (const each of shutdowns) orderActions(each, dcDown, ORDER.ordered);
  if (cluster.model.options.concurrentFencing) {
    for (const each of fencings) orderActions(each, dcDown, ORDER.ordered);
  } else if (fencings[0]) orderActions(fencings.at(-1) ?? null, dcDown, ORDER.ordered);
}

const hasManaged = (resource: Resource): boolean => resource.managed || resource.children.some(hasManaged);

function addFencing(cluster: Cluster, fencings: Action[], fencing: Action): void {
  if (!cluster.model.options.concurrentFencing) orderActions(fencings.at(-1) ?? null, fencing, ORDER.ordered);
  fencings.push(fencing);
}

function shutdownAction(cluster: Cluster, node: Node): Action {
  const shutdown = obtainAction(cluster, null, `do_shutdown-${node.name}`, 'do_shutdown', node, false);
  for (const action of cluster.actions) {
    const resource = action.resource;
    if (!resource || action.node !== node || action.task !== 'stop') continue;
    if (resource.maintenance || node.maintenance || !(resource.managed || resource.blocked)) continue;
    clearFlag(action, ACTION.optional);
    order(cluster, { action }, { action: shutdown }, ORDER.ordered | ORDER.unrunnableFirstBlocks);
  }
  return shutdown;
}
