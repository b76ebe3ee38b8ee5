import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Condition } from '../model/rule.ts';
import { readCondition } from './condition-text.ts';
import { holds } from './evaluate.ts';
import { nextChange } from './next-change.ts';

const TEXTS = [
  'hours 9-17 and weekdays 1-5',
  'minutes 10-20',
  'from 2030-01-01 and until 2030-01-01T00:30Z',
  'after 2030-01-01T01:00Z or before 2029-12-31',
  'monthdays 2-3',
];
const conditions = TEXTS.map((text) => readCondition(text)).flatMap((read) => (read.ok ? [read.condition] : []));
const START = Date.UTC(2029, 11, 30);

test('a time-based condition keeps its result until the reported next change', () => {
  const moment = fc.integer({ min: 0, max: 4 * 86_400 }).map((second) => START + second * 1000);
  const property = (condition: Condition, nowMs: number, part: number): void => {
    const next = nextChange(condition, { nowMs }) ?? nowMs + 86_400_000;
    const between = nowMs + Math.floor((next - 1 - nowMs) * part);
    expect(next).toBeGreaterThan(nowMs);
    expect(holds(condition, { nowMs: between })).toBe(holds(condition, { nowMs }));
  };
  fc.assert(fc.property(fc.constantFrom(...conditions), moment, fc.double({ min: 0, max: 1, noNaN: true }), property));
  expect(conditions).toHaveLength(TEXTS.length);
});
