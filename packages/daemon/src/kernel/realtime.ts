/**
 * Gives a process real-time priority, so that high load does not make a healthy node appear dead.
 *
 * Uses `chrt` and `prlimit` from util-linux. Child processes get normal priority (reset on fork). A thread that runs
 * longer than the limit without blocking receives SIGXCPU, and at twice the limit the kernel kills the process. This
 * keeps the host usable if the ring process enters a busy loop.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { type Availability, available, errorText, unavailable } from './availability.ts';

export interface RealtimeRequest {
  readonly pid: number;
  /** Real-time priority, from 1 (lowest) to 99. */
  readonly priority: number;
  /** How long a thread may run without blocking before it receives SIGXCPU. */
  readonly limitMs: number;
}

/** The real-time settings that were applied. */
export interface RealtimeScheduling {
  readonly priority: number;
  readonly limitMs: number;
}

const run = promisify(execFile);
const CONSEQUENCE = 'the ring process runs at normal priority and can be delayed under high load';

function refusal(program: string, error: unknown): string {
  const { code, stderr } = error as { code?: unknown; stderr?: string };
  if (code === 'ENOENT') return `the program ${program} is not installed`;
  return errorText(stderr?.trim() || error);
}

/**
 * Switches every thread of the process to real-time scheduling (SCHED_RR). Never rejects. The process must handle
 * SIGXCPU, or it is terminated the first time it exceeds the limit.
 */
export async function setRealtime({
  pid,
  priority,
  limitMs,
}: RealtimeRequest): Promise<Availability<RealtimeScheduling>> {
  const limitUs = Math.round(limitMs * 1000);
  try {
    // Set the CPU limit first, so that the process never has real-time priority without a limit.
    await run('prlimit', ['--pid', String(pid), `--rttime=${limitUs}:${limitUs * 2}`]);
  } catch (error) {
    return unavailable(`cannot set the real-time CPU limit: ${refusal('prlimit', error)}; ${CONSEQUENCE}`);
  }
  try {
    await run('chrt', ['--rr', '--reset-on-fork', '--all-tasks', '--pid', String(priority), String(pid)]);
    return available({ priority, limitMs });
  } catch (error) {
    return unavailable(`cannot enable real-time scheduling: ${refusal('chrt', error)}; ${CONSEQUENCE}`);
  }
}

/** Returns every thread of the process to normal scheduling. Rejects if that fails. */
export async function endRealtime(pid: number): Promise<void> {
  await run('chrt', ['--other', '--all-tasks', '--pid', '0', String(pid)]);
}
