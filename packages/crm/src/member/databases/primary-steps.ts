/**
 * What the node of a running primary does next. This is the heart of the rule for two copies:
 *
 * - The primary acknowledges a commit alone only after the cluster has stored that the replica is not current.
 * - The replica becomes current only after synchronous mode is on, and it has received all that was written before.
 */

import type { LogPosition, PrimaryFacts } from '@nyx/agents/contract';

/**
 * How long the replica may fail to acknowledge before the primary continues alone. A node notices the loss of its service
 * network within this time, and then fails over instead.
 */
export const STALL_MS = 3000;
/** How long a primary that no client reaches waits for that failover. */
const FAILOVER_WAIT_MS = 30_000;
/** Synchronous mode begins once the replica is at most this far behind, because the commits then wait for the rest. */
const NEAR_MS = 2500;

/** The replica, as the primary's node knows it. */
export interface ReplicaView {
  readonly isCurrent: boolean;
  /** Its node or its server is known to be down. */
  readonly isDown: boolean;
  /** It may become current: it replicates without an error, and is neither held nor being rebuilt. */
  readonly isStreaming: boolean;
  /** It says itself that it has no connection. An idle primary may not have noticed that. */
  readonly isDisconnected: boolean;
  readonly received: LogPosition | null;
  /** Clients reach its node but not this one, and it could take over. */
  readonly isPreferred: boolean;
}

/** `alone` and `current` change the record. Once `alone` is stored, the node turns synchronous mode off. */
export type PrimaryStep = 'alone' | 'synchronize' | 'current';

export class PrimarySteps {
  /** The last order that the server has got since it became the primary has turned synchronous mode off. */
  isReleased = false;
  #lookedAtMs = 0;
  #withoutReplicaSinceMs: number | null = null;
  #stalledMs = 0;
  /** A position of the primary that the replica has yet to reach. */
  #mark: { readonly position: LogPosition; readonly atMs: number; readonly isSynchronous: boolean } | null = null;

  /** For how long the commits had been waiting at the last look. */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /** Only a look at the running server counts toward a stall. Its replica also loses the connection when it dies. */
  noteLook(facts: PrimaryFacts, replica: ReplicaView, nowMs: number): void {
    const mayWait = this.#mayWait(facts);
    const isWithout = mayWait && (!facts.hasReplica || replica.isDisconnected);
    this.#lookedAtMs = nowMs;
    this.#withoutReplicaSinceMs = isWithout ? (this.#withoutReplicaSinceMs ?? nowMs) : null;
    this.#stalledMs = mayWait ? Math.max(facts.waitingMs, nowMs - (this.#withoutReplicaSinceMs ?? nowMs)) : 0;
  }

  /** An order that has failed or timed out may still have turned synchronous mode on. */
  #mayWait(facts: PrimaryFacts): boolean {
    return facts.isSynchronous || !this.isReleased;
  }

  next(facts: PrimaryFacts, replica: ReplicaView): PrimaryStep | null {
    const step = this.#choose(facts, replica);
    if (step !== null) this.#mark = null;
    return step;
  }

  #choose(facts: PrimaryFacts, replica: ReplicaView): PrimaryStep | null {
    // An administrator has turned synchronous mode off, so the record is no longer true.
    if (replica.isCurrent && !facts.isSynchronous) return 'alone';
    if (this.#mayWait(facts) && this.#hasStopped(replica)) return 'alone';
    if (replica.isCurrent || !replica.isStreaming || !facts.hasReplica || facts.position === null) {
      this.#mark = null;
      return null;
    }
    const { position, isSynchronous } = facts;
    if (this.#mark?.isSynchronous !== isSynchronous || this.#mark.position.history !== position.history)
      this.#mark = { position, isSynchronous, atMs: this.#lookedAtMs };
    const { received } = replica;
    if (received?.history !== position.history || received.offset < this.#mark.position.offset) return null;
    if (isSynchronous) return 'current';
    if (this.#lookedAtMs - this.#mark.atMs <= NEAR_MS) return 'synchronize';
    this.#mark = null;
    return null;
  }

  #hasStopped({ isCurrent, isDown, isStreaming, isPreferred }: ReplicaView): boolean {
    if (isDown || (!isCurrent && !isStreaming)) return true;
    return this.#stalledMs >= (isCurrent && isPreferred ? FAILOVER_WAIT_MS : STALL_MS);
  }
}
