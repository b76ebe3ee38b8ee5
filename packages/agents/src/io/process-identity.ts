/**
 * Tells processes apart for good: a process id is reused, a process id with its start time is not.
 *
 * Reads `/proc`, as proc(5) describes it.
 */
import { readProcessStrings } from './host-files.ts';
import { listKernelDirectory, readKernelFile } from './kernel-files.ts';

/** Ticks of process times in a second: fixed at 100 on Linux for every program outside the kernel. */
const TICKS_PER_SECOND = 100;
const SCHED_OTHER = 0;
// Positions behind the command's name, which is in parentheses and may itself hold anything.
const [STATE, GROUP, SESSION, THREADS, START_TICKS, POLICY] = [0, 2, 3, 17, 19, 38];

export interface ProcessIdentity {
  readonly pid: number;
  /** When it started, in ticks since the host's boot. */
  readonly startTicks: number;
  readonly groupId: number;
  readonly sessionId: number;
  /** It has ended and only waits for its parent to notice. */
  readonly isZombie: boolean;
}

function statFields(pid: number | 'self'): string[] | null {
  const stat = readKernelFile(`/proc/${pid}/stat`);
  return stat === '' ? null : stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** The ids of all processes. */
export const processIds = (): readonly number[] => listKernelDirectory('/proc').map(Number).filter(Number.isInteger);

/** The processes that have not exited. */
export const livingProcesses = (): readonly ProcessIdentity[] =>
  processIds()
    .flatMap((pid) => processIdentity(pid) ?? [])
    .filter(({ isZombie }) => !isZombie);

/** The process that has `pid` now, or `null` where none has. */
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

/** Whether the process with this id and start still runs. */
export function isSameProcessAlive(pid: number, startTicks: number): boolean {
  const identity = processIdentity(pid);
  return identity !== null && identity.startTicks === startTicks && !identity.isZombie;
}

/** Milliseconds since the process of `identity` started. */
export function processAgeMs(identity: ProcessIdentity): number {
  const uptimeSeconds = Number(readKernelFile('/proc/uptime').split(' ', 1)[0]);
  return Math.max(0, (uptimeSeconds - identity.startTicks / TICKS_PER_SECOND) * 1000);
}

/** The session leader whose environment holds `variable=value`, or `null`. */
export async function findSessionLeader(variable: string, value: string): Promise<ProcessIdentity | null> {
  // Newest first: the search ends at a process whose memory cannot be read, and an agent is among the newest.
  for (const identity of livingProcesses().toSorted((left, right) => right.startTicks - left.startTicks)) {
    if (identity.sessionId !== identity.pid) continue;
    const environment = await readProcessStrings(identity.pid, 'environ').catch((): readonly string[] => []);
    if (environment.includes(`${variable}=${value}`)) return identity;
  }
  return null;
}

/** Whether this process is scheduled as ordinary processes are, not in real time. */
export function hasOrdinaryScheduling(): boolean {
  const policy = statFields('self')?.[POLICY];
  return policy === undefined || Number(policy) === SCHED_OTHER;
}
