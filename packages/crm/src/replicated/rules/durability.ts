/**
 * Decides whether a fact survives a power loss on all nodes: every later primary partition must have a member whose disk
 * holds it. This counts disks, not votes. Whether a partition may act is decided in `authority.ts`.
 */
import type { ClusterConfiguration } from '@nyx/config';
import { isMajority, votersOf } from '../agreement/primary-component.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import { hasCastingVote } from '../state/witness-terms.ts';

/** The nodes that have written a fact to their state disks. */
export interface Disks {
  readonly disks: readonly string[];
}

/**
 * Whether a change on these disks is durable. One disk is enough with `two-node`, and after `nyxctl recover`
 * (`isRecovered`), because no later partition continues without that disk unless an operator allows it.
 */
export function isDurable(configuration: ClusterConfiguration | null, isRecovered: boolean, { disks }: Disks): boolean {
  if (!configuration || configuration.quorum.twoNode || isRecovered) return disks.length > 0;
  return isMajority(votersOf(configuration), disks);
}

/**
 * Whether every later primary partition knows the members of the current one. With `two-node`, a node continues alone if
 * its own disk calls it the last survivor, so no disk may say that any longer.
 */
export function isMembershipDurable(state: ClusterState, configuration: ClusterConfiguration): boolean {
  const { component, recordedOn, survivorOnDisk } = state.primary;
  if (configuration.quorum.twoNode) return survivorOnDisk === null || component.members.length === 1;
  // A minority is primary only after `nyxctl recover`.
  return (
    isDurable(configuration, false, { disks: recordedOn }) || !isMajority(votersOf(configuration), component.members)
  );
}

/** Whether every later primary partition knows that the node may be running resources. */
export const isMembershipDurableFor = (
  state: ClusterState,
  configuration: ClusterConfiguration,
  node: string,
): boolean =>
  state.primary.survivorOnDisk === node ||
  // The peer cannot continue alone, even if its disk still calls it the last survivor.
  hasCastingVote(state, node) ||
  findNode(state, node)?.isOnRecord === true ||
  isMembershipDurable(state, configuration);
