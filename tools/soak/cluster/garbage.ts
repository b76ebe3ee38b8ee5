/**
 * Makes a daemon collect its garbage on request.
 *
 * The manager's memory swings by 60 MiB between two collections. Its lowest sample therefore depends on how soon after a
 * collection a sample happened to be taken, by more than the growth that a run allows.
 */
import { existsSync, rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

const DEADLINE_MS = 30_000;

/** Returns code for the end of a program. On SIGUSR2 it collects all garbage, and then creates the file `receipt`. */
export const collectorCode = (receipt: string): string => `
process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc');
process.on('SIGUSR2', () => {
  process.getBuiltinModule('node:vm').runInNewContext('gc')({ type: 'major', flavor: 'last-resort' });
  process.getBuiltinModule('node:fs').writeFileSync(${JSON.stringify(receipt)}, '');
});
`;

/**
 * Asks a process with {@link collectorCode} to collect its garbage, and waits for that. Returns false if the process has
 * ended or does not respond within 30 s. `receipt` is the path as that process sees it.
 */
export async function collectGarbage(pid: number, receipt: string): Promise<boolean> {
  const root = `/proc/${pid}/root`;
  try {
    rmSync(root + receipt, { force: true });
    process.kill(pid, 'SIGUSR2');
  } catch {
    return false;
  }
  const endMs = performance.now() + DEADLINE_MS;
  while (!existsSync(root + receipt) && existsSync(root) && performance.now() < endMs) await pause(20);
  return existsSync(root + receipt);
}
