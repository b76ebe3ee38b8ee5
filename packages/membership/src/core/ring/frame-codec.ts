/**
 * Encodes and decodes ring frames.
 *
 * Decoding never throws and validates every field, so a faulty member cannot feed the protocol a value outside its
 * types.
 */
import { isIncarnation, isNodeId, type NodeId } from '@nyx/foundation';
import type { ValueOf } from '@nyx/foundation/protobuf';
import type { RingId } from '../../contract.ts';
import * as protocol from '../../protocol/ring.ts';
import {
  type AnnouncementFrame,
  type CommitMember,
  type CommitTokenFrame,
  type FormatRange,
  type JoinFrame,
  type MessageFrame,
  RING_SEQ_MAX,
  type RingFrame,
  type SeqRun,
  type TokenFrame,
} from './frames.ts';

/** Why decoding failed: the bytes are malformed (`undecodable`), or well-formed with impossible values (`invalid`). */
export type FrameDecodeFailure = 'undecodable' | 'invalid';

/** The wire types of frames, as defined in `proto/ring.proto`. */
type FrameBody = NonNullable<ValueOf<typeof protocol.Frame>['body']>;
type BodyOf<Type extends FrameBody['type']> = Extract<FrameBody, { readonly type: Type }>;

/** Encodes any frame except a message frame, which {@link encodeMessage} encodes once. */
export const encodeFrame = (frame: Exclude<RingFrame, MessageFrame>): Uint8Array =>
  protocol.Frame.encode({ body: frameBody(frame) });

/** Builds a message frame, including its `encoded` bytes. */
export function encodeMessage(message: Omit<MessageFrame, 'encoded' | 'type'>): MessageFrame {
  const body = { type: 'message', ...message, recovered: message.recovered ?? NO_BYTES } as const;
  return { type: 'message', ...message, encoded: protocol.Frame.encode({ body }) };
}

const NO_BYTES = new Uint8Array(0);

function frameBody(frame: Exclude<RingFrame, MessageFrame>): FrameBody {
  switch (frame.type) {
    case 'join':
    case 'announcement':
      return { ...frame, formatMin: frame.formats.min, formatMax: frame.formats.max };
    case 'commit-token':
      return { ...frame, members: frame.members.map(memberBody) };
    case 'token':
      return { ...frame, aruMember: frame.aruMember ?? 0 };
    case 'release-token':
      return frame;
  }
}

const NO_HOLDINGS = { filled: false, incarnation: 0, oldRing: null, aru: 0, high: 0, safe: 0, missing: [] };

const memberBody = ({ node, holdings }: CommitMember): BodyOf<'commit-token'>['members'][number] =>
  holdings === null
    ? { node, ...NO_HOLDINGS }
    : { node, filled: true, ...holdings, missing: holdings.missing.flatMap((run) => [run.first, run.last]) };

/** Decodes a frame, or returns the reason for the failure. Byte fields of the result share memory with `bytes`. */
export function decodeFrame(bytes: Uint8Array): RingFrame | FrameDecodeFailure {
  let body: FrameBody | null;
  try {
    body = protocol.Frame.decode(bytes).body;
  } catch {
    return 'undecodable';
  }
  return body === null ? 'undecodable' : (checkedFrame(body, bytes) ?? 'invalid');
}

function checkedFrame(body: FrameBody, encoded: Uint8Array): RingFrame | null {
  switch (body.type) {
    case 'message':
      return message(body, encoded);
    case 'token':
      return token(body);
    case 'join':
      return join(body);
    case 'commit-token':
      return commitToken(body);
    case 'announcement':
      return announcement(body);
    case 'release-token': {
      const ring = ringId(body.ring);
      return ring && { type: 'release-token', ring };
    }
  }
}

const isAscending = (values: readonly number[]): boolean =>
  values.every((value, index) => index === 0 || (values[index - 1] as number) < value);

const isNodeSet = (values: readonly number[]): values is readonly NodeId[] =>
  values.every(isNodeId) && isAscending(values);

