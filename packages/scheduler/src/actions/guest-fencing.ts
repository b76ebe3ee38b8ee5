/**
 * Schedules the fencing of a guest node. The fencing is a pseudo-action that is completed by stopping the node's
 * container.
 */
import type { Cluster, Node } from '../state/cluster.ts';
import { fenceAction } from '../state/fencing-need.ts';
import { clearFlag, has, orderActions, setFlag } from './action.ts';
import { orderAgainstFencing } from './fencing-orders.ts';
import { ACTION, ORDER } from './flags.ts';

export function fenceGuest(cluster: Cluster, node: Node): void {
  const container = node.remote?.container ?? null;
  const stop = container?.actions.findLast((action) => action.task === 'stop') ?? null;
  const starting = container?.actions.some((action) => action.task === 'start') ?? false;
  const operation = starting ? 'reboot' : 'off';
  const fencing = fenceAction(cluster, node, operation, false, 'guest is unclean');
  setFlag(fencing, ACTION.pseudo | ACTION.runnable);
  clearFlag(fencing, ACTION.optional);
  if (stop?.node && has(stop, ACTION.pseudo)) {
    // The container's host is being fenced, which also takes down the guest node.
    const hostFencing = fenceAction(cluster, stop.node, null, false, null);
    orderActions(hostFencing, fencing, ORDER.unrunnableFirstBlocks | ORDER.firstImpliesThen);
  } else if (stop) orderActions(stop, fencing, ORDER.unrunnableFirstBlocks | ORDER.firstImpliesThen);
  else {
    const connectionStop = node.remote?.actions.find((action) => action.task === 'stop') ?? null;
    orderActions(connectionStop, fencing, ORDER.ordered);
  }
  orderAgainstFencing(cluster, fencing, node);
}
