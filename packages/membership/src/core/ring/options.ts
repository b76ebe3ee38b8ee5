/** Options of the membership core, set when the ring process starts. */
import type { Incarnation, NodeId, NodeName } from '@nyx/foundation';
import type { TimingView } from '../../contract.ts';
import type { SetVotes } from '../quorum/expected-votes.ts';

/** A node in the cluster configuration. */
export interface ClusterNode {
  readonly id: NodeId;
  readonly name: NodeName;
  /** The node's quorum votes. The default is 1. */
  readonly votes: number;
}

export interface QuorumOptions {
  /** Corosync's `two_node`: one node alone is quorate. Requires exactly two nodes with one vote each. */
  readonly twoNode: boolean;
  /**
   * Corosync's `wait_for_all`: after a boot or graceful shutdown, there is no quorum until all nodes have been members
   * at once.
   */
  readonly waitForAll: boolean;
  /** Expected votes, or `null` to use the sum of all nodes' votes. */
  readonly expectedVotes: number | null;
}

/** The timing settings that the ring layer uses. The others belong to the link layer. */
export interface RingTiming
  extends Pick<
    TimingView,
    'tokenTimeoutMs' | 'tokenRetransmitMs' | 'joinTimeoutMs' | 'consensusTimeoutMs' | 'mergeIntervalMs'
  > {
  /** Added to the token timeout for each member beyond two. */
  readonly tokenCoefficientMs: number;
  /** How long the representative holds the token of an idle ring. Less than a third of the token timeout. */
  readonly tokenHoldMs: number;
  /** In a two-node ring, how long a member holds the token after a short message, in case a reply follows. */
  readonly tokenLingerMs: number;
}

export interface RingLimits {
  /** Maximum frame size in bytes. The link layer fragments frames into datagrams. */
  readonly frameBytesMax: number;
  /** Maximum frames and bytes that one member sends per token visit. */
  readonly framesPerVisitMax: number;
  readonly bytesPerVisitMax: number;
  /** Maximum frames that all members together send per token rotation. */
  readonly framesPerRotationMax: number;
  /** Maximum frames that may be sent beyond the last one received by all members. */
  readonly framesOutstandingMax: number;
  /**
   * A member is marked as failed after it has blocked `aru` for this many token rotations (Corosync's
   * `fail_recv_const`).
   */
  readonly stuckRotationsMax: number;
  /** After this many frames a new ring is formed, which restarts sequence numbers at 1. */
  readonly ringFramesMax: number;
  /** Maximum size of a client message. */
  readonly messageBytesMax: number;
  /** A client with a larger send backlog is throttled until the backlog falls to half of this. */
  readonly clientBacklogBytesMax: number;
}

export interface MembershipOptions {
  readonly self: NodeId;
  /** The incarnation of this ring process. */
  readonly incarnation: Incarnation;
  /** All cluster nodes, including this one, in any order. */
  readonly nodes: readonly ClusterNode[];
  readonly quorum: QuorumOptions;
  readonly timing: RingTiming;
  readonly limits: RingLimits;
  /** The last ring sequence reservation on disk, or 0 if there is none. */
  readonly reservedRingSeq: number;
  /** True if `remember-wait-for-all` was requested since this host booted, with no later `forget-boot`. */
  readonly waitForAllSatisfied: boolean;
  /** The expected votes that an operator set at runtime, as read from disk, or `null`. */
  readonly setVotes?: SetVotes | null;
  /** The range of ring protocol versions that this process supports. */
  readonly formats: { readonly min: number; readonly max: number };
}

/** Default limits, suitable for a few nodes on a LAN. */
export const DEFAULT_RING_LIMITS: RingLimits = {
  frameBytesMax: 60_000,
  framesPerVisitMax: 32,
  bytesPerVisitMax: 262_144,
  framesPerRotationMax: 64,
  framesOutstandingMax: 256,
  stuckRotationsMax: 2500,
  ringFramesMax: 2 ** 48,
  messageBytesMax: 16_777_216,
  clientBacklogBytesMax: 4_194_304,
};

/** The current ring protocol version, and so far the only one. */
export const RING_FORMAT = 1;
