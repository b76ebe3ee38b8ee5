/**
 * Tests the ring frame codec: round trips, robustness against arbitrary bytes, and rejection of invalid values and
 * unsafe integers.
 */
import { incarnation, nodeId } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Frame } from '../../protocol/ring.ts';
import { decodeFrame, encodeFrame, encodeMessage } from './frame-codec.ts';
import type { RingFrame } from './frames.ts';

const node = fc.integer({ min: 1, max: 65_535 }).map(nodeId);
const nodes = (minLength: number) =>
  fc.uniqueArray(node, { minLength, maxLength: 8 }).map((ids) => ids.sort((left, right) => left - right));
const seq = fc.oneof(fc.integer({ min: 0, max: 1000 }), fc.maxSafeNat());
const ringSeq = fc.oneof(fc.integer({ min: 0, max: 1000 }), fc.integer({ min: 0, max: 2 ** 52 }));
const ring = fc.record({ seq: ringSeq, representative: node });
const formats = fc.constantFrom({ min: 1, max: 1 }, { min: 1, max: 2 }, { min: 2, max: 3 });

const holdings = fc
  .record({
    incarnation: fc.integer({ min: 1, max: 2 ** 48 - 1 }).map(incarnation),
    oldRing: ring,
    aru: fc.integer({ min: 0, max: 1000 }),
    gaps: fc.array(fc.record({ skip: fc.integer({ min: 1, max: 9 }), length: fc.integer({ min: 1, max: 9 }) }), {
      maxLength: 5,
    }),
    safe: fc.integer({ min: 0, max: 1000 }),
  })
  .map(({ gaps, safe, ...rest }) => {
    let at = rest.aru;
    const missing = gaps.map(({ skip, length }) => {
      const first = at + skip;
      at = first + length - 1;
      return { first, last: at };
    });
    return { ...rest, high: at + 1, safe: Math.min(safe, rest.aru), missing };
  });

const commitToken = fc
  .record({
    members: nodes(2),
    format: fc.constant(1),
    rotation: fc.constantFrom(1 as const, 2 as const),
    seq: ringSeq,
  })
  .chain(({ members, seq: ringNumber, ...rest }) =>
    fc.array(fc.option(holdings), { minLength: members.length, maxLength: members.length }).map((filled) => ({
      type: 'commit-token' as const,
      ...rest,
      ring: { seq: ringNumber, representative: members[0] ?? nodeId(1) },
      members: members.map((id, index) => ({ node: id, holdings: filled[index] ?? null })),
    })),
  );

const token = fc
  .record({
    ring,
    tokenSeq: seq,
    counts: fc.tuple(seq, seq),
    aruMember: fc.option(node),
    retransmit: fc.uniqueArray(fc.integer({ min: 0, max: 100 }), { maxLength: 9 }),
    framesInRotation: fc.integer({ min: 0, max: 1000 }),
    idleRotations: fc.integer({ min: 0, max: 1000 }),
  })
  .map(({ counts: [left, right], retransmit, ...rest }) => ({
    type: 'token' as const,
    ...rest,
    seq: Math.max(left, right),
    aru: Math.min(left, right),
    retransmit: retransmit.filter((missing) => missing <= Math.max(left, right)).sort((one, other) => one - other),
  }));

const join = fc
  .record({ seqs: fc.tuple(ringSeq, ringSeq), proc: nodes(0), failed: nodes(0), reachable: nodes(0), formats })
  .map(({ seqs, ...frame }) => ({
    type: 'join' as const,
    ringSeq: Math.max(...seqs),
    committedSeq: Math.min(...seqs),
    ...frame,
  }));

const announcement = fc
  .record({ seq: ringSeq, members: nodes(1), reachable: nodes(0), formats })
  .map(({ seq: ringNumber, ...frame }) => ({
    type: 'announcement' as const,
    ring: { seq: ringNumber, representative: frame.members[0] ?? nodeId(1) },
    ...frame,
  }));

const release = ring.map((id) => ({ type: 'release-token' as const, ring: id }));

const message = fc
  .record({
    ring,
    seq: fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER }),
    sender: node,
    safe: fc.boolean(),
    continues: fc.boolean(),
    continued: fc.boolean(),
    entries: fc.array(fc.uint8Array({ maxLength: 300 }), { maxLength: 6 }),
  })
  .map((frame) => encodeMessage({ ...frame, recovered: frame.entries.length === 0 ? new Uint8Array([1, 2]) : null }));

/** Converts byte arrays of any class to plain number arrays, so that they compare equal. */
const plain = (value: unknown): unknown => {
  if (value instanceof Uint8Array) return [...value];
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, plain(each)]));
};

