/** Determines why a node cannot run resources now. */

import { isOnline } from '../replicated/machines/node-machine.ts';
import {
  type ClusterState,
  isInStandby,
  isNodeFabricFenced,
  type NodeRecord,
} from '../replicated/state/cluster-state.ts';
import { isUnfit } from '../replicated/state/fitness.ts';
import type { UnavailableNode } from '../reporting/resource-phrases.ts';

/** Returns the nodes among `nodes` that cannot run resources, each with the reason. */
export const unavailableNodes = (state: ClusterState, nodes: readonly NodeRecord[]): readonly UnavailableNode[] =>
  nodes.flatMap((node) => {
    const reason = unavailability(state, node);
    return reason === null ? [] : [{ node: node.name, state: reason }];
  });

/** Returns `null` if the node can run resources. */
export function unavailability(state: ClusterState, node: NodeRecord): UnavailableNode['state'] | null {
  const { name, condition } = node;
  if (isOnline(node) && isNodeFabricFenced(state, name)) return 'fabric-fenced';
  switch (condition) {
    case 'online':
      if (isInStandby(state, name)) return 'standby';
      return isUnfit(node) ? 'unfit' : null;
    case 'joining':
    case 'manager-gone':
      return 'starting';
    case 'leaving':
    case 'lost':
    case 'left':
      return condition;
    case 'fenced':
      return isNodeFabricFenced(state, name) ? 'fabric-fenced' : 'fenced';
    case 'pending':
    case 'never-seen':
      return 'not-joined';
  }
}
