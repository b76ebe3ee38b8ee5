/** Reports the results of a virtual machine test, one printed line per check. */
import { EventEmitter } from 'node:events';
import { until } from './machine.ts';

/**
 * How long a check waits for its condition. It is generous because emulated machines on a busy host are slow, and these
 * tests do not measure speed. CI runs only the faster user-mode guests, and must not spend its time on one failure.
 */
export const DEADLINE_MS = process.env.CI ? 420_000 : 1_800_000;

let failures = 0;

/** Emits `finding` for each printed line. */
export const findings = new EventEmitter<{ finding: [line: string, passed: boolean] }>();

/** Returns the number of failed checks. */
export const failureCount = (): number => failures;

export function report(sentence: string, passed: boolean, seen = ''): void {
  if (!passed) failures++;
  const line = `${passed ? 'ok  ' : 'FAIL'}  ${sentence}${seen === '' ? '' : `: ${seen}`}`;
  process.stdout.write(`${line}\n`);
  findings.emit('finding', line, passed);
}

/** Polls `probe` until it returns true. Rejects at the deadline, because the later steps depend on this one. */
export async function eventually(sentence: string, probe: () => Promise<boolean>): Promise<void> {
  await until(sentence, DEADLINE_MS, async () => ((await probe()) ? true : null));
  report(sentence, true);
}
