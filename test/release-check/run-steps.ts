/** Runs steps one after the other, and records each result as soon as it is known. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import { loadavg } from 'node:os';
import { membersOfSession, signalProcess } from '../../tools/lab/controller/processes.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import { durationOf, type Results, treeOf } from './results.ts';
import type { Step } from './steps.ts';
import { verdictOf } from './verdict.ts';

/** How long the processes of a step may take to remove their labs after SIGTERM. */
const CLEAN_UP_MS = 60_000;

/** The deadline only ends a step that hangs, so it leaves room for a busy machine. */
const deadlineMinutesOf = ({ minutes }: Step): number => 30 + 5 * minutes;

/** Ends the remaining processes of a step, so that they cannot disturb the next one. */
async function endSession(session: number): Promise<void> {
  await waitFor('the step to clean up', CLEAN_UP_MS, () => membersOfSession(session).length === 0).catch(() => {
    for (const member of membersOfSession(session)) signalProcess(member, 'SIGKILL');
  });
}

/** Runs the step with its output in the file `log`. Returns its exit status once all its processes have ended. */
async function execute(step: Step, directory: string, log: string, signal: AbortSignal): Promise<number | null> {
  const output = openSync(log, 'w');
  writeSync(output, `$ ${step.command}\n`);
  // `timeout` passes signals on to its process group. `setpriv` signals it even if this process is killed.
  const deadline = [`--kill-after=${CLEAN_UP_MS / 1000}`, `${deadlineMinutesOf(step)}m`];
  const child = spawn('setpriv', ['--pdeathsig=TERM', 'timeout', ...deadline, 'sh', '-c', step.command], {
    cwd: directory,
    // pnpm gives each script its own process group, so only a session contains all processes of the step.
    detached: true,
    // Without CI, Vitest would write a missing golden file instead of failing.
    env: { ...process.env, CI: 'true', NO_COLOR: '1' },
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  const interrupt = () => child.kill('SIGTERM');
  signal.addEventListener('abort', interrupt);
  const [status] = await once(child, 'exit');
  signal.removeEventListener('abort', interrupt);
  if (child.pid !== undefined) await endSession(child.pid);
  return status;
}

/**
 * Runs the steps that have not passed on this tree. Those without a result come first, so that a step that keeps failing
 * does not delay the others after each interruption. `say` receives a line before and after each step.
 *
 * Stops without a result for the current step if `signal` aborts or if the working tree changes.
 */
export async function runSteps(
  steps: readonly Step[],
  results: Results,
  signal: AbortSignal,
  say: (line: string) => void,
): Promise<'finished' | 'interrupted' | 'tree-changed'> {
  const isNew = (step: Step): boolean => results.outcomeOf(step) === 'not run';
  for (const step of [...steps.filter(isNew), ...steps.filter((each) => !isNew(each))]) {
    if (results.outcomeOf(step) === 'passed') continue;
    const log = results.nextLogOf(step);
    say(`${step.name}: about ${step.minutes} min, output in ${log}`);
    const startedMs = performance.now();
    const status = await execute(step, results.repository, log, signal);
    if (signal.aborted) return 'interrupted';
    if (treeOf(results.repository) !== results.tree) return 'tree-changed';
    const seconds = Math.round((performance.now() - startedMs) / 1000);
    const { outcome, note } = verdictOf(step, status, readFileSync(log, 'utf8'));
    results.add(step, { outcome, note, seconds, load: loadavg()[1] ?? 0 });
    say(`${step.name}: ${outcome} after ${durationOf(seconds)}${note && ` (${note})`}`);
  }
  return 'finished';
}
