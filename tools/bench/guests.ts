/**
 * The benchmark's rows with DRBD, which needs its own kernel. Each turn is a separate process, because the user-mode Linux
 * guests need their own namespaces.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Entrant, EventName } from './contender.ts';
import type { Measurement } from './testbed.ts';

export interface GuestMeasurement extends Measurement {
  readonly event: EventName;
}

export const WITH_DRBD: readonly Entrant[] = (['nyx', 'pacemaker'] as const).map((system) => ({
  name: `${system}-drbd`,
  system,
  events: ['switchover', 'failover'],
}));

/** Installs the product on two new guests and measures each of `events`. Rejects if the turn is aborted. */
export async function turnInGuests(
  { system }: Entrant,
  events: readonly EventName[],
  onMeasurement: (event: EventName, measurement: Measurement) => void,
  say: (line: string) => void,
): Promise<void> {
  const onResult = ({ event, ...measurement }: GuestMeasurement) => onMeasurement(event, measurement);
  await runInGuests('drbd-benchmark.ts', [system, ...events], onResult, say);
}

/** Runs a program of `test/machines` that prints each result as one line of JSON. Its other lines are for the reader. */
export async function runInGuests<Result>(
  program: string,
  words: readonly string[],
  onResult: (result: Result) => void,
  say: (line: string) => void,
): Promise<void> {
  const path = join(import.meta.dirname, '../../test/machines', program);
  const child = spawn(process.execPath, [path, ...words], { stdio: ['ignore', 'pipe', 'inherit'] });
  const stop = () => child.kill('SIGKILL');
  process.once('exit', stop);
  createInterface({ input: child.stdout }).on('line', (line) => {
    if (!line.startsWith('{')) return say(`     ${line}`);
    onResult(JSON.parse(line) as Result);
  });
  const [status] = await once(child, 'close');
  process.off('exit', stop);
  if (status !== 0) throw new Error(`${path} exited with status ${status}`);
}
