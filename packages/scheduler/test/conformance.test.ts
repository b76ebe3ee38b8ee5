/** Runs the conformance cases, if they are available. Every case in scope must pass. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planForComparison } from '../tools/comparison-shape.ts';
import { hasCases, publishedCases, SUITE } from './published-cases.ts';

/** Keeps a reader that refuses too much from passing. */
const IN_SCOPE_AT_LEAST = 557;
const FINAL_STATUS_AT_LEAST = 555;

it.skipIf(!hasCases)(
  'matches the expected summary, actions, ordering and final status of the conformance cases',
  async () => {
    const { compareCase } = await import(join(SUITE, 'compare.mjs'));
    const results = publishedCases(1).map(({ name, model }) => {
      const expected = JSON.parse(readFileSync(join(SUITE, 'cases', name, 'expected.json'), 'utf8'));
      const { levels } = compareCase(expected, JSON.parse(JSON.stringify(planForComparison(model))));
      return { name, levels };
    });
    expect(results.filter(({ levels }) => !(levels.L1 && levels.L2 && levels.L3))).toEqual([]);
    expect(results.length).toBeGreaterThanOrEqual(IN_SCOPE_AT_LEAST);
    expect(results.filter(({ levels }) => levels.F).length).toBeGreaterThanOrEqual(FINAL_STATUS_AT_LEAST);
  },
  60_000,
);
