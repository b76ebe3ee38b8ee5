/**
 * Logs the check results of a run with timestamps, and saves the state of the machines when a check fails or the run
 * stalls.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { findings } from './findings.ts';
import { LOG_DIRECTORY, type Machine } from './machine.ts';

/**
 * The diagnostic commands to run on each machine. The cheap ones come first, so that their output is saved even if the
 * machine is too slow to run `nyxctl`.
 */
const COMMANDS = [
  'date; uptime; cat /proc/drbd',
  'ps -eo pid,stat,etimes,times,wchan:20,args',
  'systemctl list-jobs; systemctl --failed',
  'ip -brief address; ss -tanp; ip rule',
  'nyxctl status',
  'nyxctl why site',
  'nyxctl events',
];
const ANSWER_DEADLINE_MS = 120_000;
/**
 * How long a run may go without a check result before the machines' state is saved. Longer than a step takes on an idle
 * host; a false alarm costs only an extra snapshot.
 */
const STALL_MS = 300_000;

async function saveState(machine: Machine, reason: string): Promise<void> {
  const file = join(LOG_DIRECTORY, `${machine.name}.state.log`);
  appendFileSync(file, `=== ${new Date().toISOString()} ${reason}\n`);
  for (const command of COMMANDS) {
    const outcome = machine.isRunning
      ? await Promise.race([machine.run(command), pause(ANSWER_DEADLINE_MS, null, { ref: false })])
      : null;
    if (outcome === null) {
      appendFileSync(file, `${machine.name} ${machine.isRunning ? 'is not responding' : 'is powered off'}\n`);
      return;
    }
    appendFileSync(file, `--- ${command} (exit code ${outcome.status})\n${outcome.stdout}${outcome.stderr}`);
  }
}

/**
 * Appends every check result to `findings.log` in the log directory. After a failed check, and after five minutes
 * without a result, appends the state of each machine to `NAME.state.log`. The caller may add to `machines` later.
 *
 * Returns a function that ends the recording and resolves when all snapshots are written.
 */
export function recordDiagnostics(machines: readonly Machine[]): () => Promise<void> {
  mkdirSync(LOG_DIRECTORY, { recursive: true });
  process.stdout.write(`--    logs: ${LOG_DIRECTORY}\n`);
  let saved: Promise<unknown> = Promise.resolve();
  const save = (reason: string): void => {
    saved = saved.then(() => Promise.all(machines.map((each) => saveState(each, reason))));
  };
  const stall = setTimeout(() => {
    const reason = `no progress for ${STALL_MS / 1000} s`;
    process.stdout.write(`--    ${reason}; saving the state of the machines\n`);
    save(reason);
  }, STALL_MS);
  const record = (line: string, passed: boolean): void => {
    appendFileSync(join(LOG_DIRECTORY, 'findings.log'), `${new Date().toISOString()} ${line}\n`);
    stall.refresh();
    if (!passed) save(line);
  };
  findings.on('finding', record);
  return async () => {
    findings.off('finding', record);
    clearTimeout(stall);
    await saved;
  };
}
