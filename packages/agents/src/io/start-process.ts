/** Spawns an agent process in a new session, with `/` as its working directory and only its standard streams open. */
import { spawn } from 'node:child_process';

export interface ProcessCommand {
  /** A path, or a name to look up in the `PATH` of `environment`. */
  readonly file: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The file descriptor for the process's stdin, or `null` for `/dev/null`. */
  readonly stdinFd: number | null;
  readonly stdoutFd: number;
  readonly stderrFd: number;
}

/** How a process ended, or the error that prevented it from starting. Either `exitCode` or `signal` is `null`. */
export type ProcessEnd =
  | { readonly error: Error }
  | { readonly error: null; readonly exitCode: number | null; readonly signal: string | null };

/** Starts a process and returns its pid, or `undefined` if it cannot be started. Calls `onEnd` once. Never rejects. */
export type StartProcess = (command: ProcessCommand, onEnd: (end: ProcessEnd) => void) => Promise<number | undefined>;

/** The file descriptors of both ends of a pipe. The caller must close them. */
export interface Pipe {
  readonly readFd: number;
  readonly writeFd: number;
}

/** Native replacements for Node.js's own ways to spawn processes and create pipes. */
export interface HostProcesses {
  readonly start: StartProcess;
  /** Opens a close-on-exec pipe. */
  readonly openPipe: () => Pipe;
}

/**
 * Spawns with `child_process`, which copies the manager's page tables, so the cost grows with the manager's memory
 * size.
 */
export const startByNode: StartProcess = async ({ file, args, environment, stdinFd, stdoutFd, stderrFd }, onEnd) => {
  const child = spawn(file, args, {
    cwd: '/',
    detached: true,
    env: { ...environment },
    stdio: [stdinFd ?? 'ignore', stdoutFd, stderrFd],
  });
  child.on('error', (error) => onEnd({ error }));
  child.on('exit', (exitCode, signal) => onEnd({ error: null, exitCode, signal }));
  return child.pid;
};
