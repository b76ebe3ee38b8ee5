/**
 * Interface between the link layer and the ring layer.
 *
 * The link layer turns datagrams from several networks into frames from known peers: it decrypts them, rejects replays
 * and reassembles fragments. It also reports unreachable peers. The ring layer provides membership and message
 * ordering, and knows nothing about addresses, keys or sockets.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';

/** A complete ring protocol frame from a peer with a verified session. Frames may be lost, duplicated or reordered. */
export interface PeerFrame {
  readonly type: 'peer-frame';
  readonly from: NodeId;
  readonly incarnation: Incarnation;
  readonly frame: Uint8Array;
}

/** Heartbeats to this peer have timed out on every link. The ring adds the peer to the failed set immediately. */
export interface PeerSuspected {
  readonly type: 'peer-suspected';
  readonly node: NodeId;
}

/**
 * The longest times that may pass between a peer's ring protocol frames without one of this node's timeouts expiring.
 * Nodes exchange them, so that nodes with different timing settings can share a ring.
 */
export interface RingIntervals {
  readonly tokenHoldMs: number;
  readonly tokenRetransmitMs: number;
  readonly joinTimeoutMs: number;
  readonly mergeIntervalMs: number;
}

/**
 * This incarnation of a peer responds on at least one link. Always precedes any {@link PeerFrame} from that
 * incarnation.
 */
export interface PeerReachable {
  readonly type: 'peer-reachable';
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  /** The intervals that the peer needs. Absent if the peer has not stated any. */
  readonly intervals?: RingIntervals;
}

export type LinkEvent = PeerFrame | PeerSuspected | PeerReachable;

/**
 * A frame for one peer or for all reachable peers. The link layer chooses the link, and fragments and encrypts the
 * frame.
 */
export interface FrameToSend {
  readonly to: NodeId | 'all';
  readonly frame: Uint8Array;
  /**
   * Set on the first transmission of an ordered message, which may go to the multicast group and then reach other nodes
   * too. Tokens, retransmissions and membership frames are always unicast, so no multicast failure can stop the ring.
   */
  readonly mayMulticast?: true;
}
