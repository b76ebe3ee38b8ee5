/**
 * Converts membership views and group events to and from the messages in `proto/client.proto`. Decoding validates them.
 */
import { isIncarnation, isNodeId, isNodeName } from '@nyx/foundation';
import type {
  AbsentPeer,
  AbsentPeerState,
  GroupConfiguration,
  GroupJoinReason,
  GroupLeaveReason,
  GroupMember,
  MembershipView,
  NodeGuard,
  PeerSilence,
  QuorumView,
  RingConfiguration,
  RingId,
  RingMember,
} from '../contract.ts';
import { PayloadEncoding } from '../core/payload-encoding.ts';
import { ClientFrame, RingFrame, type RingFrameBodyOf } from '../protocol/client.ts';

type Configuration = RingFrameBodyOf<'group-configuration'>;
type Membership = RingFrameBodyOf<'membership'>;
type Element<List> = List extends readonly (infer Each)[] ? Each : never;

/** Thrown when a received message violates the protocol. */
export class MalformedFrame extends Error {
  override readonly name = 'MalformedFrame';
}

function required<Value>(value: Value | null, words: string): Value {
  if (value === null) throw new MalformedFrame(`${words} is missing`);
  return value;
}

function checked<From, To extends From>(value: From, is: (value: From) => value is To, words: string): To {
  if (!is(value)) throw new MalformedFrame(`${words} has the invalid value ${JSON.stringify(value)}`);
  return value;
}

const isAnyNodeId = isNodeId as (value: number) => value is RingId['representative'];
const isAnyIncarnation = isIncarnation as (value: number) => value is GroupMember['incarnation'];
const isOneOf =
  <Word extends string>(words: readonly Word[]) =>
  (value: string): value is Word =>
    (words as readonly string[]).includes(value);

const isAbsentState = isOneOf<AbsentPeerState>(['never-seen', 'lost', 'fenced', 'left']);
const isJoinReason = isOneOf<GroupJoinReason>(['join', 'node-up']);
const isLeaveReason = isOneOf<GroupLeaveReason>(['leave', 'node-left', 'node-down', 'process-died', 'too-slow']);

function decodeRing(ring: Configuration['ring']): RingId {
  const { seq, representative } = required(ring, 'a ring id');
  return { seq, representative: checked(representative, isAnyNodeId, 'a representative') };
}

/** Decodes and validates a group member. */
export function decodeGroupMember(member: RingFrameBodyOf<'welcome'>['self']): GroupMember {
  const { node, incarnation, client } = required(member, 'a group member');
  return {
    node: checked(node, isAnyNodeId, 'a node id'),
    incarnation: checked(incarnation, isAnyIncarnation, 'an incarnation'),
    client,
  };
}

const NO_BYTES = new Uint8Array(0);

/** Returns the precomputed frame header for delivering one sender's messages to a group. */
export const groupMessageEncoding = (group: string, sender: GroupMember): PayloadEncoding =>
  new PayloadEncoding(
    RingFrame.encode({ request: 0, body: { type: 'group-message', group, sender, payload: NO_BYTES } }),
  );

/** Returns the precomputed frame header for a client's `agreed` multicasts to a group. */
export const multicastFrameEncoding = (group: string): PayloadEncoding =>
  new PayloadEncoding(
    ClientFrame.encode({ request: 0, body: { type: 'multicast', group, payload: NO_BYTES, safe: false } }),
  );

export function encodeGroupConfiguration(group: string, configuration: GroupConfiguration): Configuration {
  const { kind, ring, change, members, joined, left } = configuration;
  const withReason = ({ reason, ...member }: GroupMember & { readonly reason: string }) => ({ member, reason });
  return {
    type: 'group-configuration',
    group,
    transitional: kind === 'transitional',
    ring,
    members,
    joined: joined.map(withReason),
    left: left.map(withReason),
    change,
  };
}

export function decodeGroupConfiguration({
  transitional,
  ring,
  change,
  members,
  joined,
  left,
}: Configuration): GroupConfiguration {
  return {
    type: 'configuration',
    kind: transitional ? 'transitional' : 'regular',
    ring: decodeRing(ring),
    change,
    members: members.map(decodeGroupMember),
    joined: joined.map(({ member, reason }) => ({
      ...decodeGroupMember(member),
      reason: checked(reason, isJoinReason, 'a join reason'),
    })),
    left: left.map(({ member, reason }) => ({
      ...decodeGroupMember(member),
      reason: checked(reason, isLeaveReason, 'a leave reason'),
    })),
  };
}

export function encodeMembership({ self, configuration, absent, quorum, guards }: MembershipView): Membership {
  return {
    type: 'membership',
    self,
    transitional: configuration.kind === 'transitional',
    ring: configuration.ring,
    members: configuration.members,
    absent: absent.map((peer) => ({ ...peer, incarnation: peer.incarnation ?? 0 })),
    quorum,
    guards,
  };
}

export function decodeMembership(membership: Membership): MembershipView {
  const { self, transitional, ring, members, absent, quorum, guards } = membership;
  const configuration: RingConfiguration = {
    kind: transitional ? 'transitional' : 'regular',
    ring: decodeRing(ring),
    members: members.map(decodeRingMember),
  };
  return {
    self: decodeRingMember(required(self, 'the local member')),
    configuration,
    absent: absent.map(decodeAbsentPeer),
    quorum: decodeQuorum(required(quorum, 'the quorum')),
    guards: guards.map(decodeGuard),
  };
}

export const decodeSilence = ({ node, incarnation, isSilent }: RingFrameBodyOf<'silence'>): PeerSilence => ({
  node: checked(node, isAnyNodeId, 'a node id'),
  incarnation: checked(incarnation, isAnyIncarnation, 'an incarnation'),
  isSilent,
});

const decodeRingMember = ({ node, name, incarnation }: Element<Membership['members']>): RingMember => ({
  node: checked(node, isAnyNodeId, 'a node id'),
  name: checked(name, isNodeName, 'a node name'),
  incarnation: checked(incarnation, isAnyIncarnation, 'an incarnation'),
});

const decodeAbsentPeer = ({ node, name, state, incarnation }: Element<Membership['absent']>): AbsentPeer => ({
  node: checked(node, isAnyNodeId, 'a node id'),
  name: checked(name, isNodeName, 'a node name'),
  state: checked(state, isAbsentState, 'the state of an absent peer'),
  incarnation: incarnation === 0 ? null : checked(incarnation, isAnyIncarnation, 'an incarnation'),
});

const decodeGuard = (guard: Element<Membership['guards']>): NodeGuard => ({
  ...guard,
  node: checked(guard.node, isAnyNodeId, 'a node id'),
  incarnation: checked(guard.incarnation, isAnyIncarnation, 'an incarnation'),
});

const decodeQuorum = (quorum: NonNullable<Membership['quorum']>): QuorumView => ({
  ...quorum,
  waitingFor: quorum.waitingFor.map((name) => checked(name, isNodeName, 'a node name')),
});
