/** What a run on virtual machines has found: one printed line for each thing that must hold. */
import { EventEmitter } from 'node:events';
import { until } from './virtual-machine.ts';

/** Machines without hardware acceleration on a busy host are slow; nothing here measures time. */
export const DEADLINE_MS = 1_800_000;

let failures = 0;

/** Emits `finding` for each printed line. */
export const findings = new EventEmitter<{ finding: [line: string, holds: boolean] }>();

/** How many things did not hold. */
export const failureCount = (): number => failures;

export function report(sentence: string, holds: boolean, seen = ''): void {
  if (!holds) failures++;
  const line = `${holds ? 'ok  ' : 'FAIL'}  ${sentence}${seen === '' ? '' : `: ${seen}`}`;
  process.stdout.write(`${line}\n`);
  findings.emit('finding', line, holds);
}

/** Waits for `probe` to be true and reports whether it came to be. */
export async function eventually(sentence: string, probe: () => Promise<boolean>): Promise<void> {
  const holds = await until(sentence, DEADLINE_MS, async () => ((await probe()) ? true : null)).catch(() => false);
  report(sentence, holds);
}
