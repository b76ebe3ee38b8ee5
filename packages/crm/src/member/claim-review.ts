/**
 * Decides when a node makes or releases a promotion claim without a call from DRBD's handler (decisions 0050 and 0108).
 *
 * Only the holder releases a claim, so a stale release cannot cancel a newer claim.
 */
import { isPromotable, type ReplicatedDisk } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { isMember } from '../replicated/machines/node-machine.ts';
import type { ReplicatedCopy } from '../replicated/messages/agent-messages.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { claimantOf } from '../replicated/state/overrides.ts';
import { isAhead, isVolumeManaged, nodeAheadOf } from '../replicated/state/volume-standing.ts';

export interface ClaimStep {
  readonly command: Extract<ClusterCommand, { type: 'claim-promotion' | 'release-promotion' }>;
  /** Whether to resume I/O once the command is acknowledged. */
  readonly thaws: boolean;
}

export interface LocalVolume {
  readonly disk: ReplicatedDisk;
  /** `undefined` while DRBD is down or does not answer. */
  readonly copy: ReplicatedCopy | undefined;
  /** I/O was frozen at the previous review and no handler is waiting, so the handler has failed. DRBD never retries it. */
  readonly wasFrozen: boolean;
}

/** Returns what `self` must do about the volume's claim now, or `null`. */
export function reviewClaim(cluster: ConfiguredState, self: string, volume: LocalVolume): ClaimStep | null {
  const { state, configuration } = cluster;
  const { disk, copy, wasFrozen } = volume;
  const { resource } = disk;
  if (!copy || !isPromotable(configuration, resource)) return null;
  const claimant = claimantOf(state, resource);
  if (copy.peerDisk === 'UpToDate') {
    const isObsolete = claimant === self && copy.connection === 'Connected' && copy.donePercent === null;
    return isObsolete ? { command: { type: 'release-promotion', resource }, thaws: false } : null;
  }
  // Like the handler whose work it finishes, the review resumes I/O even in maintenance mode.
  if (copy.frozen ? configuration.observing : !isVolumeManaged(cluster, disk, self)) return null;
  const claim = (node: string, thaws: boolean): ClaimStep => ({
    command: { type: 'claim-promotion', resource, node },
    thaws,
  });
  // Even the holder asks again: only the acknowledgment proves that this partition may still decide.
  if (copy.frozen) return wasFrozen && copy.disk === 'UpToDate' ? claim(self, true) : null;
  // A member that blocks a claim is fenced, which is needless while no write waits. The standing protects the data meanwhile.
  if (claimant !== null || state.nodes.some((node) => isMember(node) && node.diskError !== null)) return null;
  if (copy.primary) return isAhead(copy) ? claim(self, false) : null;
  // After a split brain both disks are ahead, and the one that is in use must win.
  const writer = state.nodes.find(
    (node) => isMember(node) && node.replicas.some((each) => each.name === disk.name && each.primary && isAhead(each)),
  );
  // The node that is ahead may have died before it could claim.
  const holder = writer?.name ?? (isAhead(copy) ? self : nodeAheadOf(state, disk, self));
  return holder === null ? null : claim(holder, false);
}
