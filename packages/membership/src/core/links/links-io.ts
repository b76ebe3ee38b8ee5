/**
 * Inputs and effects of the link layer's state machine.
 *
 * Links are numbered from 0 in configuration order, and link `n` of one node talks to link `n` of every other node.
 * Addresses have no port: each link uses one port that is the same on all nodes.
 */
import { assert, type Incarnation, type NodeId, type NodeName } from '@nyx/foundation';
import type {
  ConflictingPeer,
  DropCounters,
  LinkView,
  PeerSilence,
  PeerTiming,
  RefusedPeer,
  StallView,
  TimingView,
} from '../../contract.ts';
import type { FrameToSend, LinkEvent, RingIntervals } from '../boundary.ts';

/** Maximum number of links between two nodes. */
export const LINKS_MAX = 8;

/** A cluster node and its IPv4 or IPv6 addresses, one per link, in link order. */
export interface LinkedNode {
  readonly id: NodeId;
  readonly name: NodeName;
  readonly addresses: readonly string[];
}

/**
 * How links are chosen for a frame, as in knet: `passive` uses the first link that is up, `active` uses all of them,
 * and `round-robin` alternates. A link that has missed a heartbeat reply is not used alone if another is up.
 */
export type LinkPolicy = 'passive' | 'active' | 'round-robin';

export interface LinksConfiguration {
  readonly self: NodeId;
  readonly incarnation: Incarnation;
  readonly nodes: readonly LinkedNode[];
  readonly timing: Pick<TimingView, 'heartbeatIntervalMs' | 'suspicionTimeoutMs'>;
  /** The ring's intervals, which this node tells its peers together with `timing`. Without them it states no timing. */
  readonly ringIntervals?: RingIntervals;
  readonly policy: LinkPolicy;
  /** The address of each link's multicast group. Absent or empty with the unicast transport. */
  readonly multicastGroups?: readonly string[];
  /** Maximum bytes of incomplete frames buffered per peer. Defaults to 16 MiB. */
  readonly openBytesMax?: number;
  /** Local settings that must be identical on all nodes, with values formatted as shown in rejection messages. */
  readonly settings: Readonly<Record<string, string>>;
}

/** Returns this node's entry in the node list. */
export function selfAmong({ self, nodes }: LinksConfiguration): LinkedNode {
  const node = nodes.find(({ id }) => id === self);
  assert(node, 'this node must be in the node list');
  return node;
}

export type LinksTimer = 'heartbeat';

/**
 * Inputs of the link layer:
 * - `datagram`: a received datagram. After a stall, the caller must deliver all queued datagrams before any timer.
 * - `timer`: a timer fired. `nowMs` shows how late it is.
 * - `send`: frames that the ring wants to send.
 * - `local-address`: a link's socket became usable or unusable.
 * - `flooded`: the socket for a peer is over its budget for unauthenticated datagrams, and may drop the peer's too.
 */
export type LinksInput =
  | {
      readonly type: 'datagram';
      readonly link: number;
      readonly sourceAddress: string;
      readonly bytes: Uint8Array;
      /** True if the datagram was sent to the link's multicast group. */
      readonly isMulticast?: boolean;
      readonly nowMs: number;
    }
  | { readonly type: 'timer'; readonly timer: LinksTimer; readonly nowMs: number }
  | {
      readonly type: 'flooded';
      readonly link: number;
      readonly peerAddress: string;
      readonly isMulticast?: boolean;
      readonly nowMs: number;
    }
  | { readonly type: 'send'; readonly frames: readonly FrameToSend[]; readonly nowMs: number }
  | { readonly type: 'local-address'; readonly link: number; readonly problem: string | null; readonly nowMs: number };

/** A datagram to be sent from the local address of `link` to the link's port at `address`, a peer or a group. */
export interface OutgoingDatagram {
  readonly link: number;
  readonly address: string;
  readonly bytes: Uint8Array;
}

/** Sets the named timer, replacing any earlier deadline. `atMs` uses the same clock as the inputs' `nowMs`. */
export interface LinksTimerRequest {
  readonly timer: LinksTimer;
  readonly atMs: number;
}

/** Diagnostic events for the log and the black box. No decision depends on them. */
export type LinksTrace =
  | { readonly type: 'link-up'; readonly peer: NodeName; readonly link: number; readonly roundTripUs: number | null }
  | { readonly type: 'link-down'; readonly peer: NodeName; readonly link: number; readonly silentMs: number }
  | { readonly type: 'multicast-active' | 'multicast-failed'; readonly peer: NodeName; readonly link: number }
  | { readonly type: 'failed-to-receive'; readonly peer: NodeName }
  | { readonly type: 'session-accepted'; readonly peer: NodeName; readonly incarnation: Incarnation }
  | { readonly type: 'peer-refused'; readonly peer: string; readonly reason: string; readonly count: number }
  | { readonly type: 'duplicate-node'; readonly peer: NodeName; readonly reason: string }
  | { readonly type: 'stalled'; readonly stallMs: number }
  | { readonly type: 'local-address'; readonly link: number; readonly problem: string | null };

/** The effects of one step. Apply them in this order: datagrams, timers, events. Traces can be handled at any time. */
export interface LinksEffects {
  readonly datagrams: readonly OutgoingDatagram[];
  readonly timers: readonly LinksTimerRequest[];
  readonly events: readonly LinkEvent[];
  /** Early warnings about silent peers, for clients that want to react before the ring does. */
  readonly silences: readonly PeerSilence[];
  readonly traces: readonly LinksTrace[];
  /**
   * True if this step sent heartbeats. All nodes wake up for heartbeats, so the caller can save a wake-up by doing work
   * now that is due soon.
   */
  readonly hasBeaten: boolean;
}

/** Mutable {@link LinksEffects}, collected during a step. The datagrams are collected in the sender. */
export interface GatheredEffects {
  readonly timers: LinksTimerRequest[];
  readonly events: LinkEvent[];
  readonly silences: PeerSilence[];
  readonly traces: LinksTrace[];
  hasBeaten: boolean;
}

export const nothingGathered = (): GatheredEffects => ({
  timers: [],
  events: [],
  silences: [],
  traces: [],
  hasBeaten: false,
});

/** A snapshot of the link layer's state. */
export interface LinksView {
  readonly links: readonly LinkView[];
  readonly drops: DropCounters;
  readonly refusedPeers: readonly RefusedPeer[];
  readonly differingTimings: readonly PeerTiming[];
  readonly conflictingPeers: readonly ConflictingPeer[];
  /** Recent stalls of this node's event loop, newest first. */
  readonly stalls: readonly StallView[];
  /** The effective suspicion timeout: the configured value, increased after local event loop stalls. */
  readonly suspicionTimeoutMs: number;
}
