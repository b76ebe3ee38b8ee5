/** Polls for a condition with a timeout. The lab, its tests and the benchmarks all wait this way. */
import { setTimeout as pause } from 'node:timers/promises';
import { NyxError } from '@nyx/foundation';

/**
 * The default timeout. It is generous so that a slow machine does not cause failures. `NYX_TEST_TIMEOUT_FACTOR` multiplies
 * it, for very busy machines.
 */
export const DEADLINE_MS = 120_000 * Number(process.env.NYX_TEST_TIMEOUT_FACTOR ?? 1);

const LOOK_EVERY_MS = 20;
/**
 * Most polls query a node or start a process, so long waits back off: the pause is this fraction of the time waited so
 * far.
 */
const BACKOFF_SHARE = 0.1;
const BACKOFF_MAX_MS = 250;

/**
 * Polls `look` and resolves with its first result other than `null`, `undefined` or `false`. Rejects with
 * NYX_LAB_DEADLINE after `deadlineMs`; the error names the condition (`what`) and the last observed state (`instead`).
 * Raise `everyMs` if polling would slow down the system under test.
 */
export async function waitFor<Result>(
  what: string,
  deadlineMs: number,
  look: () => Promise<Result | null | undefined | false> | Result | null | undefined | false,
  instead: () => Promise<string> | string = () => '',
  everyMs = LOOK_EVERY_MS,
): Promise<Result> {
  const startedMs = performance.now();
  for (;;) {
    const found = await look();
    if (found !== null && found !== undefined && found !== false) return found;
    const waitedMs = performance.now() - startedMs;
    if (waitedMs > deadlineMs) {
      const seen = await instead();
      throw new NyxError(
        'NYX_LAB_DEADLINE',
        `timed out after ${deadlineMs / 1000} s waiting for ${what}${seen ? `; ${seen}` : ''}`,
      );
    }
    await pause(Math.max(everyMs, Math.min(BACKOFF_SHARE * waitedMs, BACKOFF_MAX_MS)));
  }
}
