/** Decides what a node that is shutting down still does about the fencing of other nodes. */

import { isLeaving, isOnline } from '../machines/node-machine.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import { fencingOperations } from '../state/fencing-operation.ts';
import { mayRunOn } from '../state/instance-queries.ts';
import { may, type Partition } from './authority.ts';

/** Whether the node is shutting down and has stopped everything, so that no stop needs its successor fenced. */
export const isAboutToExit = (state: ClusterState, node: string): boolean =>
  isLeaving(findNode(state, node)) && mayRunOn(state, node).length === 0;

/**
 * Whether the node must delay its exit, because a host that is being rebooted could otherwise stay off. That includes a
 * reboot by another member, which may lose quorum with this node. The wait covers one `off` that is already running and
 * one `on`, each within the device's timeout.
 */
export const owesPowerOn = (partition: Partition, node: string): boolean =>
  fencingOperations(partition.state).some(({ phase, action, by, target }) => {
    if (phase === 'powering-on') return by === node;
    const isRebooting = phase === 'powered-off' || (phase === 'running' && action === 'reboot');
    return isRebooting && target !== node && may(partition, 'fence');
  });

export const areAllMembersLeaving = ({ nodes }: ClusterState): boolean => nodes.filter(isOnline).every(isLeaving);
