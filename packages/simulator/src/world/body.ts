/**
 * The protocol stack of a simulated node: production state machines behind the inputs and effects of the node's I/O
 * shell.
 *
 * There are two implementations: the full stack with encrypted datagrams over several links, and the ring protocol
 * alone over modeled links. The simulator treats both alike.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { LinksTrace } from '@nyx/membership/core/links/links-io';
import type { GivenUp, NodeDelivery } from '@nyx/membership/core/node';
import type { PersistRequest, RingTrace } from '@nyx/membership/core/ring/effects';
import type {
  ClientGone,
  ClientJoined,
  ClientLeft,
  ClientMulticast,
  FencedReported,
  GuardChanged,
  LeaveRequested,
  NodesChanged,
  RingSeqReserved,
  VotesExpected,
  VotesStored,
  WaitForAllEnded,
} from '@nyx/membership/core/ring/inputs';
import type { MembershipStepper } from '@nyx/membership/core/ring/membership-core';

/** An input to a node other than a packet or a timer. */
export type LocalEvent =
  | RingSeqReserved
  | VotesExpected
  | VotesStored
  | WaitForAllEnded
  | GuardChanged
  | ClientJoined
  | ClientLeft
  | ClientGone
  | ClientMulticast
  | FencedReported
  | GivenUp
  | NodesChanged
  | LeaveRequested;

/** A packet that a node sends to another node over one link. */
export interface OutgoingPacket {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: number;
  /**
   * The sender's incarnation. Only the simplified link model reads this field on receipt; the real link layer does not.
   */
  readonly incarnation: Incarnation;
  /** The destination address. */
  readonly address: string;
  /** The source address. */
  readonly sourceAddress: string;
  readonly bytes: Uint8Array;
  /** True for one recipient's copy of a multicast datagram. Each copy is delayed or lost independently. */
  readonly isMulticast?: boolean;
}

/** A packet in flight. */
export interface Packet extends OutgoingPacket {
  /** A serial number assigned when the packet is sent. Duplicated and replayed copies keep the original's ID. */
  readonly id: number;
  readonly sentMs: number;
  /** True if an attacker redirected the packet, spoofed its source or modified it. */
  readonly isMisdirected?: boolean;
}

export interface TimerRequest {
  readonly timer: string;
  readonly atMs: number | null;
}

export interface BodyEffects {
  readonly persist: readonly PersistRequest[];
  readonly send: readonly OutgoingPacket[];
  readonly timers: readonly TimerRequest[];
  readonly deliver: readonly NodeDelivery[];
  readonly trace: readonly (RingTrace | LinksTrace)[];
}

export interface Body {
  readonly membership: MembershipStepper;
  /** True if the node has a socket bound to the packet's destination. */
  listensFor(packet: Packet): boolean;
  start(nowMs: number): BodyEffects;
  receive(packet: Packet, nowMs: number): BodyEffects;
  fire(timer: string, nowMs: number): BodyEffects;
  /**
   * Reports that the event loop stalled for `stalledMs`. Packets queued during the stall have already been passed in.
   */
  stalled(stalledMs: number, nowMs: number): BodyEffects;
  local(event: LocalEvent, nowMs: number): BodyEffects;
}
