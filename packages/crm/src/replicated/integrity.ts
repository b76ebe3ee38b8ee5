/**
 * Detects that this member's safety data cannot be trusted: it violates an invariant, differs from the DC's replica, or
 * made the code throw. Such a *fault* is a bug in Nyx.
 *
 * All replicas apply the same messages, so a crash would repeat on every node. The manager keeps running instead, and
 * the cluster is frozen (`member/freeze.ts`). A fault ends when the replica is replaced by a snapshot from a healthy member,
 * or when the manager restarts.
 */

import type { MessageOf } from './messages/messages.ts';
import type { ClusterState } from './state/cluster-state.ts';
import { invariantViolation } from './state/invariants.ts';
import type { Digest } from './state/lineage.ts';
import { stateDigest } from './state/state-digest.ts';

export interface ReplicaFault {
  readonly reason: string;
  /** The stack trace for a bug report, or an empty string. */
  readonly stack: string;
}

export class Integrity {
  /** The first fault of the current replica. Later ones are probably its consequences. */
  fault: ReplicaFault | null = null;
  /** The number of messages applied since the sync point. Unlike the revision, it is the same on replicas that differ. */
  #position = 0;
  #comparedPosition: number | null = null;
  readonly #digest: Digest;

  constructor(digest: Digest) {
    this.#digest = digest;
  }

  raise(reason: string, stack = ''): void {
    this.fault ??= { reason, stack };
  }

  /** Returns the result of `work`. If `work` throws, raises a fault that names `activity` and returns `null`. */
  guard<Result>(activity: string, work: () => Result): Result | null {
    try {
      return work();
    } catch (error) {
      const { message, stack } = error instanceof Error ? error : new Error(String(error));
      this.raise(`${activity} failed: ${message}`, stack);
      return null;
    }
  }

  checkInvariants(state: ClusterState): void {
    const violation = invariantViolation(state);
    if (violation !== null) this.raise(violation);
  }

  noteSyncPoint(): void {
    this.#position = 0;
    this.#comparedPosition = null;
  }

  noteApplied(): void {
    this.#position += 1;
  }

  get position(): number {
    return this.#position;
  }

  /** Whether the replicas were compared after the last applied message. */
  get isCompared(): boolean {
    return this.#comparedPosition === this.#position;
  }

  digestMessage(state: ClusterState, epoch: string): Omit<MessageOf<'digest'>, 'reportingDigest'> {
    return { type: 'digest', epoch, position: this.#position, digest: stateDigest(state, this.#digest) };
  }

  /** Compares `state` with the replica of `sender`, unless other messages were delivered since the digest was made. */
  compare(state: ClusterState, sender: string, { position, digest }: MessageOf<'digest'>): void {
    if (position !== this.#position) return;
    this.#comparedPosition = position;
    if (digest !== stateDigest(state, this.#digest)) this.raise(`its state differs from the state on ${sender}`);
  }
}
