/**
 * What runs on a simulated node: production cores behind the inputs and effects of a node's shell.
 *
 * Two bodies exist: the whole node, with sealed datagrams over several links, and the ring alone over
 * links that are modelled. The world treats them alike.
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
  RingSeqReserved,
  VotesExpected,
  VotesStored,
  WaitForAllEnded,
} from '@nyx/membership/core/ring/inputs';
import type { MembershipStepper } from '@nyx/membership/core/ring/membership-core';

/** What the world does to a node beside sending it packets. */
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
  | LeaveRequested;

/** Bytes that a node hands to the network, for another node, over one link. */
export interface OutgoingPacket {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: number;
  /** The sender's start; only modelled links look at it. */
  readonly incarnation: Incarnation;
  /** The address at the recipient. */
  readonly address: string;
  /** The address that it leaves from. */
  readonly sourceAddress: string;
  readonly bytes: Uint8Array;
}

/** Bytes on their way. */
export interface Packet extends OutgoingPacket {
  /** Numbers what was sent; what is doubled or recorded on the way keeps its number. */
  readonly id: number;
  readonly sentMs: number;
  /** An attacker has sent it elsewhere than its sender meant it for, as from somebody else, or changed. */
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
  /** Whether there is a socket that the packet comes to. */
  listensFor(packet: Packet): boolean;
  start(nowMs: number): BodyEffects;
  receive(packet: Packet, nowMs: number): BodyEffects;
  fire(timer: string, nowMs: number): BodyEffects;
  /** The loop stood still for `stalledMs`; waiting packets have been received meanwhile. */
  stalled(stalledMs: number, nowMs: number): BodyEffects;
  local(event: LocalEvent, nowMs: number): BodyEffects;
}
