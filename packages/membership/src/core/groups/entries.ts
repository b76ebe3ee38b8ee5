/**
 * The entries that members multicast in agreed order, and their encoding.
 *
 * Decoding never throws. An invalid entry decodes to `null`, so every member drops it consistently.
 */
import { type Incarnation, isIncarnation, isNodeId, type NodeId } from '@nyx/foundation';
import type { ValueOf } from '@nyx/foundation/protobuf';
import type { AbsentPeerState, GroupLeaveReason } from '../../contract.ts';
import * as protocol from '../../protocol/ring.ts';
import type { GuardKnowledge } from '../guard/guard-ledger.ts';
import { PayloadEncoding } from '../payload-encoding.ts';
import type { SetVotes } from '../quorum/expected-votes.ts';
import { ReceivedEncodings } from '../remembered-encodings.ts';
import { RING_SEQ_MAX } from '../ring/frames.ts';
import type { PeerKnowledge } from '../ring/peer-ledger.ts';

/** Maximum length of a group name, in UTF-16 code units. */
export const GROUP_NAME_LENGTH_MAX = 128;

export interface MulticastEntry {
  readonly type: 'multicast';
  readonly group: string;
  readonly client: number;
  readonly payload: Uint8Array;
}

export interface GroupJoinEntry {
  readonly type: 'group-join';
  readonly group: string;
  readonly client: number;
}

/** Reasons for leaving a group that originate in the client or its connection, as opposed to a node failure. */
export type ClientLeaveReason = Extract<GroupLeaveReason, 'leave' | 'process-died' | 'too-slow'>;

export interface GroupLeaveEntry {
  readonly type: 'group-leave';
  readonly group: string;
  readonly client: number;
  readonly reason: ClientLeaveReason;
}

export interface LocalGroup {
  readonly group: string;
  readonly clients: readonly number[];
}

/**
 * The first entry that a member sends in a new ring: its clients' group memberships and its knowledge of absent peers.
 */
export interface SynchronizationEntry {
  readonly type: 'synchronization';
  readonly groups: readonly LocalGroup[];
  readonly peers: readonly PeerKnowledge[];
  readonly guards: readonly GuardKnowledge[];
  /** The expected votes that the sender has persisted. */
  readonly votes: SetVotes;
  /** True if the sender has seen all nodes since its boot or its last graceful shutdown. */
  readonly allSeen: boolean;
}

/** A state update for a node that is not a member. */
export interface PeerEntry {
  readonly type: 'peer';
  readonly knowledge: PeerKnowledge;
}

/** Publishes the sender's watchdog guarantees, or `null` if it no longer has an armed watchdog. */
export interface GuardEntry {
  readonly type: 'guard';
  readonly guard: GuardKnowledge | null;
}

/** The sender has waited long enough for a lost node's watchdog to have reset that node. */
export interface ResetWaitElapsedEntry {
  readonly type: 'reset-wait-elapsed';
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** Proposes a value for expected votes, or confirms that the sender has persisted it. */
export interface VotesEntry {
  readonly type: 'votes-proposed' | 'votes-stored';
  readonly set: SetVotes;
}

export interface NodeLeaveEntry {
  readonly type: 'node-leave';
}

export type Entry =
  | MulticastEntry
  | GroupJoinEntry
  | GroupLeaveEntry
  | SynchronizationEntry
  | PeerEntry
  | NodeLeaveEntry
  | GuardEntry
  | ResetWaitElapsedEntry
  | VotesEntry;

const LEAVE_REASONS: readonly ClientLeaveReason[] = ['leave', 'process-died', 'too-slow'];
const PEER_STATES: readonly AbsentPeerState[] = ['never-seen', 'lost', 'fenced', 'left'];

/** The wire types of entries, as defined in `proto/ring.proto`. */
type EntryBody = NonNullable<ValueOf<typeof protocol.Entry>['body']>;
type BodyOf<Type extends EntryBody['type']> = Extract<EntryBody, { readonly type: Type }>;
type Wire<Type extends EntryBody['type']> = Omit<BodyOf<Type>, 'type'>;

export const encodeEntry = (entry: Entry): Uint8Array => protocol.Entry.encode({ body: entryBody(entry) });

function entryBody(entry: Entry): EntryBody {
  switch (entry.type) {
    case 'group-leave':
      return { ...entry, reason: LEAVE_REASONS.indexOf(entry.reason) };
    case 'synchronization':
      return { ...entry, peers: entry.peers.map(peerBody) };
    case 'peer':
      return { type: 'peer', ...peerBody(entry.knowledge) };
    case 'guard':
      return { type: 'guard', ...(entry.guard ?? NO_GUARD) };
    case 'votes-proposed':
    case 'votes-stored':
      return { type: entry.type, ...entry.set };
    default:
      return entry;
  }
}

const NO_GUARD = { node: 0, incarnation: 0, watchdogTimeoutMs: 0, detectionMs: 0 };

const peerBody = ({ node, incarnation, ringSeq, state }: PeerKnowledge): Wire<'peer'> => ({
  node,
  incarnation: incarnation ?? 0,
  ringSeq,
  state: PEER_STATES.indexOf(state),
});

/** Decodes an entry, or returns `null` if it is invalid. A decoded payload shares memory with `bytes`. */
export function decodeEntry(bytes: Uint8Array): Entry | null {
  let body: EntryBody | null;
  try {
    body = protocol.Entry.decode(bytes).body;
  } catch {
    return null;
  }
  return body && checkedEntry(body);
}

const NO_BYTES = new Uint8Array(0);

/** Like {@link decodeEntry}, with a fast path for multicasts that differ from an earlier one only in their payload. */
export class EntryDecoder {
  readonly #multicasts = new ReceivedEncodings<Omit<MulticastEntry, 'payload'>>();

