/** A host with systemd as its first process, for what only a real one can show: it is switched on and off, and its disk stays. */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writableControlGroups } from '../../tools/lab/control-groups.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { childrenOf, nameOfProcess, type ProcessName, signalProcess } from '../../tools/lab/processes.ts';
import { type CommandResult, runCommand } from '../../tools/lab/system-command.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const ENVIRONMENT = ['env', '-i', 'PATH=/usr/sbin:/usr/bin:/sbin:/bin', 'HOME=/root', 'LANG=C.UTF-8'];
/** How `unshare` ends where the first process has asked for a reboot: with that signal, or a status that stands for it. */
const REBOOT = { signal: 'SIGHUP', status: 129 } as const;

/** Commands in a host take the time that it needs itself. */
export const LOOK_EVERY_MS = 250;

/** `nsenter`, `unshare`, and the host's first process. */
const DEPTH = 3;

/** Why no such host can be made here, or `null`. */
export function reasonAgainstSystemd(): string | null {
  if (process.getuid?.() !== 0) return 'only root can give it control groups';
  if (!existsSync('/lib/systemd/systemd')) return 'systemd is not installed';
  return writableControlGroups() === null ? 'this machine has no cgroup2 hierarchy' : null;
}

/** What a host finds where it stands. */
export interface HostPlace {
  /** A directory for its disk, on a file system of its own. */
  readonly disk: string;
  /** A directory that it sees as `/mnt/shared`. */
  readonly shared: string;
  /** The words that run what follows them at the site, in the network namespace of this host. */
  readonly enter: readonly string[];
  /** Has its network interfaces up with their addresses, down, or down and without any address. */
  network(state: 'up' | 'down' | 'empty'): Promise<void>;
}

export class SystemdHost {
  readonly name: string;
  readonly #place: HostPlace;
  #boot: ChildProcess | null = null;
  #isCut = false;
  #off: Promise<void> = Promise.resolve();

  constructor(name: string, place: HostPlace) {
    this.name = name;
    this.#place = place;
  }

  /** Whether it has power, or anything of it is left. A reboot takes no power away. */
  get isRunning(): boolean {
    return this.#boot !== null;
  }

  /** Settles once the host is off, by itself or by others. */
  get off(): Promise<void> {
    return this.#off;
  }

  /** Switches it on and returns at once; it boots. Where it is on already, nothing happens. */
  powerOn(): void {
    if (this.#boot !== null) return;
    this.#isCut = false;
    this.#off = this.#run();
  }

  /** Cuts its power, and settles when nothing of it is left. */
  async powerOff(): Promise<void> {
    this.#isCut = true;
    await this.#place.network('down');
    const [first] = this.#processes();
    if (first) signalProcess(first, 'SIGKILL');
    // What waits for the first process is in the group too.
    if (existsSync(this.controlGroup)) await this.thaw();
    await this.#off;
  }

  /** The directory of the group that has all its processes. */
  get controlGroup(): string {
    return join(writableControlGroups() ?? '', `${basename(this.#place.shared)}-${this.name}`);
  }

  /** Lets all its programs stand still. Its kernel goes on answering. */
  freeze(): Promise<void> {
    return writeFile(join(this.controlGroup, 'cgroup.freeze'), '1');
  }

  thaw(): Promise<void> {
    return writeFile(join(this.controlGroup, 'cgroup.freeze'), '0');
  }

  /** From one power-on to the next end of power, over all reboots. */
  async #run(): Promise<void> {
    const { disk, shared, enter } = this.#place;
    const script = join(import.meta.dirname, 'systemd-host.sh');
    const [program = '', ...words] = [...enter, 'sh', script, this.name, disk, shared, REPOSITORY];
    // What it says before systemd keeps a journal.
    const screen = openSync(join(shared, `${this.name}.screen`), 'a');
    for (let isReboot = true; isReboot; ) {
      const boot = spawn(program, words, { stdio: ['ignore', screen, screen] });
      this.#boot = boot;
      const ended = new Promise<boolean>((resolve) =>
        boot.once('exit', (status, signal) => resolve(status === REBOOT.status || signal === REBOOT.signal)),
      );
      await this.#place.network('up');
      isReboot = (await ended) && !this.#isCut;
      await this.#place.network('empty');
    }
    closeSync(screen);
    this.#boot = null;
  }

  /** The processes that lead to its first one, as this machine sees them, the innermost first. It has booted once there are {@link DEPTH}. */
  #processes(): readonly ProcessName[] {
    const found: ProcessName[] = [];
    for (let next = nameOfProcess(this.#boot?.pid ?? -1); next && found.length < DEPTH; ) {
      found.unshift(next);
      next = childrenOf(next.pid)[0] ?? null;
    }
    return found;
  }

  /** Runs a shell's commands in the host, as root. Never rejects; a host that is off gives the status 255. */
  async run(commands: string): Promise<CommandResult> {
    const [first, ...outside] = this.#processes();
    if (!first || outside.length < DEPTH - 1) return { status: 255, stdout: '', stderr: `${this.name} is off` };
    return runCommand('nsenter', ['--target', String(first.pid), '--all', ...ENVIRONMENT, 'sh', '-c', commands]);
  }

  /** The output of commands that must succeed. */
  async must(commands: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(commands);
    if (status !== 0)
      throw new Error(`on ${this.name} this ended with status ${status}: ${commands}\n${stderr}${stdout}`);
    return stdout.trim();
  }

  /** Waits until commands succeed, at most for `deadlineMs`; returns their output. */
  async until(commands: string, deadlineMs = DEADLINE_MS): Promise<string> {
    let last: CommandResult | null = null;
    return waitFor(
      `on ${this.name}: ${commands}`,
      deadlineMs,
      async () => {
        last = await this.run(commands);
        return last.status === 0 ? { output: last.stdout.trim() } : null;
      },
      () => `${last?.stderr}${last?.stdout}`,
      LOOK_EVERY_MS,
    ).then(({ output }) => output);
  }
}
