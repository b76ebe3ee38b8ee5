/** How the process of an agent comes to be: a leader of its own session in `/`, with nothing open but its standard streams. */
import { spawn } from 'node:child_process';

export interface ProcessCommand {
  /** A path, or a name that is looked for in the `PATH` of `environment`. */
  readonly file: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** `null`: it reads `/dev/null`. */
  readonly stdinFd: number | null;
  readonly stdoutFd: number;
  readonly stderrFd: number;
}

/** How it ended, or why there never was one. One of the two others is `null`. */
export type ProcessEnd =
  | { readonly error: Error }
  | { readonly error: null; readonly exitCode: number | null; readonly signal: string | null };

/** Starts a process and gives its id; `undefined` where it cannot be started. `onEnd` is called once. Never rejects. */
export type StartProcess = (command: ProcessCommand, onEnd: (end: ProcessEnd) => void) => Promise<number | undefined>;

/** Both ends of an open pipe, as file descriptors that the holder closes. */
export interface Pipe {
  readonly readFd: number;
  readonly writeFd: number;
}

/** What this host offers beyond Node's own means. */
export interface HostProcesses {
  readonly start: StartProcess;
  /** Opens a pipe that no process inherits unasked. */
  readonly openPipe: () => Pipe;
}

/** By Node's own means, which copy the page tables of the whole process: that costs the more the larger it is. */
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
