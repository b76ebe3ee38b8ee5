/** Runs the conformance cases, if they are available. Every case in scope must agree, or differ exactly as listed. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planForComparison } from '../tools/comparison-shape.ts';
import { CONFORMANCE_DIFFERENCES, differenceDigest, differenceLines } from '../tools/intended-differences.ts';
import { hasCases, publishedCases, SUITE } from './published-cases.ts';

/** Keeps a reader that refuses too much from passing. */
const IN_SCOPE_AT_LEAST = 557;

it.skipIf(!hasCases)(
  'matches the expected summary, actions, ordering and final status of the conformance cases',
  async () => {
    const { compareCase } = await import(join(SUITE, 'compare.mjs'));
    const cases = publishedCases(1);
    for (const { name, model } of cases) {
      const expected = JSON.parse(readFileSync(join(SUITE, 'cases', name, 'expected.json'), 'utf8'));
      const { levels, diff } = compareCase(expected, JSON.parse(JSON.stringify(planForComparison(model))));
      // Additional orderings alone are no disagreement.
      const agrees = levels.L1 && levels.L2 && levels.L3 && levels.F;
      const lines = agrees ? [] : [diff.summary, diff.real, diff.order, diff.final].flatMap(differenceLines);
      expect.soft(diff.order.error, name).toBeUndefined();
      expect.soft(differenceDigest(lines), [name, ...lines].join('\n')).toBe(CONFORMANCE_DIFFERENCES[name]?.digest);
    }
    expect(cases.length).toBeGreaterThanOrEqual(IN_SCOPE_AT_LEAST);
    expect(cases.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(CONFORMANCE_DIFFERENCES)));
  },
  60_000,
);
