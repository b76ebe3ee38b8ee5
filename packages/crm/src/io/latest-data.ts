/**
 * Keeps this node's claims to the latest data of replicated disks true (decision 0050).
 *
 * DRBD freezes a promoted copy that loses its peer, and calls `drbd-fence-peer` once. Here is done what must not hang on one call: a copy whose
 * handler has failed is claimed and thawed, and a claim ends once the peer has all data. Only the node that claims releases, so that no release that
 * was decided before a claim can come after it.
 */
import type { Log } from '@nyx/foundation';
import { type ReplicatedDisk, replicatedDisks } from '../configuration/replicated-disks.ts';
import type { ClusterCommand } from '../contract/commands.ts';
import type { ManagerCore } from '../controller/manager-core.ts';
import { hasLostDisk } from '../controller/replica/observations.ts';
import type { ReplicatedCopy, ReplicationPort } from '../ports.ts';

export interface LatestDataParts {
  readonly self: string;
  readonly core: Pick<ManagerCore, 'configuration' | 'state'>;
  readonly replication: Omit<ReplicationPort, 'watch'>;
  readonly submit: (command: ClusterCommand) => Promise<unknown>;
  readonly log: Log;
}

const REVIEW_EVERY_MS = 1000;

const isUpToDate = (disk: string): boolean => disk === 'UpToDate';

export class LatestData {
  readonly #parts: LatestDataParts;
  readonly #stopListening: () => void;
  #copies: readonly ReplicatedCopy[] = [];
  /** The disks that were frozen at the last review too: their handlers have had their turn. */
  #frozenBefore: readonly string[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** Settles when the review that is under way is over. */
  #review: Promise<void> | null = null;
  #handlers = 0;
  /** Why the last review of a resource has failed: the same reason is logged once. */
  readonly #failures = new Map<string, string>();

  constructor(parts: LatestDataParts) {
    this.#parts = parts;
    this.#stopListening = parts.replication.onChange((copies) => {
      this.#copies = copies;
      this.#timer ??= setInterval(() => this.#beginReview(), REVIEW_EVERY_MS).unref();
    });
  }

  /** Runs the work of one of DRBD's handlers after the review that is under way, and before the next. */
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
    // DRBD calls no handler for a peer that has lost its disk and stays connected.
    const isDiskLost = Object.values(core.state.copies)
      .flat()
      .some((each) => each.name === name && hasLostDisk(each));
    if (!isStuck && !(copy?.connection === 'Connected' && (isClaimed || isDiskLost))) return;
    // What DRBD has told may be older than a claim.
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
    this.#parts.log.log('warn', 'where the latest data are could not be recorded yet', { resource, reason });
  }
}
