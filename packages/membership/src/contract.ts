/**
 * Public membership types, delivered by the client library and used by every layer above the ring.
 *
 * Each value is a complete, immutable snapshot, not a delta. Arrays are sorted by node ID and then by client ID, so
 * nodes with the same state produce identical values.
 */
import type { Incarnation, NodeId, NodeName } from '@nyx/foundation';

/**
 * Unique ID of a ring. `seq` only increases on a node, even across crashes. `representative` is the member with the
 * lowest node ID. Ring IDs are ordered by `seq`, then by `representative`.
 */
export interface RingId {
  readonly seq: number;
  readonly representative: NodeId;
}

/** A ring member: one incarnation of a node's ring process. */
export interface RingMember {
  readonly node: NodeId;
  readonly name: NodeName;
  readonly incarnation: Incarnation;
}

/**
 * State of a configured node that is not currently a member.
 *
 * - `never-seen`: this partition has not seen the node since this ring process started.
 * - `lost`: the node stopped responding. It may be dead, partitioned or frozen, so its resources must not be taken
 *   over.
 * - `fenced`: a client has reported that this incarnation was fenced.
 * - `left`: the node shut down gracefully and left no unreported resources running.
 */
export type AbsentPeerState = 'never-seen' | 'lost' | 'fenced' | 'left';

export interface AbsentPeer {
  readonly node: NodeId;
  readonly name: NodeName;
  readonly state: AbsentPeerState;
  /** The last known incarnation, or `null` if the node was never seen. */
  readonly incarnation: Incarnation | null;
}

/** A configuration in the sense of extended virtual synchrony: the set of members that agree on the message order. */
export interface RingConfiguration {
  readonly kind: 'regular' | 'transitional';
  readonly ring: RingId;
  readonly members: readonly RingMember[];
}

/**
 * Quorum state. A quorate partition has enough votes to make decisions, but it may not yet take over an absent peer's
 * resources: in a two-node cluster, both sides of a partition are quorate.
 */
export interface QuorumView {
  readonly quorate: boolean;
  readonly votes: number;
  readonly expectedVotes: number;
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  /** The nodes that `wait-for-all` is still waiting for. Empty if it is not blocking quorum. */
  readonly waitingFor: readonly NodeName[];
  /** One sentence that explains why this partition is or is not quorate. */
  readonly reason: string;
}

/** The timing guarantees of a node's armed watchdog. */
export interface GuardTerms {
  /**
   * The timeout that the driver reports. The device resets the node between one and two timeouts after the last feed.
   */
  readonly watchdogTimeoutMs: number;
  /**
   * Upper bound on how long a node that runs resources keeps feeding its watchdog after it is cut off. Measured from
   * when it sent the last heartbeat that a quorum of nodes answered.
   */
  readonly detectionMs: number;
}

