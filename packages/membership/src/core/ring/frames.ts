/**
 * Decoded and validated frames of the ring protocol.
 *
 * Arrays of node IDs are strictly ascending, and every number is a safe integer. See docs/internals/protocol/ring.md
 * for the purpose of each frame.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { RingId } from '../../contract.ts';

/** The range of protocol versions that a sender supports. */
export interface FormatRange {
  readonly min: number;
  readonly max: number;
}

/** Totem's join message: proposes a ring of the nodes in `proc` minus those in `failed`. */
export interface JoinFrame {
  readonly type: 'join';
  /** The highest ring sequence number known to the sender. */
  readonly ringSeq: number;
  /**
   * Sequence number of the last ring whose commit token the sender accepted since it started, or 0. At most `ringSeq`.
   */
  readonly committedSeq: number;
  readonly proc: readonly NodeId[];
  readonly failed: readonly NodeId[];
  /** The nodes that the sender's links can reach. */
  readonly reachable: readonly NodeId[];
  readonly formats: FormatRange;
}

/** An inclusive range of sequence numbers. */
export interface SeqRun {
  readonly first: number;
  readonly last: number;
}

/** The messages that a member of a forming ring has from its old ring. */
export interface OldRingHoldings {
  readonly incarnation: Incarnation;
  readonly oldRing: RingId;
  /** All received up to: the member has every message up to this sequence number. */
  readonly aru: number;
  /** The highest sequence number that the member has received. */
  readonly high: number;
  /** The member knows that all old-ring members have every message up to this sequence number. */
  readonly safe: number;
  /** The missing ranges between `aru` and `high`, in ascending order. */
  readonly missing: readonly SeqRun[];
}

export interface CommitMember {
  readonly node: NodeId;
  /** The member's old-ring state, or `null` until the member has filled it in. */
  readonly holdings: OldRingHoldings | null;
}

export interface CommitTokenFrame {
  readonly type: 'commit-token';
  readonly ring: RingId;
  readonly format: number;
  readonly rotation: 1 | 2;
  readonly members: readonly CommitMember[];
}

export interface TokenFrame {
  readonly type: 'token';
  readonly ring: RingId;
  /** Incremented at each hop, to detect retransmitted tokens. */
  readonly tokenSeq: number;
  /** The highest message sequence number assigned on this ring. */
  readonly seq: number;
  /**
   * The token's `aru` ("all received up to"): the highest sequence number up to which the members visited so far have
   * received every message.
   */
  readonly aru: number;
  /** The member that lowered `aru`, or `null` if `aru` equals `seq`. */
  readonly aruMember: NodeId | null;
  /** Retransmission requests: sequence numbers that a member is missing, in ascending order. */
  readonly retransmit: readonly number[];
  readonly framesInRotation: number;
  readonly idleRotations: number;
}

/** A sequenced message: one position in the ring's total order and its content. */
export interface MessageFrame {
  readonly type: 'message';
  readonly ring: RingId;
  readonly seq: number;
  readonly sender: NodeId;
  readonly safe: boolean;
  /** True if the first entry is a continuation from the sender's previous frame. */
  readonly continues: boolean;
  /** True if the last entry continues in the sender's next frame. */
  readonly continued: boolean;
  readonly entries: readonly Uint8Array[];
  /** During recovery, an encoded message frame from an old ring. `entries` is then empty. */
  readonly recovered: Uint8Array | null;
  /** The encoded frame, kept for retransmission. */
  readonly encoded: Uint8Array;
}

/** Announces the sender's ring to nodes outside it, like Corosync's merge detect message. */
export interface AnnouncementFrame {
  readonly type: 'announcement';
  readonly ring: RingId;
  readonly members: readonly NodeId[];
  readonly reachable: readonly NodeId[];
  readonly formats: FormatRange;
}

/** Asks the member that holds the idle token to release it, like Corosync's token hold cancel message. */
export interface ReleaseTokenFrame {
  readonly type: 'release-token';
  readonly ring: RingId;
}

export type RingFrame =
  JoinFrame | CommitTokenFrame | TokenFrame | MessageFrame | AnnouncementFrame | ReleaseTokenFrame;

/** The highest ring sequence number accepted from a peer. No real cluster can reach it. */
export const RING_SEQ_MAX = 2 ** 52;

/**
 * How far a peer's ring sequence number may be ahead of this node's. A larger jump means that the peer is faulty, and
 * following it would irreversibly use up sequence numbers. A node starts at its wall-clock time in milliseconds, so the
 * limit (139 years) must exceed any plausible difference between two clocks.
 */
export const RING_SEQ_JUMP_MAX = 2 ** 42;

export const sameRing = (left: RingId, right: RingId): boolean =>
  left.seq === right.seq && left.representative === right.representative;

/** Formats a ring ID as `seq.representative`, for map keys and display. */
export const ringKey = (ring: RingId): string => `${ring.seq}.${ring.representative}`;
