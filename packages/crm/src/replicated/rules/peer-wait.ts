/** Determines what a cluster with a witness waits for in place of a fence device, for the status and for alerts. */
import { isMember } from '../machines/node-machine.ts';
import { type ConfiguredState, type NodeRecord, onlineNames } from '../state/cluster-state.ts';
import { mayTakeOver } from '../state/overrides.ts';
import { dependsOnWitness, selfFencingMs } from '../state/witness-terms.ts';
import { mustResetItself } from './self-reset.ts';

/** `witness`: the node is absent and its peer has not won. `watchdog`: the node will count as fenced without an operator. */
export function peerWaitOf({ state, configuration }: ConfiguredState, node: NodeRecord): 'witness' | 'watchdog' | null {
  if (!dependsOnWitness(state, onlineNames(state))) return null;
  if (isMember(node)) return mustResetItself(state, configuration, node.name) ? 'watchdog' : null;
  if (state.primary.component.members.includes(node.name)) return 'witness';
  const isAwaited = ['lost', 'pending'].includes(node.condition) && mayTakeOver(state, configuration);
  return isAwaited && selfFencingMs(state, node.name) !== null ? 'watchdog' : null;
}
