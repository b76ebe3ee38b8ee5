/** A test machine with its own kernel, in which commands run over SSH. QEMU and user-mode Linux provide such machines. */
import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE } from './image.ts';

/** The log directory of this run. Logs are never removed automatically, so they survive a run that was killed. */
export const LOG_DIRECTORY = join(CACHE, 'logs', `${new Date().toISOString().slice(0, 19)}-${process.pid}`);

const BOOT_DEADLINE_MS = 900_000;
const COMMAND_DEADLINE_MS = 1_200_000;
/** Poll rarely, because each poll takes CPU time from an already slow machine. */
const POLL_MS = 2000;

export interface CommandOutcome {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

const pause = (durationMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, durationMs));

/** Polls `probe` and returns its first result that is not `null`. Throws after `deadlineMs`. */
export async function until<T>(what: string, deadlineMs: number, probe: () => Promise<T | null>): Promise<T> {
  const startMs = performance.now();
  for (;;) {
    const found = await probe();
    if (found !== null) return found;
    if (performance.now() - startMs > deadlineMs)
      throw new Error(`timed out after ${deadlineMs} ms waiting for: ${what}`);
    await pause(POLL_MS);
  }
}

/** Returns the `ssh` arguments for logging in as root during one boot of a machine. */
export function sshArgumentsFor(key: string, address: string, port: number): string[] {
  const options = [
    'BatchMode=yes',
    'ConnectTimeout=300',
    'StrictHostKeyChecking=no',
    'UserKnownHostsFile=/dev/null',
    // Share one SSH connection between all commands, because each handshake takes the machine seconds.
    'ControlMaster=auto',
    `ControlPath=/tmp/nyx-machine-${crypto.randomUUID()}`,
    'ControlPersist=60',
  ];
  return ['-i', key, '-p', String(port), '-q', ...options.flatMap((option) => ['-o', option]), `root@${address}`];
}

export type Pair<M extends Machine = Machine> = readonly [M, M];

export abstract class Machine {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
    mkdirSync(LOG_DIRECTORY, { recursive: true });
  }

  protected abstract get sshArguments(): readonly string[];
  abstract get isRunning(): boolean;

  /** The file with the kernel messages and the journal of every boot, written as they appear on the serial console. */
  get consoleLog(): string {
    return join(LOG_DIRECTORY, `${this.name}.console.log`);
  }

  /** Resolves when the machine accepts SSH connections and systemd has finished booting. */
  async booted(): Promise<void> {
    await until(`${this.name} boots`, BOOT_DEADLINE_MS, async () => {
      if (!this.isRunning) throw new Error(`${this.name} exited while booting; see ${this.consoleLog}`);
      const { status, stdout } = await this.run('systemctl is-system-running');
      const isUp = stdout.trim() === 'running' || stdout.trim() === 'degraded';
      return status === 255 || !isUp ? null : true;
    });
  }

  /** Runs a shell script as root. Never rejects; status 255 means that the machine did not respond. */
  run(script: string, input?: string): Promise<CommandOutcome> {
    if (!this.isRunning) return Promise.resolve({ status: 255, stdout: '', stderr: `${this.name} is powered off` });
    return new Promise((resolve) => {
      const child = execFile(
        'ssh',
        [...this.sshArguments, script],
        { encoding: 'utf8', timeout: COMMAND_DEADLINE_MS, maxBuffer: 1 << 24 },
        (error, stdout, stderr) => {
          const status = error ? (typeof error.code === 'number' ? error.code : 255) : 0;
          resolve({ status, stdout, stderr });
        },
      );
      // Ignore EPIPE from a script that exits without reading its input. Its exit status reports any failure.
      child.stdin?.on('error', () => {});
      child.stdin?.end(input ?? '');
    });
  }

  /** Runs a shell script as root and returns its trimmed stdout. Throws if the script fails. */
  async must(script: string, input?: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(script, input);
    if (status !== 0)
      throw new Error(`${this.name}: command exited with status ${status}: ${script}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  async write(path: string, text: string, mode = '644'): Promise<void> {
    await this.must(`install -D -m ${mode} /dev/stdin ${path}`, text);
  }
}
