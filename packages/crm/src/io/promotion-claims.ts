/**
 * Maintains this node's promotion claims, which record that it has the only up-to-date DRBD data (decision 0050).
 *
 * DRBD freezes I/O on a primary that loses its peer, and calls `drbd-fence-peer` only once. A periodic review covers
 * the rest: it claims and resumes a volume whose handler failed, and releases a claim once the peer has resynchronized.
 * Only the claiming node releases, so a stale release can never overtake a newer claim.
 */
import type { Log } from '@nyx/foundation';
import { type ReplicatedDisk, replicatedDisks } from '../configuration/replicated-disks.ts';
import type { ClusterCommand } from '../contract/commands.ts';
import type { ManagerCore } from '../controller/manager-core.ts';
import { hasLostDisk } from '../controller/replica/observations.ts';
import type { ReplicatedCopy, ReplicationPort } from '../ports.ts';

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
  /** The DRBD resources that were frozen at the previous review. Their handlers have had time to run. */
  #frozenBefore: readonly string[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** The review in progress, if any. */
  #review: Promise<void> | null = null;
  #handlers = 0;
  /** The last review error of each resource, so that a repeated error is logged only once. */
  readonly #failures = new Map<string, string>();

  constructor(parts: PromotionClaimsParts) {
    this.#parts = parts;
    this.#stopListening = parts.replication.onChange((copies) => {
      this.#copies = copies;
      this.#timer ??= setInterval(() => this.#beginReview(), REVIEW_EVERY_MS).unref();
    });
  }

  /** Runs the work of a DRBD handler, making sure that it does not overlap with a review. */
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
    const isClaimed = core.state.holds.some(
      (hold) => hold.kind === 'promotion' && hold.resource === resource && hold.node === self,
    );
    const isStuck = copy?.frozen === true && this.#frozenBefore.includes(name);
    // DRBD does not call a handler if the peer loses its disk but stays connected.
    const isDiskLost = Object.values(core.state.copies)
      .flat()
      .some((each) => each.name === name && hasLostDisk(each));
    if (!isStuck && !(copy?.connection === 'Connected' && (isClaimed || isDiskLost))) return;
    // Query DRBD again, because its last event may be older than the claim.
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
