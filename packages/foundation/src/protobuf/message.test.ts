import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bool, bytes, list, message, oneOf, string, uint32, uint64 } from './index.ts';

const Point = message({ x: [1, uint64], y: [2, uint32] });
const Drawing = message({
  name: [1, string],
  points: [2, list(Point)],
  weights: [3, list(uint64)],
  image: [4, bytes],
  shape: oneOf({ dot: [5, Point], 'two-words': [6, message({ isFilled: [1, bool] })] }),
});
const EMPTY = { name: '', points: [], weights: [], image: new Uint8Array(0), shape: null };

const hex = (text: string): Uint8Array => Buffer.from(text.replaceAll(' ', ''), 'hex');

describe('a decoded message', () => {
  it('has default values for missing fields', () => {
    expect(Drawing.decode(new Uint8Array(0))).toEqual(EMPTY);
  });

  it('skips unknown fields of every wire type', () => {
    const added = '78 ffffffffffffffffff01  79 0102030405060708  7a 02 0102  7b 08 01 7c  7d 01020304';
    expect(Point.decode(hex(`08 07 ${added} 10 01`))).toEqual({ x: 7, y: 1 });
  });

  it('keeps the last of several oneof alternatives', () => {
    expect(Drawing.decode(hex('2a 02 08 07  32 02 08 01')).shape).toEqual({ type: 'two-words', isFilled: true });
  });

  it('has the encoded string, regardless of strings decoded earlier', () => {
    const texts = fc.string({ unit: fc.constantFrom('a', 'b', 'é', '\u{1f4a5}'), maxLength: 4 });
    fc.assert(
      fc.property(fc.array(texts), (names) => {
        for (const name of names) expect(Drawing.decode(Drawing.encode({ ...EMPTY, name })).name).toBe(name);
      }),
    );
    expect(Drawing.decode(Drawing.encode({ ...EMPTY, name: 'é' })).name).toBe('é');
    expect(() => Drawing.decode(hex('0a 01 e9'))).toThrow();
  });
});

it.each([
  ['a number beyond the safe integers', '08 ffffffffffffff1f'],
  ['a varint of more than 64 bits', '08 8080808080808080808000'],
  ['a truncated varint', '08 80'],
  ['a length beyond the end', '7a 05 01'],
  ['a field with the number 0', '00 00'],
  ['an unterminated group', '7b 08 01'],
])('rejects %s', (_, encoded) => {
  expect(() => Point.decode(hex(encoded))).toThrow();
});

it('does not read past the length of a nested message', () => {
  expect(() => Drawing.decode(hex('12 02 08 80  01'))).toThrow();
  expect(() => Drawing.decode(hex('1a 01 80  01'))).toThrow();
});

it('decoding arbitrary bytes either returns a message or throws an Error', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (encoded) => {
      try {
        expect(Object.keys(Drawing.decode(encoded))).toEqual(Object.keys(EMPTY));
      } catch (error) {
        expect(error).toBeInstanceOf(Error);
      }
    }),
    { numRuns: 3000 },
  );
});

describe('encoding', () => {
  it('encodes the next message correctly after a type error', () => {
    expect(() => Drawing.encode({ ...EMPTY, name: 'begun', image: null as never })).toThrow();
    expect(Point.decode(Point.encode({ x: 300, y: 1 }))).toEqual({ x: 300, y: 1 });
  });

  it('does not overwrite earlier results when encoding later messages of any length', () => {
    const lengths = fc.array(fc.oneof(fc.nat({ max: 200 }), fc.nat({ max: 200_000 })), { maxLength: 20 });
    fc.assert(
      fc.property(lengths, (all) => {
        const images = all.map((length, index) => new Uint8Array(length).fill(index));
        const encoded = images.map((image) => Drawing.encode({ ...EMPTY, image, weights: [1, 2, 3] }));
        for (const [index, image] of images.entries()) {
          expect(Buffer.compare(Drawing.decode(encoded[index] ?? image).image, image)).toBe(0);
        }
      }),
    );
  });
});
