/** Tests cycle breaking in the transition graph: acyclic orderings are all kept, and the result never has a cycle. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { breakLoops } from '../src/graph/loops.ts';
import type { Pair } from '../src/graph/pair.ts';

const COUNT = 8;
const place = fc.nat({ max: COUNT - 1 });
const pairsOf = fc.array(fc.record({ first: place, then: place }), { maxLength: 30 });

/** True if the edges form no cycle. Repeatedly removes the edges whose source has no predecessor. */
function isAcyclic(pairs: readonly Pair[]): boolean {
  let left = [...pairs];
  for (;;) {
    const followers = new Set(left.map(({ then }) => then));
    const next = left.filter(({ first }) => followers.has(first));
    if (next.length === left.length) return left.length === 0;
    left = next;
  }
}

test('keeps acyclic orderings unchanged', () => {
  fc.assert(
    fc.property(pairsOf, (pairs) => {
      const rising = pairs.filter(({ first, then }) => first < then);
      expect(breakLoops(COUNT, rising)).toEqual(rising);
    }),
  );
});

test('returns an acyclic graph for any orderings', () => {
  fc.assert(
    fc.property(pairsOf, (pairs) => {
      expect(isAcyclic(breakLoops(COUNT, pairs))).toBe(true);
    }),
  );
});

test('breaks a cycle at its last ordering marked `yields`', () => {
  const order = (first: number, then: number, yields = false): Pair => ({ first, then, yields });
  const circle = [order(0, 1), order(1, 2, true), order(2, 3), order(3, 0, true)];
  expect(breakLoops(COUNT, circle)).toEqual(circle.slice(0, 3));
});

test('keeps the orderings downstream of a cycle', () => {
  const loop = [
    { first: 1, then: 2 },
    { first: 2, then: 1 },
  ];
  const after = [
    { first: 2, then: 0 },
    { first: 0, then: 5 },
  ];
  expect(breakLoops(COUNT, [...loop, ...after])).toEqual([loop[0], ...after]);
});

test('keeps a vital ordering if the cycle can be broken elsewhere', () => {
  const loop: readonly Pair[] = [
    { first: 0, then: 1, vital: true },
    { first: 1, then: 2 },
    { first: 2, then: 0 },
  ];
  for (let turn = 0; turn < 3; turn += 1) {
    const renamed = loop.map((pair) => ({ ...pair, first: (pair.first + turn) % 3, then: (pair.then + turn) % 3 }));
    expect(breakLoops(3, renamed).some(({ vital }) => vital === true)).toBe(true);
  }
});

test('keeps the orderings downstream of a cycle that has a vital ordering', () => {
  const loop = [
    { first: 1, then: 2 },
    { first: 2, then: 1, vital: true },
  ];
  const after = [
    { first: 2, then: 0 },
    { first: 0, then: 5 },
  ];
  expect(breakLoops(COUNT, [...loop, ...after])).toEqual([loop[1], ...after]);
});