  decode(bytes: Uint8Array): Entry | null {
    const read = this.#multicasts.read(bytes);
    if (read !== null) {
      const { group, client } = read.fields;
      return { type: 'multicast', group, client, payload: read.payload };
    }
    const entry = decodeEntry(bytes);
    if (entry?.type === 'multicast') {
      this.#multicasts.remember(new PayloadEncoding(encodeEntry({ ...entry, payload: NO_BYTES })), entry);
    }
    return entry;
  }
}

function checkedEntry(body: EntryBody): Entry | null {
  switch (body.type) {
    case 'multicast':
    case 'group-join':
      return isGroupName(body.group) ? body : null;
    case 'group-leave': {
      const reason = LEAVE_REASONS[body.reason];
      return isGroupName(body.group) && reason ? { ...body, reason } : null;
    }
    case 'synchronization':
      return synchronization(body);
    case 'peer': {
      const knowledge = peerKnowledge(body);
      return knowledge && { type: 'peer', knowledge };
    }
    case 'node-leave':
      return body;
    case 'guard': {
      if (body.watchdogTimeoutMs === 0) return { type: 'guard', guard: null };
      const guard = guardKnowledge(body);
      return guard && { type: 'guard', guard };
    }
    case 'votes-proposed':
    case 'votes-stored':
      return { type: body.type, set: { version: body.version, votes: body.votes } };
    case 'reset-wait-elapsed': {
      const { node, incarnation } = body;
      return isNodeId(node) && isIncarnation(incarnation) ? { type: 'reset-wait-elapsed', node, incarnation } : null;
    }
  }
}

const isGroupName = (name: string): boolean => name.length > 0 && name.length <= GROUP_NAME_LENGTH_MAX;

function synchronization(body: Wire<'synchronization'>): SynchronizationEntry | null {
  const { groups, peers, guards, votes, allSeen } = body;
  const knownPeers = peers.map(peerKnowledge);
  const knownGuards = guards.map(guardKnowledge);
  if (!groups.every(({ group }) => isGroupName(group)) || !isComplete(knownPeers) || !isComplete(knownGuards))
    return null;
  return { type: 'synchronization', groups, peers: knownPeers, guards: knownGuards, votes: votes ?? NO_VOTES, allSeen };
}

const NO_VOTES: SetVotes = { version: 0, votes: 0 };

const isComplete = <Value>(values: readonly (Value | null)[]): values is readonly Value[] => !values.includes(null);

function guardKnowledge({ node, incarnation, watchdogTimeoutMs, detectionMs }: Wire<'guard'>): GuardKnowledge | null {
  if (!isNodeId(node) || !isIncarnation(incarnation) || watchdogTimeoutMs === 0 || detectionMs === 0) return null;
  return { node, incarnation, watchdogTimeoutMs, detectionMs };
}

function peerKnowledge({ node, incarnation, ringSeq, state }: Wire<'peer'>): PeerKnowledge | null {
  const known = PEER_STATES[state];
  if (!isNodeId(node) || !known || ringSeq > RING_SEQ_MAX) return null;
  if (incarnation !== 0 && !isIncarnation(incarnation)) return null;
  return { node, incarnation: incarnation === 0 ? null : incarnation, ringSeq, state: known };
}
