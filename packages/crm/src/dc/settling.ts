/** Determines whether the DC has work left. */

import type { ClusterConfiguration } from '@nyx/config';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { isBeingUnfenced } from '../replicated/rules/access.ts';
import type { Partition } from '../replicated/rules/authority.ts';
import { isMembershipDurableFor } from '../replicated/rules/durability.ts';
import { isCatchingUpUncertain } from '../replicated/rules/safety.ts';
import type { ClusterState, ConfiguredState } from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import { operationsOnOnlineNodes } from '../replicated/state/instance-queries.ts';
import { awaitsWatchdog } from '../replicated/state/witness-terms.ts';

/** Whether no work is in flight, and no start waits for something that is about to happen by itself. */
export const hasSettled = ({ state, configuration, partitionRole }: ConfiguredState & Partition): boolean =>
  isQuiet(state) &&
  !isBeingRecorded(state, configuration) &&
  !(partitionRole === 'primary' && state.nodes.some((node) => isOnline(node) && awaitsWatchdog(state, node.name)));

/** Whether no work is in flight, and no pending fencing can proceed automatically. */
export function isQuiet(state: ClusterState): boolean {
  return (
    operationsOnOnlineNodes(state).length === 0 &&
    state.transition.notifications.every(({ round }) => round === null) &&
    !state.nodes.some(({ name }) => isBeingUnfenced(state, name)) &&
    !state.nodes.some(isCatchingUpUncertain) &&
    pendingFencing(state).every((operation) => operation.phase === 'no-device')
  );
}

/** Whether starts are waiting for writable disks to record the current membership. */
const isBeingRecorded = (state: ClusterState, configuration: ClusterConfiguration): boolean =>
  state.nodes.some((node) => isOnline(node) && !isMembershipDurableFor(state, configuration, node.name)) &&
  state.nodes.some(
    (node) => isOnline(node) && node.diskError === null && !state.primary.recordedOn.includes(node.name),
  );
