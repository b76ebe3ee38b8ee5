/**
 * Tracks the rings that this node and its peers have committed to, in order to recognize stale joins and announcements.
 *
 * A join that was still in flight when its sender accepted the commit token must not break up the resulting ring. The
 * join's ring sequence number cannot show this, because the sender may have learned that number earlier from another
 * node (deviation D17).
 */
import type { NodeId } from '@nyx/foundation';
import type { RingInstance } from '../ordering/ring-instance.ts';
import type { JoinFrame } from './frames.ts';

/**
 * True if a node outside `ring` marked members as failed before it knew the number of that ring (deviation D18). A
 * sender that still considers them failed learns the number from their joins, and repeats its own.
 */
export const isOutdatedAccusation = (from: NodeId, join: JoinFrame, ring: RingInstance): boolean =>
  !ring.has(from) && join.ringSeq < ring.id.seq && join.failed.some((node) => ring.has(node));

export class CommittedRings {
  #own = 0;
  readonly #ofPeers = new Map<NodeId, number>();
  /** For each node, the sequence number of the ring that it last announced itself to be in. */
  readonly #announced = new Map<NodeId, number>();
  /** For each node, the sequence number of the ring that it had committed to when it sent its last join. */
  readonly #abandoned = new Map<NodeId, number>();

  /** Sequence number of the last ring whose commit token this node accepted, or 0. It is sent in join messages. */
  get own(): number {
    return this.#own;
  }

  /**
   * Records that this node accepted the commit token of ring `seq`. It will accept no other for that ring or an older
   * one.
   */
  took(seq: number): void {
    this.#own = Math.max(this.#own, seq);
  }

  /** Records that all `members` have accepted the commit token of ring `seq`. */
  recordCommit(members: readonly NodeId[], seq: number): void {
    for (const node of members) this.#ofPeers.set(node, seq);
  }

  /**
   * Records that `node` announced ring `seq`, which may be a singleton ring without a commit token. The latest
   * announcement wins even if it is lower, because a faulty member may have announced too high a number.
   */
  announced(node: NodeId, seq: number): void {
    this.#announced.set(node, seq);
  }

  /** Records that `node` sent this join, and so is no longer in any ring that it had committed to. */
  gathers(node: NodeId, { committedSeq }: JoinFrame): void {
    this.#abandoned.set(node, committedSeq);
  }

  /** True if `node` is known to have sent a join or accepted a later commit token since it committed to ring `seq`. */
  hasAbandoned(node: NodeId, seq: number): boolean {
    return seq <= (this.#abandoned.get(node) ?? 0) || seq < (this.#ofPeers.get(node) ?? 0);
  }

  /** Clears the history of `node` after it has restarted. */
  forget(node: NodeId): void {
    this.#ofPeers.delete(node);
    this.#announced.delete(node);
    this.#abandoned.delete(node);
  }

  /**
   * True if `from` sent this join before it accepted its latest known commit token, or before it entered the ring that
   * it last announced.
   */
  isStale(from: NodeId, { ringSeq, committedSeq }: JoinFrame): boolean {
    return committedSeq < (this.#ofPeers.get(from) ?? 0) || ringSeq < (this.#announced.get(from) ?? 0);
  }
}
