/**
 * Reads process information from `/proc`. A process is identified by its PID and start time together, so that a signal
 * never reaches another process that has reused the PID.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

export interface ProcessName {
  readonly pid: number;
  /** The process's start time, in clock ticks since boot. */
  readonly startTime: number;
}

interface ProcessStat {
  readonly pid: number;
  readonly state: string;
  readonly parent: number;
  readonly session: number;
  readonly startTime: number;
}

function statOf(pid: number): ProcessStat | null {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The program name is in parentheses and may contain any character, including parentheses.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return {
      pid,
      state: fields[0] ?? '?',
      parent: Number(fields[1]),
      session: Number(fields[3]),
      startTime: Number(fields[19]),
    };
  } catch {
    return null;
  }
}

/** Returns the PID and start time of a running process, or null if no process has that PID. */
export function nameOfProcess(pid: number): ProcessName | null {
  const stat = statOf(pid);
  return stat && stat.state !== 'Z' ? { pid, startTime: stat.startTime } : null;
}

/** True if this exact process is running. False for a zombie, or if the PID has been reused. */
export function isRunning(name: ProcessName): boolean {
  return nameOfProcess(name.pid)?.startTime === name.startTime;
}

/** Sends `signal` if this exact process is still running. Returns false otherwise. */
export function signalProcess(name: ProcessName, signal: NodeJS.Signals): boolean {
  if (!isRunning(name)) return false;
  try {
    process.kill(name.pid, signal);
    return true;
  } catch {
    return false;
  }
}

const processIds = (): readonly number[] => readdirSync('/proc').map(Number).filter(Number.isInteger);

const runningProcesses = (matches: (stat: ProcessStat) => boolean): readonly ProcessName[] =>
  processIds()
    .map(statOf)
    .flatMap((stat) =>
      stat && stat.state !== 'Z' && matches(stat) ? { pid: stat.pid, startTime: stat.startTime } : [],
    );

export const childrenOf = (parent: number): readonly ProcessName[] =>
  runningProcesses((stat) => stat.parent === parent);

export const membersOfSession = (session: number): readonly ProcessName[] =>
  runningProcesses((stat) => stat.session === session);

/** Returns the ancestors of this process, starting with its parent. */
export function ancestors(): readonly ProcessName[] {
  const found: ProcessName[] = [];
  for (let stat = statOf(process.ppid); stat && stat.pid > 1; stat = statOf(stat.parent)) {
    found.push({ pid: stat.pid, startTime: stat.startTime });
  }
  return found;
}

/** Returns a process's argv. Empty if the process has exited or cannot be read. */
export function commandLineOf(pid: number): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1);
  } catch {
    return [];
  }
}

/** Returns the identifier of a process's PID namespace, or null if the process has exited. */
export function pidNamespaceOf(pid: number): string | null {
  try {
    return readlinkSync(`/proc/${pid}/ns/pid`);
  } catch {
    return null;
  }
}

/** Returns the running and stopped processes of a PID namespace, with their PIDs in the caller's namespace. */
export function processesOfNamespace(namespace: string): readonly ProcessStat[] {
  return processIds()
    .filter((pid) => pidNamespaceOf(pid) === namespace)
    .map(statOf)
    .filter((stat) => stat !== null && stat.state !== 'Z' && stat.state !== 'X')
    .map((stat) => stat as ProcessStat);
}
