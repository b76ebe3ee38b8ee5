/**
 * The benchmark's rows with DRBD, which needs its own kernel. Each turn is a separate process, because the user-mode Linux
 * guests need their own namespaces.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Measurement } from './bed.ts';
import type { Entrant, EventName } from './contender.ts';

const PROGRAM = join(import.meta.dirname, '../../test/machines/drbd-benchmark.ts');

/** The program prints each measurement as one line of JSON. Its other lines are for the reader. */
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
  const child = spawn(process.execPath, [PROGRAM, system, ...events], { stdio: ['ignore', 'pipe', 'inherit'] });
  const stop = () => child.kill('SIGKILL');
  process.once('exit', stop);
  createInterface({ input: child.stdout }).on('line', (line) => {
    if (!line.startsWith('{')) return say(`     ${line}`);
    const { event, ...measurement } = JSON.parse(line) as GuestMeasurement;
    onMeasurement(event, measurement);
  });
  const [status] = await once(child, 'close');
  process.off('exit', stop);
  if (status !== 0) throw new Error(`${PROGRAM} exited with status ${status}`);
}
