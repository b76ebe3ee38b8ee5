/** Tests that the fast path for payload messages agrees with the general codec. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeEntry, EntryDecoder, encodeEntry } from './groups/entries.ts';
import { PayloadEncoding } from './payload-encoding.ts';

const group = fc.string({ minLength: 1, maxLength: 128 });
const client = fc.oneof(fc.nat(), fc.maxSafeNat());
const payload = fc.oneof(
  fc.uint8Array({ maxLength: 300 }),
  fc.constantFrom(0, 1, 127, 128, 16_383, 16_384, 70_000, 2_097_152).map((length) => new Uint8Array(length).fill(7)),
);
const message = fc.record({ type: fc.constant('multicast' as const), group, client, payload });

const encodingOf = (each: { readonly group: string; readonly client: number }): PayloadEncoding =>
  new PayloadEncoding(encodeEntry({ type: 'multicast', ...each, payload: new Uint8Array(0) }));

test('encodes the same bytes as the codec and reads the payload back', () => {
  fc.assert(
    fc.property(message, (each) => {
      const encoding = encodingOf(each);
      const head = new Uint8Array(encoding.headLength(each.payload.length));
      expect(encoding.writeHead(head, 0, each.payload.length)).toBe(head.length);
      const bytes = Buffer.concat([head, each.payload]);
      expect(Buffer.compare(bytes, encodeEntry(each))).toBe(0);
      expect(Buffer.compare(encoding.payloadOf(bytes) ?? new Uint8Array(1), each.payload)).toBe(0);
    }),
  );
});

test('shares no memory with its example', () => {
  const example = Buffer.from(encodeEntry({ type: 'multicast', group: 'g', client: 1, payload: new Uint8Array(0) }));
  const encoding = new PayloadEncoding(example);
  const head = encoding.head(5);
  example.fill(0);
  expect(encoding.head(5)).toEqual(head);
});

test('accepts corrupted bytes only if the codec decodes them the same way', () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.integer({ min: 0, max: 255 })), { minLength: 1, maxLength: 3 });
  const short = message.map((each) => ({ ...each, payload: each.payload.subarray(0, 40) }));
  fc.assert(
    fc.property(short, changes, fc.integer({ min: 0, max: 3 }), (each, at, less) => {
      const bytes = Uint8Array.from(encodeEntry(each));
      for (const [place, value] of at) bytes[place % bytes.length] = value;
      const read = encodingOf(each).payloadOf(bytes.subarray(0, bytes.length - less));
      if (read === null) return;
      const entry = decodeEntry(bytes.subarray(0, bytes.length - less));
      expect(entry).toMatchObject({ type: 'multicast', group: each.group, client: each.client });
      expect(entry?.type === 'multicast' && Buffer.compare(entry.payload, read)).toBe(0);
    }),
    { numRuns: 5000 },
  );
});

test('distinguishes messages from many clients and groups in any order', () => {
  const few = fc.constantFrom('a', 'b', 'c', 'd').map((name) => ({ group: name, client: name.charCodeAt(0) }));
  const ofFew = fc.tuple(few, message).map(([sender, each]) => ({ ...each, ...sender }));
  fc.assert(
    fc.property(fc.array(fc.oneof(message, ofFew), { maxLength: 30 }), (all) => {
      const decoder = new EntryDecoder();
      for (const each of all) {
        const decoded = decoder.decode(encodeEntry(each));
        expect(decoded).toMatchObject({ type: 'multicast', group: each.group, client: each.client });
        expect(decoded?.type === 'multicast' && Buffer.compare(decoded.payload, each.payload)).toBe(0);
      }
    }),
  );
});
