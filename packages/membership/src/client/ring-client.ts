/**
 * Public interface of the client library. A program connects to the ring's Unix socket to watch membership and quorum,
 * join process groups, report fenced nodes and read the ring's status.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { GroupEvent, GroupMember, MembershipView, PeerSilence, RingStatus, WatchdogOrders } from '../contract.ts';
import type { Registry } from '../registry-contract.ts';
import type { SupervisedProcess, SupervisionOptions } from './supervised-process.ts';

export interface RingClientOptions {
  /** Path of the ring's socket. Defaults to `/run/nyx/ring.sock`. */
  readonly socketPath?: string;
  /** Closes the client when aborted. */
  readonly signal?: AbortSignal;
}

/** This process's membership in one process group. */
export interface GroupHandle {
  readonly self: GroupMember;
  /**
   * All configuration changes and messages since this process joined, in agreed order and without gaps. Ends when the
   * process leaves the group. Throws `NYX_RING_CONNECTION_LOST` if the connection to the ring is lost.
   */
  readonly events: AsyncIterable<GroupEvent>;
  /**
   * Sends a message to the group. Resolves when the ring has accepted it, which flow control can delay. The payload is
   * not copied, so do not modify it until then. A `safe` message is delivered only after every ring member has received
   * it. An `agreed` message (the default) does not wait for that.
   */
  multicast(payload: Uint8Array, guarantee?: 'agreed' | 'safe'): Promise<void>;
  leave(): Promise<void>;
}

export interface RingClient {
  /** Yields the current membership view and then every change, until the connection closes. */
  membership(): AsyncIterable<MembershipView>;
  join(group: string): Promise<GroupHandle>;
  status(): Promise<RingStatus>;
  /** Informs all members that this incarnation of a node has been fenced. */
  reportFenced(node: NodeId, incarnation: Incarnation): Promise<void>;
  /**
   * Yields an event when a member misses a heartbeat on every link, and another when it responds again. Such a short
   * gap has many causes: use it only as a cue to probe the node by other means.
   */
  silences(): AsyncIterable<PeerSilence>;
  /**
   * Removes this incarnation of a node from the ring now, without waiting for the suspicion timeout. Use it when the
   * node is known to be dead. If the node responds after all, it rejoins. Has no effect if the node is not a member or
   * has another incarnation.
   */
  giveUp(node: NodeId, incarnation: Incarnation): Promise<void>;
  /**
   * This node's registry. Its requests are rate-limited, and later requests on the same connection wait behind them. Use
   * a separate connection for urgent group messages or heartbeats.
   */
  readonly registry: Registry;
  readonly watchdog: WatchdogOrders;
  /**
   * Registers this process for supervision by the ring, at most once per connection. Health checks begin after `start`.
   */
  supervise(options: SupervisionOptions): Promise<SupervisedProcess>;
  /**
   * Reports whether this node runs any resource that must be active on only one node. Report true before starting such
   * a resource and false after stopping it. The initial value is true. An armed watchdog resets a node that loses
   * quorum while the value is true.
   */
  reportOccupied(occupied: boolean): Promise<void>;
  /**
   * Sets the expected votes, which must be at least the sum of all nodes' votes. Resolves to true once every member has
   * persisted the value and it takes effect, or to false if that takes longer than `withinMs` (default 10000).
   */
  expectVotes(votes: number, withinMs?: number): Promise<boolean>;
  /**
   * Cancels `wait-for-all`: this node behaves as if it had seen all nodes since boot. Call it only if no other node can
   * have run the cluster in the meantime, because the wait prevents split brain when two nodes start while partitioned.
   * Other members learn of the change when the next ring forms. `reason` is logged. Has no effect if the node is not
   * waiting.
   */
  endWaitForAll(reason: string): Promise<void>;
  /** Makes the ring process reload its configuration and key files. Resolves to one sentence per applied change. */
  reloadFiles(): Promise<readonly string[]>;
  /** Rotates the cluster key on all nodes. Resolves once all nodes have deleted the old key. */
  rotateKey(): Promise<readonly string[]>;
  /** Rejects with `NYX_HOST_RESTART_UNSAFE` and the reason if this node could not rejoin after a restart of `nyxd`. */
  checkRestart(): Promise<void>;
  /** Returns the settings from the last start or reload of `nyxd`, as JSON. Its file may have changed since. */
  runningSettings(): Promise<string>;
  /** Asks the ring process to leave the cluster gracefully and exit. Peers see the node as `left`. */
  leaveCluster(): Promise<void>;
  /** Resolves with the reason when the connection closes. */
  readonly closed: Promise<Error>;
  /**
   * Leaves all groups and ends supervision gracefully, after all earlier requests. Await `closed` before exiting, or
   * the ring may treat the process as crashed. That also happens if the ring does not process the disconnect within 2
   * s.
   */
  close(): void;
}
