/**
 * Orders actions after the fencing of a node, and turns the stops and demotions that fencing implies into
 * pseudo-actions.
 */

import { orderActions, setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Node, primitivesOf, type Resource, topOf } from '../state/cluster.ts';
import { notifyAfterFencing } from './notify.ts';

/** Orders the actions of every managed resource relative to the fencing of `target`. */
export function orderAgainstFencing(cluster: Cluster, fencing: Action, target: Node): void {
  for (const resource of cluster.resources.flatMap(primitivesOf)) {
    if (!resource.managed) continue;
    if (target.online || !resource.ignoresLostNodes) orderStarts(resource, fencing, target);
    orderStops(cluster, resource, fencing, target);
  }
}

/** Lets the resources that ignore lost nodes leave one that this partition cannot fence, without a stop there. */
export function skipStopsWithoutFencing(cluster: Cluster, target: Node): void {
  for (const resource of cluster.resources.flatMap(primitivesOf)) {
    if (!resource.managed || !resource.ignoresLostNodes || (resource.needsQuorum && !cluster.quorate)) continue;
    for (const action of resource.actions) {
      if (action.node === target && action.task === 'stop') setFlag(action, ACTION.pseudo | ACTION.runnable);
    }
  }
}

function orderStarts(resource: Resource, fencing: Action, target: Node): void {
  for (const action of resource.actions) {
    if (action.needs === 'fencing') orderActions(fencing, action, ORDER.ordered);
    else if (action.needs === 'quorum' && action.task === 'start') {
      // If the resource's state on the node being fenced is unknown, it may be active there, so its start must wait for
      // the fencing.
      if (resource.scores.has(target) && !isKnown(resource, target)) {
        orderActions(fencing, action, ORDER.ordered | ORDER.unrunnableFirstBlocks);
      }
    }
  }
}

/**
 * True if the resource's state on the node is known. For an anonymous clone, a result for any instance counts for all.
 */
function isKnown(resource: Resource, node: Node): boolean {
  const { parent } = resource;
  return resource.known.has(node) || (parent?.kind === 'clone' && !resource.unique && parent.known.has(node));
}

function orderStops(cluster: Cluster, resource: Resource, fencing: Action, target: Node): void {
  const top = topOf(resource);
  for (const action of resource.actions) {
    if (action.node !== target) continue;
    if (action.task === 'stop') {
      setFlag(action, ACTION.pseudo | ACTION.runnable);
      if (resource.needsFencing) {
        orderActions(fencing, action, ORDER.afterFencing);
        const parentStop = top.actions.findLast((each) => each.task === 'stop') ?? null;
        orderActions(fencing, parentStop, ORDER.afterFencing);
      }
      if (resource.notify) notifyAfterFencing(cluster, resource, fencing);
    } else if (action.task === 'demote' && (!target.online || target.unclean || resource.failed)) {
      setFlag(action, ACTION.pseudo | ACTION.runnable);
      if (resource.needsFencing) orderActions(fencing, action, ORDER.afterFencing | ORDER.ordered);
    }
  }
}