const isSafe = (value: unknown): boolean => {
  if (typeof value === 'number') return Number.isSafeInteger(value);
  if (value instanceof Uint8Array || typeof value !== 'object' || value === null) return true;
  return Object.values(value).every(isSafe);
};

describe('frame codec', () => {
  test('decodes every frame that it encodes', () => {
    fc.assert(
      fc.property(fc.oneof(join, commitToken, token, announcement, release), (frame) => {
        expect(plain(decodeFrame(encodeFrame(frame)))).toEqual(plain(frame));
      }),
      { numRuns: 600 },
    );
    fc.assert(
      fc.property(message, (frame) => {
        expect(plain(decodeFrame(frame.encoded))).toEqual(plain(frame));
      }),
    );
  });

  test('never throws on arbitrary bytes and returns only safe integers', () => {
    const encoded = fc.oneof(
      fc.oneof(join, commitToken, token, announcement, release).map(encodeFrame),
      message.map((frame) => frame.encoded),
      fc.uint8Array({ maxLength: 200 }),
    );
    const changes = fc.array(fc.tuple(fc.nat(), fc.integer({ min: 0, max: 255 })), { maxLength: 6 });
    fc.assert(
      fc.property(encoded, changes, fc.nat(), (bytes, mutations, cut) => {
        const mutated = Uint8Array.from(
          bytes.subarray(0, bytes.length - (cut % 4 === 0 ? cut % (bytes.length + 1) : 0)),
        );
        for (const [at, value] of mutations) if (mutated.length > 0) mutated[at % mutated.length] = value;
        const frame: RingFrame | string = decodeFrame(mutated);
        if (typeof frame === 'string') expect(['undecodable', 'invalid']).toContain(frame);
        else expect(isSafe(frame)).toBe(true);
      }),
      { numRuns: 3000 },
    );
  });
});

describe('invalid frames', () => {
  type Body = NonNullable<Parameters<typeof Frame.encode>[0]['body']>;
  const ring = { seq: 5, representative: 1 };
  const token = { type: 'token', ring, tokenSeq: 1, seq: 9, aru: 2, aruMember: 0, retransmit: [] } as const;
  const rotations = { framesInRotation: 0, idleRotations: 0 };
  const join = { type: 'join', ringSeq: 1, committedSeq: 0, proc: [1], failed: [], reachable: [] } as const;
  const formats = { formatMin: 1, formatMax: 1 };
  const none = { filled: false, incarnation: 0, oldRing: null, aru: 0, high: 0, safe: 0, missing: [] };
  const commitToken = { type: 'commit-token', ring, format: 1, rotation: 1 } as const;
  const flags = { safe: false, continues: false, continued: false };
  const message = { type: 'message', ring, seq: 1, sender: 1, ...flags, recovered: new Uint8Array(0) } as const;
  const members = [1, 2].map((each) => ({ node: each, ...none }));
  const impossible: readonly [string, Body][] = [
    ['an excessive ring sequence number', { type: 'release-token', ring: { seq: 2 ** 53 - 1, representative: 1 } }],
    ['an aru above the highest message', { ...token, ...rotations, aru: 10 }],
    ['unsorted retransmission requests', { ...token, ...rotations, retransmit: [4, 3] }],
    ['a request beyond the highest message', { ...token, ...rotations, retransmit: [10] }],
    ['a duplicate node', { ...join, ...formats, proc: [1, 1] }],
    ['node 0', { ...join, ...formats, proc: [0, 1] }],
    ['a reversed format range', { ...join, formatMin: 2, formatMax: 1 }],
    ['a join whose committed ring is newer than its highest known ring', { ...join, ...formats, committedSeq: 2 }],
    ['a message with sequence number 0', { ...message, seq: 0, entries: [new Uint8Array(1)] }],
    ['a message without content', { ...message, entries: [] }],
    ['a third rotation', { ...commitToken, rotation: 3, members }],
    ['a commit token with one member', { ...commitToken, members: members.slice(0, 1) }],
    [
      'a representative that is not the lowest member',
      { type: 'announcement', ring, members: [2, 3], reachable: [], ...formats },
    ],
  ];
  test.each(impossible)('rejects %s', (_, body) => {
    expect(decodeFrame(Frame.encode({ body }))).toBe('invalid');
  });

  test('an unsafe integer is undecodable', () => {
    const highest = Frame.encode({ body: { ...token, ...rotations, tokenSeq: Number.MAX_SAFE_INTEGER } });
    expect(decodeFrame(highest)).toMatchObject({ tokenSeq: Number.MAX_SAFE_INTEGER });
    expect(decodeFrame(highest.map((byte) => (byte === 0x0f ? 0x1f : byte)))).toBe('undecodable');
  });

  test('an empty frame is undecodable', () => {
    expect(decodeFrame(new Uint8Array(0))).toBe('undecodable');
  });
});
