import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FRAME_BYTES_MAX, FrameReader, LENGTH_BYTES, writeLength } from './frame-stream.ts';

const framed = (content: Uint8Array): Uint8Array => {
  const frame = new Uint8Array(LENGTH_BYTES + content.length);
  writeLength(frame, 0, content.length);
  frame.set(content, LENGTH_BYTES);
  return frame;
};

test('reassembles frames regardless of how the stream is split', () => {
  fc.assert(
    fc.property(
      fc.array(fc.uint8Array({ maxLength: 300 }), { maxLength: 12 }),
      fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 }),
      (contents, cuts) => {
        const stream = Buffer.concat(contents.map(framed));
        const reader = new FrameReader();
        const read: (Uint8Array | 'too-long')[] = [];
        for (let at = 0, turn = 0; at < stream.length; turn += 1) {
          const length = cuts[turn % cuts.length] ?? 1;
          reader.push(stream.subarray(at, at + length));
          at += length;
          // Read only after every third chunk, so that chunks accumulate.
          if (turn % 3 === 0) for (let frame = reader.next(); frame !== null; frame = reader.next()) read.push(frame);
        }
        for (let frame = reader.next(); frame !== null; frame = reader.next()) read.push(frame);
        expect(read.map((frame) => (frame === 'too-long' ? frame : [...frame]))).toEqual(
          contents.map((content) => [...content]),
        );
      },
    ),
  );
});

test('uses few buffers for a frame that arrives byte by byte', () => {
  const bytes = 300_000;
  const reader = new FrameReader();
  const head = new Uint8Array(LENGTH_BYTES);
  writeLength(head, 0, bytes + 1);
  reader.push(head);
  for (let each = 0; each < bytes; each += 1) reader.push(Uint8Array.of(each & 255));
  expect(reader.next()).toBeNull();
  expect(reader.chunkCount).toBeLessThan(bytes / 1000);
  reader.push(Uint8Array.of(7));
  expect(reader.next()).toHaveLength(bytes + 1);
  expect(reader.chunkCount).toBeLessThan(2);
});

test('rejects an excessive length before the frame body arrives', () => {
  const reader = new FrameReader();
  const head = new Uint8Array(LENGTH_BYTES);
  writeLength(head, 0, FRAME_BYTES_MAX + 1);
  reader.push(head);
  expect(reader.next()).toBe('too-long');
});
