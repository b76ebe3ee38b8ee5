/**
 * Runs a fixed set of seeds. Checks that no property is violated, that every property is evaluated, and that a seed is
 * deterministic.
 */
import { expect, test } from 'vitest';
import { runSeed } from '../src/index.ts';

const SEED_COUNT = 25;
/** Seeds that once exposed a bug in the state machines or in a checker. */
const FINDERS = [181, 845, 40129, 40193, 71308, 1798203052];
/** A generous timeout for busy machines. The tests use only virtual time. */
const DEADLINE_MS = 600_000;

test(
  'no property is violated and every property is evaluated',
  () => {
    const evaluations = new Map<string, number>();
    const seeds = Array.from({ length: SEED_COUNT }, (_, index) => index + 1);
    for (const seed of [...seeds, ...FINDERS]) {
      const result = runSeed({ seed });
      expect(result.violation, `seed ${seed}`).toBeNull();
      for (const [name, count] of result.coverage) evaluations.set(name, (evaluations.get(name) ?? 0) + count);
    }
    const vacuous = [...evaluations].filter(([name, count]) => name.startsWith('checked: ') && count === 0);
    expect(vacuous).toEqual([]);
  },
  DEADLINE_MS,
);

test(
  'a seed produces an identical trace on every run',
  () => {
    const traceOf = (seed: number): string => {
      const lines: string[] = [];
      runSeed({ seed, onTrace: (line) => lines.push(line) });
      return lines.join('\n');
    };
    for (const seed of [3, 7]) {
      const trace = traceOf(seed);
      expect(trace.length).toBeGreaterThan(10_000);
      expect(traceOf(seed) === trace, `the traces of seed ${seed} are equal`).toBe(true);
    }
  },
  DEADLINE_MS,
);
