/**
 * Maintains this node's promotion claims. A claim records that only this node has up-to-date DRBD data, so that no
 * other node is promoted (decision 0050).
 *
 * When a primary loses its peer, DRBD freezes I/O and calls `drbd-fence-peer`, which makes the claim. DRBD never
 * retries that handler, so a periodic review makes the claim and resumes I/O if the handler failed. The review also
 * releases a claim once the peer has resynchronized. Only the claiming node releases a claim, so a stale release cannot
 * cancel a newer claim.
 */

import { type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import type { ClusterCommand, JournalEntry } from '@nyx/contract';
import type { Log } from '@nyx/foundation';
import type { ManagerCore } from '../manager-core.ts';
import { volumesOfDeadPeer } from '../member/fencing/fenced-replicas.ts';
import type { ReplicationPort } from '../ports.ts';
import { hasLostDisk } from '../replicated/apply/nodes/observations.ts';
import type { ReplicatedCopy } from '../replicated/messages/agent-messages.ts';

export interface PromotionClaimsParts {
  readonly self: string;
  readonly core: Pick<ManagerCore, 'configuration' | 'state'>;
  readonly replication: Omit<ReplicationPort, 'watch'>;
  readonly submit: (command: ClusterCommand) => Promise<unknown>;
  readonly log: Log;
}

const REVIEW_EVERY_MS = 1000;

const isUpToDate = (disk: string): boolean => disk === 'UpToDate';

export class PromotionClaims {
  readonly #parts: PromotionClaimsParts;
  readonly #stopListening: () => void;
  #copies: readonly ReplicatedCopy[] = [];
  /**
   * The DRBD resources whose I/O was already frozen at the previous periodic review. If one is still frozen, its
   * fence-peer handler has had enough time and is assumed to have failed.
   */
  #frozenBefore: readonly string[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** The periodic review of the DRBD promotion claims that is in progress, if any. */
  #review: Promise<void> | null = null;
  #handlers = 0;
  /**
   * The last error from reviewing each DRBD resource's promotion claim, so that a repeated error is logged only once.
   */
  readonly #failures = new Map<string, string>();

  constructor(parts: PromotionClaimsParts) {
    this.#parts = parts;
    this.#stopListening = parts.replication.onChange((copies) => {
      this.#copies = copies;
      this.#timer ??= setInterval(() => this.#beginReview(), REVIEW_EVERY_MS).unref();
    });
  }

  /**
   * Runs the work of a DRBD fence or unfence handler, making sure that it does not overlap with the periodic review of
   * the promotion claims.
   */
  async forHandler<T>(work: () => Promise<T>): Promise<T> {
    this.#handlers += 1;
    try {
      await this.#review;
      return await work();
    } finally {
      this.#handlers -= 1;
      this.#frozenBefore = [];
    }
  }

  /** Acts on a new cluster event, so that a claim waits neither for DRBD's timeouts nor for the periodic review. */
  take({ kind, node }: Pick<JournalEntry, 'kind' | 'node'>): void {
    const { self, core, replication, log } = this.#parts;
    if (kind === 'data') this.#beginReview();
    if (kind !== 'fencing-succeeded' || node === null || core.configuration === null) return;
    for (const volume of volumesOfDeadPeer(core.state, core.configuration, self, node)) {
      replication.resetConnection(volume).catch((error: unknown) => {
        log.log('warn', 'could not reset the DRBD connection to a fenced node', { volume, reason: String(error) });
      });
    }
  }

  close(): void {
    this.#stopListening();
    clearInterval(this.#timer);
  }

  #beginReview(): void {
    const { core } = this.#parts;
    if (this.#review !== null || this.#handlers > 0 || core.configuration === null) return;
    const reviews = replicatedDisks(core.configuration).map((disk) =>
      this.#reviewDisk(disk).then(
        () => void this.#failures.delete(disk.resource),
        (error: unknown) => this.#noteFailure(disk, String(error)),
      ),
    );
    this.#frozenBefore = this.#copies.filter(({ frozen }) => frozen).map(({ name }) => name);
    this.#review = Promise.all(reviews).then(() => {
      this.#review = null;
    });
  }

  async #reviewDisk({ name, resource }: ReplicatedDisk): Promise<void> {
    const { self, core, replication, submit } = this.#parts;
    const copy = this.#copies.find((each) => each.name === name);
    const isClaimed = core.state.committed.overrides.some(
      (hold) => hold.kind === 'promotion' && hold.resource === resource && hold.node === self,
    );
    const isStuck = copy?.frozen === true && this.#frozenBefore.includes(name);
    // Check for a lost disk here, because DRBD calls no fence-peer handler if the peer loses its disk but stays
    // connected.
    const isDiskLost = core.state.nodes
      .flatMap(({ replicas }) => replicas)
      .some((each) => each.name === name && hasLostDisk(each));
    if (!isStuck && !(copy?.connection === 'Connected' && (isClaimed || isDiskLost))) return;
    // Query DRBD for its current state, because the last event that it reported may predate the promotion claim.
    const volumes = (await replication.volumes()).filter((volume) => volume.resource === name);
    const peers = volumes.flatMap(({ copies }) =>
      copies.length === 0 ? ['DUnknown'] : copies.map(({ disk }) => disk),
    );
    if (peers.length === 0) return;
    if (peers.every(isUpToDate)) {
      if (isClaimed) await submit({ type: 'release-promotion', resource });
    } else if (
      volumes.every(({ disk }) => isUpToDate(disk)) &&
      (isStuck || (!isClaimed && peers.includes('Diskless')))
    ) {
      await submit({ type: 'claim-promotion', resource, node: self });
      if (isStuck) await replication.thaw(name);
    }
  }

  #noteFailure({ resource }: ReplicatedDisk, reason: string): void {
    if (this.#failures.get(resource) === reason) return;
    this.#failures.set(resource, reason);
    this.#parts.log.log('warn', 'could not yet record which node has the up-to-date DRBD data', { resource, reason });
  }
}