/** The watchdog guarantees that a node has published. */
export interface NodeGuard extends GuardTerms {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** The complete membership state, delivered again whenever any part of it changes. */
export interface MembershipView {
  readonly self: RingMember;
  readonly configuration: RingConfiguration;
  readonly absent: readonly AbsentPeer[];
  readonly quorum: QuorumView;
  /** The members and absent nodes that have an armed watchdog. */
  readonly guards: readonly NodeGuard[];
}

/** A process in a group, identified by its node, the node's incarnation and its client ID on that node. */
export interface GroupMember {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  readonly client: number;
}

export type GroupJoinReason = 'join' | 'node-up';
export type GroupLeaveReason = 'leave' | 'node-left' | 'node-down' | 'process-died' | 'too-slow';

/** A change of group membership. All members see it at the same position in the message order. */
export interface GroupConfiguration {
  readonly type: 'configuration';
  readonly kind: 'regular' | 'transitional';
  readonly ring: RingId;
  /**
   * Number of membership changes in any group since this ring formed. It increases monotonically and is the same on all
   * members.
   */
  readonly change: number;
  readonly members: readonly GroupMember[];
  readonly joined: readonly (GroupMember & { readonly reason: GroupJoinReason })[];
  readonly left: readonly (GroupMember & { readonly reason: GroupLeaveReason })[];
}

/** A group message. All members, including the sender, receive messages in the same agreed order. */
export interface GroupMessage {
  readonly type: 'message';
  readonly sender: GroupMember;
  readonly payload: Uint8Array;
}

export type GroupEvent = GroupConfiguration | GroupMessage;

/** One link between this node and a peer. */
export interface LinkView {
  readonly peer: NodeName;
  /** Index of the link in the configuration, starting at 0. */
  readonly link: number;
  readonly localAddress: string;
  readonly peerAddress: string;
  readonly state: 'up' | 'down';
  /** Milliseconds since the link last went up or down. */
  readonly sinceMs: number;
  /** Smoothed round-trip time in microseconds, or `null` before the first reply. */
  readonly roundTripUs: number | null;
  /** How often the link has failed and returned while the peer kept running. */
  readonly flaps: number;
  /**
   * Milliseconds since anything was received from the peer on any link, even if the peer does not receive from this
   * node.
   */
  readonly heardMsAgo: number;
  /**
   * Milliseconds since the last contact with the peer. The peer's moment differs by at most the suspicion timeout, and by
   * at most eight heartbeat intervals. Contact stands still from the peer's removal from the ring until it rejoins.
   */
  readonly contactMsAgo: number;
  /** Milliseconds since the peer last replied to a heartbeat on this link. Present only while the link is down. */
  readonly repliedMsAgo?: number;
  /**
   * Present only while the link is down although the peer's datagrams arrive on it, so that it works in one direction. They
   * have the cluster key, but may be replayed.
   */
  readonly isHeard?: true;
  /** Milliseconds without a reply, excluding this node's stalls. Present only while the link is up but has missed one. */
  readonly unansweredMs?: number;
  /** Why this node cannot use its own address or port of the link. Absent if it can. */
  readonly localProblem?: string;
  /** Present only if this node is configured for multicast. `group` is the IP address of the link's group. */
  readonly multicast?: { readonly group: string; readonly state: MulticastState };
}

/**
 * Whether this node's multicast reaches a peer on a link. In every state but `active`, the peer gets unicast.
 * - `active`: the peer confirms this node's multicast probes.
 * - `unverified`: there is no result yet, or the link is down.
 * - `failed`: unicast reaches the peer, but the probes do not.
 * - `disabled-on-peer`: the peer is configured for unicast, or its release has no multicast.
 */
export type MulticastState = 'active' | 'unverified' | 'failed' | 'disabled-on-peer';

/**
 * Early warning that a member missed a heartbeat on every link, long before it is suspected. Also sent, with `isSilent`
 * false, when that node responds again. A node that is already suspected must have made contact; see `LinkView`.
 */
export interface PeerSilence {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  readonly isSilent: boolean;
}

/** The ring's effective timing settings, in milliseconds. */
export interface TimingView {
  readonly profile: string;
  readonly heartbeatIntervalMs: number;
  /** A peer is suspected after this long without a response on any link. */
  readonly suspicionTimeoutMs: number;
  readonly tokenTimeoutMs: number;
  readonly tokenRetransmitMs: number;
  readonly joinTimeoutMs: number;
  readonly consensusTimeoutMs: number;
  readonly mergeIntervalMs: number;
}

/** Counts of dropped datagrams by reason, such as a wrong key or an unknown sender. */
export interface DropCounters {
  readonly [reason: string]: number;
}

/** A stall of the ring's event loop: a timer ran `stallMs` late. */
export interface StallView {
  readonly agoMs: number;
  readonly stallMs: number;
}

/** A process group and its current members. */
export interface GroupView {
  readonly group: string;
  readonly members: readonly GroupMember[];
}

/** Counters since the ring process started. */
export interface StatisticsView {
  readonly gathers: number;
  readonly tokensReceived: number;
  readonly framesDelivered: number;
  readonly messagesDelivered: number;
  readonly datagramsSent: number;
  readonly datagramsReceived: number;
  /** Number of failed datagram sends, by errno name. */
  readonly sendErrors: Readonly<Record<string, number>>;
  readonly clients: readonly ClientView[];
  /**
   * Number of disconnected clients by cause: `clean`, `process-died`, `too-slow` or `malformed`.
   */
  readonly clientsGone: Readonly<Record<string, number>>;
  /** Number of rejected client requests, by error code. */
  readonly refusals: Readonly<Record<string, number>>;
}

/** A connected client of the ring, identified by its connection number. */
export interface ClientView {
  readonly client: number;
  readonly groups: readonly string[];
  readonly multicasts: number;
  /** Bytes queued for the client that it has not read yet. */
  readonly unreadBytes: number;
  /** True if flow control is currently blocking the client's multicasts. */
  readonly throttled: boolean;
}

/** What the ring does when a supervised process fails: terminate it, restart it, or only report the failure. */
export type SupervisionRecovery = 'quit' | 'restart' | 'report';

/** A process that the ring supervises. */
export interface SupervisedView {
  readonly name: string;
  /**
   * Supervision phase:
   * - `registered`: health checks are not running.
   * - `waiting-for-quorum`: health checks start once the partition is quorate.
   * - `checked`: the process is healthy.
   * - `silent`: the process failed and this was reported.
   * - `ending`: the process failed and is being terminated.
   * - `restarting`: the process exited and is being restarted.
   * - `failed`: no further recovery is attempted.
   */
  readonly phase: 'registered' | 'waiting-for-quorum' | 'checked' | 'silent' | 'ending' | 'restarting' | 'failed';
  readonly sinceMs: number;
  readonly processId: number | null;
  /** Number of times the process has been restarted. */
  readonly instance: number;
  readonly recovery: SupervisionRecovery;
  readonly check: 'event' | 'ping';
  /** Maximum time between heartbeats. With 0, only the exit of the process counts as a failure. */
  readonly intervalMs: number;
  readonly whileQuorate: boolean;
  /** If true, the watchdog is fed only while this process is healthy. */
  readonly vital: boolean;
  /** Reason for the last failure, or empty if the process never failed. */
  readonly reason: string;
}

/** The path of a watchdog device and the timeout to request from its driver. */
export interface WatchdogSettings {
  readonly device: string;
  readonly timeoutMs: number;
}

/** The guarantees of a watchdog that a client has armed. */
export interface WatchdogGuarantee {
  /** The driver's identity, such as `Software Watchdog`. */
  readonly driver: string;
  /** The timeout that the driver uses. */
  readonly timeoutMs: number;
  /** The longest time from sending the last heartbeat that a peer answers to the last feed. */
  readonly lastFeedWithinMs: number;
  /** The time from the last feed to the reset, with a margin, if a test has measured it. */
  readonly measuredResetMs?: number;
}

/** Self-fencing for two nodes with a witness. Each method rejects with `NYX_RING_WATCHDOG_FAILED` and the reason. */
export interface WatchdogOrders {
  /**
   * Arms the device, and feeds it only while a peer answers heartbeats. The order outlasts the client and the ring
   * process, until `disarm` or a reboot. It may be repeated, but not with other settings.
   */
  arm(settings: WatchdogSettings): Promise<WatchdogGuarantee>;
  /** Withdraws the order, if there is one. A watchdog that the ring's own configuration names stays armed. */
  disarm(): Promise<void>;
  /**
   * Stops feeding the armed device, which no client can undo. With `isTest`, the ring also measures the time until the
   * reset. It may be repeated. If the host survives three timeouts, the feeding resumes, and `reset` and `arm` reject.
   */
  reset(isTest: boolean): Promise<void>;
  /**
   * How long the named peer has certainly had no answer to its heartbeats: at most the time since the ring started. If
   * that is less than `enforceMs`, the ring ignores the peer's heartbeats for the remaining time.
   */
  silentMs(peer: string, enforceMs: number): Promise<number>;
}

/** State of this node's watchdog device. */
export interface WatchdogView {
  /** `starved`: the watchdog is armed and deliberately not fed. `unusable`: the device is missing or cannot be used. */
  readonly state: 'fed' | 'starved' | 'unusable';
  readonly timeoutMs: number | null;
  /** Why the watchdog is starved or unusable. Empty while it is fed. */
  readonly reason: string;
  readonly fedMsAgo: number | null;
}

/**
 * A node that has proven that it has the cluster key and a separate quorum. The two nodes cannot form a ring, because
 * only one has the other in its node list.
 */
export interface ConflictingPeer {
  readonly node: NodeId;
  /** The source address of the peer's datagrams. */
  readonly address: string;
  /** True if this node lists the peer and the peer does not list this node. False in the opposite case. */
  readonly isListed: boolean;
}

/** A host that the ring keeps out. */
export interface RefusedPeer {
  /** The node's name, or the source address if the sender is unknown. */
  readonly peer: string;
  readonly reason: string;
  /**
   * Set if the cause is not a differing setting. `duplicate-node`: two hosts run as this node.
   * `ring-state-unwritable`: the local node cannot reserve a ring sequence number for a ring with this peer.
   * `unauthenticated`: the sender has not proved that it has the cluster key, so `peer` and `reason` may be forged.
   */
  readonly cause?: 'duplicate-node' | 'ring-state-unwritable' | 'unauthenticated';
  /** The datagrams name a cluster key that this node does not have. */
  readonly hasOtherKey?: boolean;
}

/** A peer's failure detection settings, in milliseconds. */
export interface PeerTiming {
  readonly peer: string;
  readonly heartbeatIntervalMs: number;
  readonly suspicionTimeoutMs: number;
}

/** The ring status that `nyxctl` shows. It is available even while the manager is down. */
export interface RingStatus {
  readonly cluster: string;
  /** The Nyx version with which `nyxd` was started. A manager that restarts later runs the installed version. */
  readonly version: string;
  readonly membership: MembershipView;
  readonly state: 'gather' | 'commit' | 'recovery' | 'operational';
  readonly links: readonly LinkView[];
  /** When the ages in `links` were taken, on the clock of `process.hrtime`, which all processes of a host share. */
  readonly hostClockMs: number;
  readonly timing: TimingView;
  /**
   * The effective suspicion timeout: the configured value, increased while this node's event loop stalls or its links
   * lose heartbeats.
   */
  readonly suspicionTimeoutMs: number;
  /** Recent stalls of this node's event loop, newest first. */
  readonly stalls: readonly StallView[];
  readonly groups: readonly GroupView[];
  readonly statistics: StatisticsView;
  readonly supervised: readonly SupervisedView[];
  readonly watchdog: WatchdogView;
  readonly realtime: { readonly active: boolean; readonly reason: string };
  readonly drops: DropCounters;
  /** Peers rejected for a reason that an operator must fix, such as a different key, cluster name or local settings. */
  readonly refusedPeers: readonly RefusedPeer[];
  /** Peers whose failure detection settings differed from this node's when they were last heard. */
  readonly differingTimings: readonly PeerTiming[];
  readonly conflictingPeers: readonly ConflictingPeer[];
  readonly manager: {
    readonly state: 'up' | 'restarting' | 'down';
    readonly restarts: number;
    readonly reason: string;
    /** The manager last exited because it could not read its stored state. */
    readonly isStateUnreadable?: boolean;
  };
}
