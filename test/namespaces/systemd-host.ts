/**
 * A test host that boots a real systemd as PID 1 in namespaces. It can be powered off and on, and its disk survives
 * that.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { writableControlGroups } from '../../tools/lab/controller/control-groups.ts';
import { childrenOf, nameOfProcess, type ProcessName, signalProcess } from '../../tools/lab/controller/processes.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { type CommandResult, runCommand, withoutMessageMarks } from '../../tools/lab/system-command.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const ENVIRONMENT = ['env', '-i', 'PATH=/usr/sbin:/usr/bin:/sbin:/bin', 'HOME=/root', 'LANG=C.UTF-8'];
/** The exit signal or status of `unshare` when the host's PID 1 has requested a reboot. */
const REBOOT = { signal: 'SIGHUP', status: 129 } as const;

/** The polling interval for commands on a host. Polling faster would take CPU time from the host itself. */
export const LOOK_EVERY_MS = 250;

/** Long enough for apt to install Nyx with its dependencies. */
const COMMAND_DEADLINE_MS = 4 * DEADLINE_MS;
const DIAGNOSIS = 'ps -eHo pid,stat,etimes,wchan:20,args; journalctl -b -u nyxd -n 40; timeout 30 nyxctl status';

/** The length of the process chain: `nsenter`, `unshare`, and the host's PID 1. */
const DEPTH = 3;

/** Returns why this machine cannot boot such a host, or `null` if it can. */
export function skipReasonForSystemd(): string | null {
  if (process.getuid?.() !== 0) return 'only root can delegate cgroups to a host';
  if (!existsSync('/lib/systemd/systemd')) return 'systemd is not installed';
  return writableControlGroups() === null ? 'this machine has no cgroup2 hierarchy' : null;
}

/** The storage and network that the site provides to a host. */
export interface HostPlace {
  /** The root directory of the installation that the host's disk starts as. It is never written to. */
  readonly base: string;
  /** The directory for the host's disk, on a separate file system. */
  readonly disk: string;
  /** The directory that the host sees as `/mnt/shared`. */
  readonly shared: string;
  /** Returns the command prefix that runs a program in the site, in this host's network namespace. */
  enter(): readonly string[];
  /** Returns the command prefix that refuses to run a program outside this host's network namespace. */
  guard(): readonly string[];
  /**
   * Brings the host's network interfaces into the given state: `up` (with their addresses), `down`, or `empty` (down,
   * with the addresses removed).
   */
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

  /** True while the host has power or any of its processes remain. It stays true during a reboot. */
  get isRunning(): boolean {
    return this.#boot !== null;
  }

  /** Resolves when the host is off, after a shutdown or a power cut. */
  get off(): Promise<void> {
    return this.#off;
  }

  /** Powers the host on without waiting for the boot. Does nothing if the host is already on. */
  powerOn(): void {
    if (this.#boot !== null) return;
    this.#isCut = false;
    this.#off = this.#run();
  }

  /** Cuts the host's power, and resolves when all its processes have exited. */
  async powerOff(): Promise<void> {
    this.#isCut = true;
    await this.#place.network('down');
    const [first] = this.#processes();
    if (first) signalProcess(first, 'SIGKILL');
    // Thaw a frozen host: the parent that must reap its PID 1 is in the frozen cgroup too.
    if (existsSync(this.controlGroup)) await this.thaw();
    await this.#off;
  }

  /** The directory of the cgroup that contains all processes of the host. */
  get controlGroup(): string {
    return join(writableControlGroups() ?? '', `${basename(this.#place.shared)}-${this.name}`);
  }

  /** Freezes all processes of the host. Its kernel still responds on the network. */
  freeze(): Promise<void> {
    return writeFile(join(this.controlGroup, 'cgroup.freeze'), '1');
  }

  thaw(): Promise<void> {
    return writeFile(join(this.controlGroup, 'cgroup.freeze'), '0');
  }

  /** Runs the host from power-on until power-off, including any reboots. */
  async #run(): Promise<void> {
    const { base, disk, shared, enter } = this.#place;
    const script = join(import.meta.dirname, 'systemd-host.sh');
    const [program = '', ...words] = [...enter(), 'sh', script, this.name, disk, shared, REPOSITORY, base];
    // Capture the host's console output, which has the errors from before journald starts.
    const screen = openSync(join(shared, `${this.name}.screen`), 'a');
    for (let isReboot = true; isReboot;) {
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

  /**
   * Returns the process chain down to the host's PID 1, innermost first, with this machine's PIDs. The host has booted
   * when there are {@link DEPTH} processes.
   */
  #processes(): readonly ProcessName[] {
    const found: ProcessName[] = [];
    for (let next = nameOfProcess(this.#boot?.pid ?? -1); next && found.length < DEPTH;) {
      found.unshift(next);
      next = childrenOf(next.pid)[0] ?? null;
    }
    return found;
  }

  /**
   * Runs a shell script on the host as root. The status is 255 if the host is off. Rejects only if the script hangs,
   * with the host's processes and log.
   */
  async run(commands: string): Promise<CommandResult> {
    const result = await this.#runWithin(commands, COMMAND_DEADLINE_MS);
    if (result !== null) return withoutMessageMarks(commands, result);
    const state = await this.#runWithin(DIAGNOSIS, DEADLINE_MS);
    throw new Error(`this command hangs on ${this.name}: ${commands}\n${state?.stdout ?? 'The host hangs too.'}`);
  }

  async #runWithin(commands: string, deadlineMs: number): Promise<CommandResult | null> {
    const [first, ...outside] = this.#processes();
    // Until the boot script has changed the root directory, a command would modify this machine's files.
    const hasOwnRoot = first !== undefined && existsSync(`/proc/${first.pid}/root/run/before`);
    if (!hasOwnRoot || outside.length < DEPTH - 1) return { status: 255, stdout: '', stderr: `${this.name} is off` };
    // systemd briefly stops all processes during a shutdown. nsenter would stop with its child and never continue, which
    // blocks the shutdown. So a shell creates the child and waits for it instead.
    const shell = [...this.#place.guard(), 'sh', '-c', 'sh -c "$0"; exit $?', commands];
    return Promise.race([
      runCommand('nsenter', ['--target', String(first.pid), '--all', '--no-fork', ...ENVIRONMENT, ...shell]),
      pause(deadlineMs, null, { ref: false }),
    ]);
  }

  /** Runs a shell script on the host and returns its output. Throws if the script fails. */
  async must(commands: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(commands);
    if (status !== 0)
      throw new Error(`this command failed on ${this.name} with status ${status}: ${commands}\n${stderr}${stdout}`);
    return stdout.trim();
  }

  /** Repeats a shell script until it succeeds, for at most `deadlineMs`, and returns its output. */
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