const ringId = (ring: BodyOf<'token'>['ring']): RingId | null =>
  ring && ring.seq <= RING_SEQ_MAX && isNodeId(ring.representative)
    ? { seq: ring.seq, representative: ring.representative }
    : null;

const formatRange = ({ formatMin: min, formatMax: max }: BodyOf<'join' | 'announcement'>): FormatRange | null =>
  min >= 1 && min <= max ? { min, max } : null;

function join(body: BodyOf<'join'>): JoinFrame | null {
  const { ringSeq, committedSeq, proc, failed, reachable } = body;
  const formats = formatRange(body);
  if (!isNodeSet(proc) || !isNodeSet(failed) || !isNodeSet(reachable) || !formats) return null;
  if (ringSeq > RING_SEQ_MAX || committedSeq > ringSeq) return null;
  return { type: 'join', ringSeq, committedSeq, proc, failed, reachable, formats };
}

function commitToken(body: BodyOf<'commit-token'>): CommitTokenFrame | null {
  const ring = ringId(body.ring);
  const { rotation, format } = body;
  if (!ring || (rotation !== 1 && rotation !== 2)) return null;
  const members: CommitMember[] = [];
  for (const member of body.members) {
    const valid = commitMember(member);
    if (!valid) return null;
    members.push(valid);
  }
  if (members.length < 2 || !isAscending(members.map((member) => member.node))) return null;
  if (members[0]?.node !== ring.representative) return null;
  return { type: 'commit-token', ring, format, rotation, members };
}

function commitMember(body: BodyOf<'commit-token'>['members'][number]): CommitMember | null {
  const { node, incarnation, aru, high, safe } = body;
  if (!isNodeId(node)) return null;
  if (!body.filled) return { node, holdings: null };
  const oldRing = ringId(body.oldRing);
  const missing = seqRuns(body.missing);
  if (!oldRing || !missing || !isIncarnation(incarnation)) return null;
  const within = missing.every((run) => run.first > aru && run.last < high);
  return safe <= aru && aru <= high && within
    ? { node, holdings: { incarnation, oldRing, aru, high, safe, missing } }
    : null;
}

function seqRuns(ends: readonly number[]): SeqRun[] | null {
  if (ends.length % 2 !== 0) return null;
  const runs: SeqRun[] = [];
  let before = 0;
  for (let index = 0; index < ends.length; index += 2) {
    const first = ends[index] as number;
    const last = ends[index + 1] as number;
    if (first <= before || last < first) return null;
    runs.push({ first, last });
    before = last;
  }
  return runs;
}

function token(body: BodyOf<'token'>): TokenFrame | null {
  const ring = ringId(body.ring);
  const { tokenSeq, seq, aru, aruMember, retransmit, framesInRotation, idleRotations } = body;
  if (!ring || aru > seq || !retransmit.every((missing) => missing <= seq) || !isAscending(retransmit)) return null;
  if (aruMember !== 0 && !isNodeId(aruMember)) return null;
  const aruHolder = aruMember === 0 ? null : aruMember;
  return { type: 'token', ring, tokenSeq, seq, aru, aruMember: aruHolder, retransmit, framesInRotation, idleRotations };
}

function message(body: BodyOf<'message'>, encoded: Uint8Array): MessageFrame | null {
  const ring = ringId(body.ring);
  const { seq, sender, safe, continues, continued, entries } = body;
  if (!ring || seq === 0 || !isNodeId(sender)) return null;
  const recovered = body.recovered.length > 0 ? body.recovered : null;
  if ((recovered === null) === (entries.length === 0)) return null;
  return { type: 'message', ring, seq, sender, safe, continues, continued, entries, recovered, encoded };
}

function announcement(body: BodyOf<'announcement'>): AnnouncementFrame | null {
  const ring = ringId(body.ring);
  const { members, reachable } = body;
  const formats = formatRange(body);
  if (!ring || !isNodeSet(members) || !isNodeSet(reachable) || !formats) return null;
  return members[0] === ring.representative ? { type: 'announcement', ring, members, reachable, formats } : null;
}
