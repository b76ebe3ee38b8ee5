/** Tests the rules by which `pnpm mutate` counts a mutant as killed, and that its lists name existing files. */
import { expect, it } from 'vitest';
import { filesMatching, sourceFiles, testFiles } from './subjects.ts';
import type { RunResult } from './test-process.ts';
import { DEADLINE_MS, tryMutant } from './trial.ts';

it('every listed source and test exists', () => {
  expect([sourceFiles(), testFiles()]).not.toContainEqual([]);
  expect(() => filesMatching('packages/gone.ts')).toThrow(/subjects\.ts/);
});

const TEST = { file: 'a.test.ts', id: '1', name: 'holds', cpuMs: 400, reaches: [] };
const PASSED: RunResult = { type: 'passed', tests: [{ ...TEST, observations: [], loadTimeSites: [] }] };
const failedAfter = (wallMs: number): RunResult => ({ type: 'failed', name: 'holds', error: '', wallMs });

it.each<[string, number, RunResult, RunResult, string]>([
  ['fails a test', 1, failedAfter(1), PASSED, 'killed'],
  ['uses up the CPU time of a test', 1, { type: 'spinning' }, PASSED, 'killed'],
  ['fails a test that also fails without it', 1, failedAfter(1), failedAfter(1), 'limit'],
  ['fails a test so late that a deadline may have passed', 1, failedAfter(DEADLINE_MS), PASSED, 'limit'],
  ['makes a test wait', 1, { type: 'waiting' }, PASSED, 'limit'],
  ['passes all tests', 2, PASSED, PASSED, 'not-caught'],
  ['passes the tests that fit the limit', 3, PASSED, PASSED, 'limit'],
  ['has no test', 0, PASSED, PASSED, 'not-reached'],
])('a mutant that %s has the listed verdict', async (_, count, mutated, original, type) => {
  const related = { tests: Array.from({ length: count }, () => ({ ...TEST })), needsNewProcess: false, digest: '' };
  const verdict = await tryMutant(7, related, 1000, {
    run: async ({ mutant }) => (mutant === 7 ? mutated : original),
    restart: async () => {},
  });
  expect(verdict.type).toBe(type);
});
