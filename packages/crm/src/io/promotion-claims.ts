/**
 * Maintains this node's promotion claims. A claim records that only this node has up-to-date DRBD data, so that no
 * other node is promoted (decision 0050).
 *
 * When a primary loses its peer, DRBD calls `drbd-fence-peer`, which makes the claim. A periodic review performs what
 * `member/claim-review.ts` decides in every other case.
 */

import type { ReplicaContext } from '@nyx/agents/contract';
import { type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import type { ClusterCommand } from '@nyx/contract';
import { type Log, within } from '@nyx/foundation';
import type { ManagerCore } from '../manager-core.ts';
import { reviewClaim } from '../member/claim-review.ts';
import { volumesOfDeadPeer } from '../member/fencing/fenced-replicas.ts';
import { canSkipNotifications, replicaState } from '../member/replica-facts.ts';
import type { ReplicationPort } from '../ports.ts';
import type { ReplicatedCopy } from '../replicated/messages/agent-messages.ts';

export interface PromotionClaimsParts {
  readonly self: string;
  readonly core: Pick<ManagerCore, 'configuration' | 'state'>;
  readonly replication: Omit<ReplicationPort, 'watch' | 'volumes' | 'forcePrimary'>;
  readonly submit: (command: ClusterCommand) => Promise<unknown>;
  readonly log: Log;
}

const REVIEW_EVERY_MS = 1000;
const THAW_LIMIT_MS = 15_000;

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
  #unfenced: readonly string[] = [];
  /** The last reset of each DRBD resource's connection. */
  readonly #resets = new Map<string, Promise<void>>();
  /**
   * The DRBD resources for which a request to resume I/O has not ended. Their claims stay, because a request that hangs
   * in the kernel could otherwise end a later freeze that no claim covers.
   */
  readonly #thawing = new Set<string>();
  /**
   * The last error from reviewing each DRBD resource's promotion claim, so that a repeated error is logged only once.
   */
  readonly #failures = new Map<string, string>();

  constructor(parts: PromotionClaimsParts) {
    this.#parts = parts;
    this.#stopListening = parts.replication.onChange((copies) => {
      this.#copies = copies;
      this.#timer ??= setInterval(() => this.#beginReview(), REVIEW_EVERY_MS).unref();
      // A frozen volume is first left to its handler.
      if (!copies.some(({ frozen }) => frozen)) this.#beginReview();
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

  /** Resets the connections to the nodes that were fenced since the last call, so that no claim waits for DRBD's timeouts. */
  noteFencedNodes(): void {
    const { self, core, replication, log } = this.#parts;
    const { state, configuration } = core;
    const before = this.#unfenced;
    this.#unfenced = state.nodes.flatMap(({ name, condition }) => (condition === 'fenced' ? [] : name));
    if (configuration === null) return;
    const fenced = before.filter((name) => !this.#unfenced.includes(name));
    for (const volume of fenced.flatMap((node) => volumesOfDeadPeer(state, configuration, self, node))) {
      const reset = replication.resetConnection(volume).catch((error: unknown) => {
        log.log('warn', 'could not reset the DRBD connection to a fenced node', { volume, reason: String(error) });
      });
      this.#resets.set(volume, reset);
    }
  }

  /** Returns the context for an operation of the primitive, or `null` unless the primitive is a DRBD resource. */
  replicaOf(primitive: string): ReplicaContext | null {
    const { self, core } = this.#parts;
    const { state, configuration } = core;
    const disk = configuration && replicatedDisks(configuration).find((each) => each.primitive === primitive);
    if (!disk) return null;
    return {
      canSkipNotifications: canSkipNotifications({ state, configuration }, disk),
      currentState: () => replicaState(core.state, disk, self),
      awaitReset: async () => this.#resets.get(disk.name),
    };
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

  async #reviewDisk(disk: ReplicatedDisk): Promise<void> {
    const { self, core, replication, submit } = this.#parts;
    const wasFrozen = this.#frozenBefore.includes(disk.name);
    const stepFor = (copies: readonly ReplicatedCopy[]) => {
      const { state, configuration } = core;
      const copy = copies.find(({ name }) => name === disk.name);
      return configuration && reviewClaim({ state, configuration }, self, { disk, copy, wasFrozen });
    };
    if (this.#thawing.has(disk.name) || !stepFor(this.#copies)) return;
    // Query DRBD for its current state, because the last event that it reported may predate the promotion claim.
    const step = stepFor(await replication.copies());
    if (!step) return;
    await submit(step.command);
    if (step.thaws) await this.#thaw(disk.name);
  }

  /** The deadline frees the handlers and the other volumes, which wait for the review. */
  async #thaw(name: string): Promise<void> {
    this.#thawing.add(name);
    const thawed = this.#parts.replication.thaw(name).finally(() => this.#thawing.delete(name));
    await within(thawed, THAW_LIMIT_MS);
    if (this.#thawing.has(name)) throw new Error(`drbdsetup resume-io hangs for ${name}`);
    await thawed;
  }

  #noteFailure({ resource }: ReplicatedDisk, reason: string): void {
    if (this.#failures.get(resource) === reason) return;
    this.#failures.set(resource, reason);
    this.#parts.log.log('warn', 'could not yet record which node has the up-to-date DRBD data', { resource, reason });
  }
}
