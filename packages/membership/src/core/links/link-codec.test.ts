import { incarnation } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeLinkMessage, encodeLinkMessage, FRAGMENTS_MAX, type LinkMessage } from './link-codec.ts';

const bytes = (length: number): fc.Arbitrary<Uint8Array> => fc.uint8Array({ minLength: length, maxLength: length });
const count = fc.nat({ max: Number.MAX_SAFE_INTEGER });
const positive = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
const word = fc.nat({ max: 2 ** 32 - 1 });
const duration = fc.integer({ min: 1, max: 2 ** 32 - 1 });

const encoded = (...sent: LinkMessage[]): Uint8Array => Buffer.concat(sent.flatMap(encodeLinkMessage));

const fragments = fc
  .record({
    frameSeq: positive,
    count: fc.integer({ min: 1, max: FRAGMENTS_MAX }),
    place: fc.nat(),
    bytes: fc.uint8Array(),
  })
  .map(({ place, ...rest }) => ({ type: 'fragment' as const, index: place % rest.count, ...rest }));

const messages: fc.Arbitrary<LinkMessage> = fc.oneof(
  fragments,
  fc.record({
    type: fc.constant('heartbeat' as const),
    seq: positive,
    echoSeq: count,
    echoHeldUs: count,
    contactAgeMs: count,
    echoSession: word,
    paddingBytes: fc.nat({ max: 3000 }),
    longestArrived: word,
    flooded: fc.boolean(),
    asks: fc.boolean(),
    multicast: fc.option(fc.record({ round: fc.nat(), longestArrived: fc.nat() })),
  }),
  fc.record({
    type: fc.constant('hello' as const),
    incarnation: fc.integer({ min: 1, max: 2 ** 48 - 1 }).map(incarnation),
    challenge: bytes(16),
    echo: fc.oneof(bytes(0), bytes(16)),
    acceptedSession: fc.oneof(bytes(0), bytes(16)),
    formats: fc.array(word, { maxLength: 5 }),
    settingsDigest: bytes(16),
    keyIds: fc.array(fc.stringMatching(/^[0-9a-f]{8}$/), { maxLength: 16 }),
    timing: fc.option(
      fc.record({
        heartbeatIntervalMs: duration,
        suspicionTimeoutMs: duration,
        tokenHoldMs: duration,
        tokenRetransmitMs: duration,
        joinTimeoutMs: duration,
        mergeIntervalMs: duration,
      }),
    ),
  }),
  fc.record({
    type: fc.constant('settings-report' as const),
    quorate: fc.boolean(),
    denies: fc.boolean(),
    echo: bytes(16),
    settings: fc.dictionary(fc.string(), fc.string()).map((settings) => new Map(Object.entries(settings))),
  }),
);

/** Converts the message's byte arrays to plain arrays, so that equal bytes compare as equal. */
function comparable(value: unknown): unknown {
  if (value instanceof Uint8Array) return [...value];
  if (Array.isArray(value)) return value.map(comparable);
  if (typeof value !== 'object' || value === null || value instanceof Map) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, comparable(each)]));
}

describe('link messages', () => {
  it('survive an encode and decode round trip', () => {
    fc.assert(
      fc.property(messages, (message) => {
        expect(comparable(decodeLinkMessage(encoded(message)))).toEqual(comparable(message));
      }),
    );
  });

  it('decode concatenated frames as one batch', () => {
    fc.assert(
      fc.property(fc.array(fragments, { minLength: 2, maxLength: 5 }), (several) => {
        const whole = several.map((fragment) => ({ ...fragment, index: 0, count: 1 }));
        const message: LinkMessage = { type: 'fragments', fragments: whole };
        expect(comparable(decodeLinkMessage(encoded(...whole)))).toEqual(comparable(message));
        expect(comparable(decodeLinkMessage(encoded(message)))).toEqual(comparable(message));
      }),
    );
  });

  it('decode to null if a partial frame is batched with other frames', () => {
    const part = { type: 'fragment' as const, frameSeq: 1, index: 0, count: 2, bytes: new Uint8Array(3) };
    expect(decodeLinkMessage(encoded(part, { ...part, frameSeq: 2, count: 1 }))).toBeNull();
  });

  it('never throw on random or corrupted bytes', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (garbage) => {
        decodeLinkMessage(garbage);
      }),
      { numRuns: 2000 },
    );
    fc.assert(
      fc.property(messages, fc.nat(), fc.nat({ max: 255 }), (message, place, value) => {
        const changed = encoded(message);
        if (changed.length > 0) changed[place % changed.length] = value;
        const decoded = decodeLinkMessage(changed);
        if (decoded?.type === 'fragment') expect(decoded.index).toBeLessThan(decoded.count);
      }),
      { numRuns: 2000 },
    );
  });

  it('are rejected if a number is not a safe integer', () => {
    const unsafe = Uint8Array.from([0x12, 0x0b, 0x08, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01]);
    expect(decodeLinkMessage(unsafe)).toBeNull();
  });
});
