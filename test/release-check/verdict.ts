/** Decides from the exit status and the output of a step whether it passed, failed or could not run. */
import { stripVTControlCharacters } from 'node:util';
import type { Step } from './steps.ts';

export interface Verdict {
  /** `skipped` means that nothing failed, but all or a part of the step did not run. */
  readonly outcome: 'passed' | 'failed' | 'skipped';
  /** The reason for the outcome, as one line. May be empty for a step that passed. */
  readonly note: string;
}

const EXIT_UNAVAILABLE = 3;
/** The exit status of `timeout` when the deadline has passed. */
const EXIT_TIMED_OUT = 124;
/** See `test/reporters/closing-line.ts`. */
const CLOSING_LINE = /^\d+ passed, \d+ failed(, \d+ skipped)?$/;
const FILE_WITH_SKIPPED_TESTS = /([\w-]+\.test\.tsx?) \(.*\d skipped/;
/** pnpm's own report of a script that failed, which follows the script's output. */
const PNPM_LINE = /ELIFECYCLE|ERR_PNPM_RECURSIVE_RUN/;

/** `status` is `null` if a signal ended the step. */
export function verdictOf(step: Step, status: number | null, output: string): Verdict {
  const lines = stripVTControlCharacters(output)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !PNPM_LINE.test(line));
  const closing = lines.findLast((line) => CLOSING_LINE.test(line)) ?? '';
  if (status === 0) {
    if (!closing.endsWith('skipped')) return { outcome: 'passed', note: closing };
    const files = lines.flatMap((line) => FILE_WITH_SKIPPED_TESTS.exec(line)?.[1] ?? []);
    const isExpected = files.length > 0 && files.every((file) => step.maySkip?.test(file));
    return { outcome: isExpected ? 'passed' : 'skipped', note: `${closing} in ${files.join(', ')}` };
  }
  if (status === EXIT_TIMED_OUT) return { outcome: 'failed', note: 'the step did not end before its deadline' };
  const missing = status === EXIT_UNAVAILABLE ? (lines.at(-1) ?? '') : step.unavailable?.exec(lines.join('\n'))?.[0];
  if (missing !== undefined) return { outcome: 'skipped', note: missing };
  const cause = lines.find((line) => /^(FAIL(ED)?|SURVIVED) /.test(line)) ?? lines.at(-1) ?? 'no output';
  return { outcome: 'failed', note: `${status === null ? 'killed' : `exit status ${status}`}: ${cause}` };
}
