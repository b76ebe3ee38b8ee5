/** Runs one mutant against its related tests, until a test fails or the CPU time is used up. */
import { type CoveredTest, type RelatedTests, RUN_OVERHEAD_MS } from './coverage.ts';
import type { RunRequest, RunResult, TestProcess } from './test-process.ts';

export type Verdict =
  /** `by` names the test. */
  | { readonly type: 'killed'; readonly by: string }
  /** `not-caught`: all related tests pass. `limit`: some of them did not run, or gave no reliable result. */
  | { readonly type: 'not-reached' | 'not-caught' | 'limit'; readonly passed: number; readonly related: number };

/** A run hangs if it uses this much CPU time, plus `HANG_FACTOR` times the CPU time that it needs without the mutant. */
const HANG_MS = 10_000;
const HANG_FACTOR = 5;
/** Tests wait for 30 s or more before they give up. So a failure after this time may be due to a busy machine. */
export const DEADLINE_MS = 25_000;

/** Returns the runs in order. The fast tests of a file share one run. */
function runsOf(tests: readonly CoveredTest[]): readonly (readonly CoveredTest[])[] {
  return [...Map.groupBy(tests, (test) => (test.cpuMs < RUN_OVERHEAD_MS ? test.file : test)).values()];
}

const isCaught = (result: RunResult): boolean =>
  result.type === 'spinning' || (result.type === 'failed' && result.wallMs < DEADLINE_MS);

/**
 * A mutant is killed only if the failed test then passes without it. That excludes flaky tests, and damage that an
 * earlier mutant has left in the process. No test starts after `limitMs` of CPU time.
 */
export async function tryMutant(
  mutant: number,
  { tests, needsNewProcess }: RelatedTests,
  limitMs: number,
  worker: Pick<TestProcess, 'run' | 'restart'>,
): Promise<Verdict> {
  let [usedMs, passed] = [0, 0];
  if (needsNewProcess) await worker.restart();
  for (const run of runsOf(tests)) {
    const [first] = run;
    const expectedMs = run.reduce((sum, { cpuMs }) => sum + cpuMs, RUN_OVERHEAD_MS);
    if (!first || usedMs + expectedMs > limitMs) continue;
    const cpuLimitMs = HANG_MS + HANG_FACTOR * expectedMs;
    const request: RunRequest = { file: first.file, testIds: run.map(({ id }) => id), mutant, cpuLimitMs };
    const result = await worker.run(request);
    if (result.type === 'passed') {
      usedMs += result.tests.reduce((sum, { cpuMs }) => sum + cpuMs, RUN_OVERHEAD_MS);
      passed += result.tests.length;
      continue;
    }
    if (needsNewProcess) await worker.restart();
    if (isCaught(result) && (await worker.run({ ...request, mutant: null })).type === 'passed') {
      const by = result.type === 'failed' ? result.name : `an endless loop in ${first.file} > ${first.name}`;
      return { type: 'killed', by };
    }
    await worker.restart();
    usedMs += HANG_MS;
  }
  if (needsNewProcess) await worker.restart();
  const type = tests.length === 0 ? 'not-reached' : passed === tests.length ? 'not-caught' : 'limit';
  return { type, passed, related: tests.length };
}
