/**
 * Inputs of the membership core. Each step takes one {@link RingInput}.
 *
 * Every input carries `nowMs` from the monotonic clock. After an event loop stall, the caller must first deliver all
 * queued datagrams, then {@link OwnLoopStalled}, and only then expired timers.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { GuardTerms } from '../../contract.ts';
import type { LinkEvent } from '../boundary.ts';
import type { SetVotes } from '../quorum/expected-votes.ts';
import type { ClusterNode, QuorumOptions } from './options.ts';

/** `agreed` delivers a message in total order. `safe` also waits until all members have received it. */
export type DeliveryGuarantee = 'agreed' | 'safe';

/** The core's timers. Arming a timer that is already armed replaces its deadline. */
export type RingTimer =
  | 'token-loss'
  | 'token-retransmit'
  | 'token-hold'
  | 'join'
  | 'consensus'
  | 'commit-retransmit'
  | 'merge'
  | 'synchronization'
  | 'leave';

/** Must be the first input, and is sent exactly once. */
export interface RingStarted {
  readonly type: 'start';
}

export interface TimerFired {
  readonly type: 'timer-fired';
  readonly timer: RingTimer;
}

/** The event loop stalled for `stalledMs`, so missing traffic in that period does not indicate a peer failure. */
export interface OwnLoopStalled {
  readonly type: 'stalled';
  readonly stalledMs: number;
}

/** Confirms that a {@link ReserveRingSeq} request has been written and synced to disk. */
export interface RingSeqReserved {
  readonly type: 'ring-seq-reserved';
  readonly upTo: number;
}

/** A local process joins a group. `client` is its connection number, which a ring process never reuses. */
export interface ClientJoined {
  readonly type: 'client-join';
  readonly client: number;
  readonly group: string;
}

export interface ClientLeft {
  readonly type: 'client-leave';
  readonly client: number;
  readonly group: string;
}

/** A client disconnected and leaves all of its groups. Messages that it has already submitted are still sent. */
export interface ClientGone {
  readonly type: 'client-gone';
  readonly client: number;
  readonly reason: 'process-died' | 'too-slow';
}

/** A message for a group. The core does not copy `payload`, so the caller must not modify it. */
export interface GroupSubmission {
  readonly group: string;
  readonly payload: Uint8Array;
  readonly guarantee: DeliveryGuarantee;
}

/** All messages from one read of a client's socket, in order. */
export interface ClientMulticast {
  readonly type: 'client-multicast';
  readonly client: number;
  readonly messages: readonly GroupSubmission[];
}

/**
 * A client reports that a node was fenced. `incarnation` is `null` if the node was never seen. All members are informed
 * in agreed order.
 */
export interface FencedReported {
  readonly type: 'report-fenced';
  readonly node: NodeId;
  readonly incarnation: Incarnation | null;
}

/** New watchdog guarantees to publish to all members, or `null` if this node has no armed watchdog. */
export interface GuardChanged {
  readonly type: 'guard-changed';
  readonly guard: GuardTerms | null;
}

/** This node has waited long enough for a lost node's watchdog to have reset that node. */
export interface ResetWaitElapsed {
  readonly type: 'reset-wait-elapsed';
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** An operator sets the expected votes. The caller has already validated the value. */
export interface VotesExpected {
  readonly type: 'expect-votes';
  readonly votes: number;
}

/** Confirms that a {@link StoreVotes} request is durable. */
export interface VotesStored {
  readonly type: 'votes-stored';
  readonly set: SetVotes;
}

/** A client cancels wait-for-all, so all nodes count as seen since boot. */
export interface WaitForAllEnded {
  readonly type: 'end-wait-for-all';
  /** Why wait-for-all was canceled. Used only in the log. */
  readonly reason: string;
}

/**
 * The node list in the local configuration file changed. The caller has validated the quorum options. Members apply the
 * change one at a time, so their node lists differ for a while.
 */
export interface NodesChanged {
  readonly type: 'nodes-changed';
  readonly nodes: readonly ClusterNode[];
  readonly quorum: QuorumOptions;
}

/**
 * Requests a graceful leave, after which peers see this node as `left`. The core finishes with a `left-cluster`
 * delivery.
 */
export interface LeaveRequested {
  readonly type: 'leave-cluster';
}

export type RingEvent =
  | LinkEvent
  | RingStarted
  | TimerFired
  | OwnLoopStalled
  | RingSeqReserved
  | ClientJoined
  | ClientLeft
  | ClientGone
  | ClientMulticast
  | FencedReported
  | GuardChanged
  | ResetWaitElapsed
  | VotesExpected
  | VotesStored
  | WaitForAllEnded
  | NodesChanged
  | LeaveRequested;

export type RingInput = RingEvent & { readonly nowMs: number };
