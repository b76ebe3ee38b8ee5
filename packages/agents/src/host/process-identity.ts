/**
 * Identifies processes by pid and start time, because a pid alone can be reused.
 *
 * Reads `/proc` as described in proc(5).
 */
import { setTimeout as delay } from 'node:timers/promises';
import { readProcessStrings } from './host-files.ts';
import { listKernelDirectory, readKernelFile } from './kernel-files.ts';

const POLL_MS = 20;
const SCHED_OTHER = 0;
// Field indexes in `/proc/PID/stat`, counted after the command name. That name is in parentheses and may contain any
// character.
const [STATE, GROUP, SESSION, THREADS, START_TICKS, POLICY] = [0, 2, 3, 17, 19, 38];

export interface ProcessIdentity {
  readonly pid: number;
  /** The start time, in clock ticks since boot. */
  readonly startTicks: number;
  readonly groupId: number;
  readonly sessionId: number;
  /** True if the process has exited but its parent has not reaped it yet. */
  readonly isZombie: boolean;
}

function statFields(pid: number | 'self'): string[] | null {
  const stat = readKernelFile(`/proc/${pid}/stat`);
  return stat === '' ? null : stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** Returns the pids of all processes. */
export const processIds = (): readonly number[] => listKernelDirectory('/proc').map(Number).filter(Number.isInteger);

/** True if the process has this command name, and has not exited. */
export function isProgram(pid: number, program: string): boolean {
  const [, name, state] = /^\d+ \((.*)\) (\S)/s.exec(readKernelFile(`/proc/${pid}/stat`)) ?? [];
  return name === program && state !== 'Z' && state !== 'X';
}

/** Returns all processes that have not exited. */
export const livingProcesses = (): readonly ProcessIdentity[] =>
  processIds()
    .flatMap((pid) => processIdentity(pid) ?? [])
    .filter(({ isZombie }) => !isZombie);

/** Returns the process that currently has `pid`, or `null`. */
export function processIdentity(pid: number): ProcessIdentity | null {
  const fields = statFields(pid);
  if (!fields) return null;
  const state = fields[STATE];
  return {
    pid,
    startTicks: Number(fields[START_TICKS]),
    groupId: Number(fields[GROUP]),
    sessionId: Number(fields[SESSION]),
    // The main thread is shown as a zombie while another thread is still in a system call.
    isZombie: (state === 'Z' || state === 'X') && Number(fields[THREADS]) <= 1,
  };
}

/** True if the process with this pid and start time is still running. */
export function isSameProcessAlive(pid: number, startTicks: number): boolean {
  const identity = processIdentity(pid);
  return identity !== null && identity.startTicks === startTicks && !identity.isZombie;
}

/** Resolves when processes that are not children of this one have all exited, or after `limitMs`. Tells if they have. */
export async function exitOf(
  processes: readonly Pick<ProcessIdentity, 'pid' | 'startTicks'>[],
  limitMs = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  for (
    let waitedMs = 0;
    processes.some(({ pid, startTicks }) => isSameProcessAlive(pid, startTicks));
    waitedMs += POLL_MS
  ) {
    if (waitedMs >= limitMs) return false;
    await delay(POLL_MS);
  }
  return true;
}

/** Returns the session leader whose environment contains `variable=value`, or `null`. */
export async function findSessionLeader(variable: string, value: string): Promise<ProcessIdentity | null> {
  // Search the newest processes first. The agent is probably among them, and reading the environment of a hung process
  // would block the rest of the search.
  for (const identity of livingProcesses().toSorted((left, right) => right.startTicks - left.startTicks)) {
    if (identity.sessionId !== identity.pid) continue;
    const environment = await readProcessStrings(identity.pid, 'environ').catch((): readonly string[] => []);
    if (environment.includes(`${variable}=${value}`)) return identity;
  }
  return null;
}

/** True if this process uses the normal scheduling policy and not a real-time one. */
export function hasOrdinaryScheduling(): boolean {
  const policy = statFields('self')?.[POLICY];
  return policy === undefined || Number(policy) === SCHED_OTHER;
}

/** Signals a process, or the process group `-pid`. Returns false if it no longer exists. */
export function sendSignal(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}
