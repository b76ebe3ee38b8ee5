/** Starts and kills the listener process, directly or through systemd. Nothing here waits for the process. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { t } from '@nyx/foundation';
import { printable } from '@nyx/foundation/printable';

/** How the listener runs: as a systemd unit that restarts by itself, or as a program that the manager starts. */
export type ListenerLaunch = ({ readonly unit: string } | { readonly program: URL }) & {
  /** The listener's user and group; `null` if they are the manager's. */
  readonly account: { readonly uid: number; readonly gid: number } | null;
};

export interface ListenerProcess {
  /** Starts the process unless it is running or systemd is responsible for that. */
  ensureStarted(): void;
  kill(): void;
  /** Tells the operator where to look if the process is not running. */
  readonly remedy: string;
}

const SYSTEMCTL_TIMEOUT_MS = 10_000;
const OUTPUT_BYTES_MAX = 1000;
/** The same options as in nyx-listener.service. */
const NODE_OPTIONS = ['--disable-sigusr1', '--max-semi-space-size=4'];

export function listenerUnit(unit: string): ListenerProcess {
  let isKilling = false;
  return {
    ensureStarted() {},
    kill() {
      if (isKilling) return;
      isKilling = true;
      execFile('systemctl', ['kill', '--signal=KILL', unit], { timeout: SYSTEMCTL_TIMEOUT_MS }, () => {
        isKilling = false;
      });
    },
    remedy: t`If this persists, run on that node: [[systemctl status ${unit}]]`,
  };
}

/** `onExit` gets the exit status, and the beginning of the process's error output as one printable line. */
export function listenerChild(
  { program, account }: Extract<ListenerLaunch, { program: URL }>,
  directories: { readonly sockets: string; readonly console: string },
  onExit: (status: string, output: string) => void,
): ListenerProcess {
  const user = account === null ? [] : [`--uid=${account.uid}`, `--gid=${account.gid}`];
  const words = [fileURLToPath(program), `--console=${directories.console}`, `--parent=${process.pid}`, ...user];
  let child: ChildProcess | null = null;
  return {
    ensureStarted() {
      if (child !== null) return;
      // The listener finds the sockets in its working directory, even if it may not search the directories above.
      child = spawn(process.execPath, [...NODE_OPTIONS, ...words], {
        cwd: directories.sockets,
        env: {},
        stdio: ['ignore', 'ignore', 'pipe'],
      });
      const { stderr } = child;
      let output = '';
      stderr
        ?.on('error', () => {})
        .on('data', (chunk: Buffer) => {
          output += chunk.toString('latin1', 0, OUTPUT_BYTES_MAX - output.length);
          if (output.length >= OUTPUT_BYTES_MAX) stderr.destroy();
        });
      child.on('error', ({ message }) => {
        output = message;
      });
      child.once('close', (code, signal) => {
        child = null;
        onExit(signal ?? String(code), printable(output));
      });
    },
    kill: () => void child?.kill('SIGKILL'),
    remedy: t`The manager restarts it. If this persists, see the log of nyxd.`,
  };
}
