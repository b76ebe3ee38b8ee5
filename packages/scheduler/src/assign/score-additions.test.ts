import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addScores, INFINITY } from '../model/score.ts';
import { ScoreAdditions } from './score-additions.ts';

const score = fc.oneof(
  { weight: 6, arbitrary: fc.integer({ min: -400_000, max: 400_000 }) },
  { weight: 1, arbitrary: fc.constantFrom(INFINITY, -INFINITY, 0) },
);

it('a combined addition either equals adding the scores one by one or returns null', () => {
  let given = 0;
  fc.assert(
    fc.property(fc.array(score, { minLength: 1, maxLength: 8 }), score, (parts, begin) => {
      const [first, ...others] = parts.map((part) => new ScoreAdditions([part]));
      for (const next of others) first?.append(next);
      const result = first?.resultFor(0, begin) ?? null;
      if (result === null) return;
      given += 1;
      let [sum, isNeverNegative] = [begin, begin >= 0];
      for (const each of parts) {
        sum = addScores(each, sum);
        if (sum < 0) isNeverNegative = false;
      }
      expect(result).toBe(sum);
      if (first?.isNeverNegative(0, begin)) expect(isNeverNegative).toBe(true);
    }),
  );
  expect(given).toBeGreaterThan(50);
});
