/**
 * The face of the client library. A program connects to the ring's unix socket, watches membership and
 * quorum, joins groups, reports what it has isolated and shows the ring's status.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { GroupEvent, GroupMember, MembershipView, PeerSilence, RingStatus } from '../contract.ts';
import type { SupervisedProcess, SupervisionOptions } from './supervised-process.ts';

export interface RingClientOptions {
  /** The ring's socket; `/run/nyx/ring.sock` by default. */
  readonly socketPath?: string;
  /** Ends everything this client does. */
  readonly signal?: AbortSignal;
}

/** Membership of one process group. */
export interface GroupHandle {
  readonly self: GroupMember;
  /**
   * Configurations and messages in the agreed order, without a gap, from this process's own joining on.
   * Ends when the group is left; throws `NYX_RING_CONNECTION_LOST` when the ring is gone.
   */
  readonly events: AsyncIterable<GroupEvent>;
  /**
   * Resolves when the ring has taken the message over; it waits while the ring holds senders back. Until then the
   * payload must not be written to: it is not copied. A `safe` message is
   * delivered to anyone only once every member of the ring has received it; `agreed`, the default, does not wait for that.
   */
  multicast(payload: Uint8Array, guarantee?: 'agreed' | 'safe'): Promise<void>;
  leave(): Promise<void>;
}

export interface RingClient {
  /** The present view first, then every change, until the connection ends. */
  membership(): AsyncIterable<MembershipView>;
  join(group: string): Promise<GroupHandle>;
  status(): Promise<RingStatus>;
  /** Tells every member that this incarnation of a node was isolated, by whoever isolated it. */
  reportFenced(node: NodeId, incarnation: Incarnation): Promise<void>;
  /**
   * Each member that misses a heartbeat on every link, from now on, and each that answers after that. Silence of so little time has many causes:
   * it is when to look at a node by other means, and nothing else follows from it.
   */
  silences(): AsyncIterable<PeerSilence>;
  /**
   * Has the ring go on without this start of a node now, instead of once it has been silent for the suspicion timeout. For whoever knows by
   * other means that it is dead. One that answers after all is let in again. Changes nothing where the node is no member, or in another start.
   */
  giveUp(node: NodeId, incarnation: Incarnation): Promise<void>;
  /**
   * The status at once and then every `intervalMs` (1000 by default, 50 at least), until the connection ends. A program that
   * is slow to read is given fewer.
   */
  watchStatus(intervalMs?: number): AsyncIterable<RingStatus>;
  /** Puts this process under the ring's supervision; one process a connection. It is checked once it has called `start`. */
  supervise(options: SupervisionOptions): Promise<SupervisedProcess>;
  /**
   * Tells whether anything runs on this node that must run once in the cluster; say so before it is started, and after it has
   * stopped. Until it is told, something may. An armed watchdog resets a node that runs something and lost its quorum.
   */
  tellOccupied(occupied: boolean): Promise<void>;
  /**
   * Sets the expected votes of the quorum; at least the votes of all nodes. Settles with true once they are in force, which is
   * once they are durable on every member, and with false where that is still under way after `withinMs` (10000 by default).
   */
  expectVotes(votes: number, withinMs?: number): Promise<boolean>;
  /**
   * Ends the wait for all nodes after a start (`wait-for-all`): this node counts all as seen since its boot, as if they had been.
   * Only for whoever knows by other means that nobody else went on without it: the wait is what keeps two nodes that start apart from
   * acting both. The other members of the present ring are not told, those of the next one are. `reason` goes to the log. Changes nothing where the
   * wait is over, or none was configured.
   */
  endWaitForAll(reason: string): Promise<void>;
  /** Has the ring's process read its files again, and settles with what was taken over, in sentences. */
  reloadFiles(): Promise<readonly string[]>;
  /** Has the shared key replaced on all nodes, and settles once all have forgotten the former one. */
  rotateKey(): Promise<readonly string[]>;
  /** Asks the ring to take leave in order (peers see `left`) and to end. */
  leaveCluster(): Promise<void>;
  /** Settles when the connection has ended, with the reason. */
  readonly closed: Promise<Error>;
  /**
   * Leaves all groups and the supervision in order, behind what was sent before. A program that ends itself awaits `closed` first:
   * until then the ring may take it for dead, as it does where it has not come to the farewell within 2 s.
   */
  close(): void;
}
