/** Runs the conformance cases, if they are available. Every case in scope must agree, or differ exactly as listed. */

import { expect, it } from 'vitest';
import { compareCase, expectedResult } from '../tools/compare-case.ts';
import { planForComparison } from '../tools/comparison-shape.ts';
import { CONFORMANCE_DIFFERENCES, differenceDigest } from '../tools/intended-differences.ts';
import { hasCases, publishedCases } from './published-cases.ts';

/** Keeps a reader that refuses too much from passing. */
const IN_SCOPE_AT_LEAST = 472;

it.skipIf(!hasCases)(
  'matches the expected summary, actions, ordering and final status of the conformance cases',
  () => {
    const cases = publishedCases(1);
    for (const { name, folder, model } of cases) {
      const { lines } = compareCase(expectedResult(folder), planForComparison(model));
      expect.soft(differenceDigest(lines), [name, ...lines].join('\n')).toBe(CONFORMANCE_DIFFERENCES[name]?.digest);
    }
    expect(cases.length).toBeGreaterThanOrEqual(IN_SCOPE_AT_LEAST);
    expect(cases.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(CONFORMANCE_DIFFERENCES)));
  },
  60_000,
);
