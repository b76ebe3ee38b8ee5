/** Decides whether a node may continue with its own DRBD data, although an absent node may have newer writes (decision 0125). */

import { isExcludedFrom, isPromotable, placedPrimitive, type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { isMember } from '../../machines/node-machine.ts';
import type { ReplicatedCopy } from '../../messages/agent-messages.ts';
import { type ConfiguredState, isGone, type NodeRecord } from '../../state/cluster-state.ts';
import { mayRunAt } from '../../state/instance-queries.ts';
import { claimantOf } from '../../state/overrides.ts';
import { nodeAheadOf } from '../../state/volume-standing.ts';
import type { CommandContext, CommandOf } from '../context.ts';
import { unmanagedRefusal } from './overrides.ts';

/**
 * Returns the nodes other than `self` that may have a replica of the volume. While one of the candidates is absent, a
 * member counts only if it is known to have one, because a third node often only votes.
 */
export function replicaPeers(
  { state, configuration }: ConfiguredState,
  disk: ReplicatedDisk,
  self: string,
): readonly NodeRecord[] {
  const placed = placedPrimitive(configuration, disk.primitive);
  const hasReplica = ({ name, replicas }: NodeRecord): boolean =>
    [claimantOf(state, disk.resource), nodeAheadOf(state, disk, self)].includes(name) ||
    replicas.some((copy) => copy.name === disk.name) ||
    mayRunAt(state, disk.primitive, name);
  const others = state.nodes.filter(({ name }) => name !== self);
  const allowed = others.filter(
    (node) => hasReplica(node) || !(placed && isExcludedFrom(configuration, placed, node.name)),
  );
  // A constraint may have banned the only peer.
  const candidates = allowed.length > 0 ? allowed : others;
  return candidates.every(isMember) ? candidates : candidates.filter((node) => !isMember(node) || hasReplica(node));
}

/** Returns why the disk of `node` cannot be used alone, or `null`. DRBD itself would force even an `Inconsistent` disk. */
export function localDiskRefusal(resource: string, node: string, copy: ReplicatedCopy | undefined): Refusal | null {
  if (!copy) return refusalFor('replica-down', { resource, node });
  if (copy.connection === 'Connected') return refusalFor('replica-connected', { resource, node });
  const { disk } = copy;
  return ['UpToDate', 'Consistent', 'Outdated'].includes(disk)
    ? null
    : refusalFor('replica-incomplete', { resource, node, disk });
}

/** A fenced host may have been powered on since, so it needs the confirmation too. */
function peerRefusal(peer: NodeRecord, confirm: readonly string[]): Refusal | null {
  const { name: node, fencing } = peer;
  if (isMember(peer)) return refusalFor('replica-peer-present', { node });
  if (fencing?.phase === 'powered-off' || fencing?.phase === 'powering-on')
    return refusalFor('replica-peer-booting', { node });
  return isGone(peer) && confirm.includes(node) ? null : refusalFor('replica-peer-unconfirmed', { node });
}

/** Returns the refusal of the command, or `null`. The sender has checked its disks, and that no confirmed node responds. */
export function localDataRefusal(
  context: CommandContext,
  { resources, confirm }: CommandOf<'use-local-data'>,
): Refusal | null {
  const { state, configuration, sender } = context;
  for (const resource of resources) {
    const disk = replicatedDisks(configuration).find((each) => each.resource === resource);
    if (!disk || !isPromotable(configuration, resource)) return refusalFor('not-a-volume', { resource });
    const [ofPeer] = replicaPeers(context, disk, sender).flatMap((peer) => peerRefusal(peer, confirm) ?? []);
    const refusal = ofPeer ?? unmanagedRefusal(state, configuration, resource);
    if (refusal) return refusal;
  }
  return null;
}
