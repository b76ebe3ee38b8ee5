/**
 * One lab machine: a process tree in its own namespaces that can be powered on and off.
 *
 * A machine is off when its switch ports are down and all its processes have exited. The kernel guarantees the latter
 * once the machine's init has been reaped, because PID 1 of a namespace is reaped last.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { NyxError } from '@nyx/foundation';
import type { LabSpecification, MachineLimits, MachineStatus, PowerState } from '../contract.ts';
import type { LabDirectory } from '../lab-directory.ts';
import type { Machine } from '../topology.ts';
import { enableLimits, joining, legacyGroupsOf, removeControlGroup, setLimits } from './control-groups.ts';
import { ModelWatchdog } from './model-watchdog.ts';
import { networkNamespaceOf } from './namespace-guard.ts';
import { childrenOf, pidNamespaceOf, processesOfNamespace } from './processes.ts';
import { plugIn, portsDown, unplug } from './switchboard.ts';
import { SystemDisk } from './system-disk.ts';

const BOOT_DEADLINE_MS = 90_000;
/**
 * The maximum number of SIGSTOP rounds when pausing a lab machine. Each round catches the processes forked during the
 * previous round.
 */
const PAUSE_ROUNDS_MAX = 20;

interface Starting {
  readonly child: ChildProcess;
  /** Resolves once all processes of the machine have exited, with the terminating signal or null. */
  readonly ended: Promise<NodeJS.Signals | null>;
}

interface Boot {
  /** The PID of the machine's init in the lab's PID namespace. */
  readonly pid: number;
  readonly namespace: string;
  readonly networkNamespace: string;
  /** Resolves once all processes of the machine have exited, with the terminating signal or null. */
  readonly ended: Promise<NodeJS.Signals | null>;
}

export class RunningMachine {
  readonly machine: Machine;
  readonly #directory: LabDirectory;
  readonly #specification: LabSpecification;
  #systemDisk: SystemDisk | null = null;
  #starting: Starting | null = null;
  #boot: Boot | null = null;
  /** The PID namespace of the most recent boot. Kept after the machine is off. */
  #namespace: string | null = null;
  #boots = 0;
  #paused = false;
  #offAtMs: number | null = null;
  /** Set from a power cut until the next boot. Resolves when all processes have exited. */
  #cut: Promise<unknown> | null = null;
  /** Serializes power operations. */
  #switching: Promise<unknown> = Promise.resolve();

  constructor(machine: Machine, directory: LabDirectory, specification: LabSpecification) {
    this.machine = machine;
    this.#directory = directory;
    this.#specification = specification;
  }

  get power(): PowerState {
    return this.#boot === null ? 'off' : 'on';
  }

  get pid(): number | null {
    return this.#boot?.pid ?? null;
  }

  /** Throws unless the machine is a node of a lab with system disks. */
  get systemDisk(): SystemDisk {
    if (!this.#systemDisk) throw new NyxError('NYX_LAB_USAGE', `${this.machine.name} has no system disk`);
    return this.#systemDisk;
  }

  async limit(limits: MachineLimits): Promise<void> {
    const { cgroupDirectory, systemDisks } = this.#specification;
    if (cgroupDirectory === null || !systemDisks?.hasLimits)
      throw new NyxError('NYX_LAB_USAGE', 'this lab has no limits');
    setLimits(cgroupDirectory, this.machine.name, await this.systemDisk.device(), limits);
  }

  /** Boots the machine and resolves once its init is running. Rejects if the machine is already on. */
  switchOn(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#boot) throw new NyxError('NYX_LAB_NODE_ON', `${this.machine.name} is already powered on`);
      await this.#bootAfresh();
    });
  }

  /**
   * Simulates a power failure. The switch ports go down before the processes are killed, so that peers see no TCP reset
   * or carrier loss. Resolves after all processes have exited, with the time at which the ports went down. Has no
   * effect on a machine that is off.
   */
  async cutPower(): Promise<number> {
    // Bypass the queue of power operations, because power can also fail during a boot or shutdown.
    await portsDown(this.machine);
    const at = Date.now();
    if (this.#boot || this.#starting) this.#offAtMs = at;
    if (this.#boot) {
      const { pid, ended } = this.#boot;
      sendQuietly(pid, 'SIGKILL');
      this.#systemDisk?.thaw();
      this.#cut = ended;
      await ended;
    } else if (this.#starting) {
      const { child, ended } = this.#starting;
      for (const { pid } of childrenOf(child.pid ?? -1)) sendQuietly(pid, 'SIGKILL');
      child.kill('SIGKILL');
      await ended;
    }
    return at;
  }

  /**
   * Asks the machine's init to shut down gracefully. Returns false if the machine is still running after `timeoutMs`.
   */
  async shutDownGracefully(timeoutMs: number): Promise<boolean> {
    const boot = this.#requireOn();
    process.kill(boot.pid, 'SIGTERM');
    const deadline = new Promise<'late'>((resolve) => setTimeout(resolve, timeoutMs, 'late').unref());
    if ((await Promise.race([boot.ended, deadline])) === 'late') return false;
    await this.#inTurn(async () => {});
    return true;
  }

  pause(): void {
    const boot = this.#requireOn();
    for (let round = 0; round < PAUSE_ROUNDS_MAX; round += 1) {
      const running = processesOfNamespace(boot.namespace).filter(({ state }) => state !== 'T');
      if (running.length === 0) break;
      for (const { pid } of running) sendQuietly(pid, 'SIGSTOP');
    }
    this.#paused = true;
  }

  resume(): void {
    const boot = this.#requireOn();
    for (const { pid } of processesOfNamespace(boot.namespace)) sendQuietly(pid, 'SIGCONT');
    this.#paused = false;
  }

  /**
   * True if the machine's power was cut and it has not started booting since. Waits for its processes to exit, which
   * would be instant on real hardware. Spawns no helper process, because that would add to the measured fencing time.
   */
  async isCut(): Promise<boolean> {
    const cut = this.#cut;
    await cut;
    return cut !== null && cut === this.#cut;
  }

  /** Verifies that the machine is off: none of its ports is up and none of its processes remains. */
  isSeenOff(portsUp: ReadonlySet<string>): boolean {
    const hasProcess = this.#namespace !== null && processesOfNamespace(this.#namespace).length > 0;
    return !hasProcess && this.#starting === null && !this.machine.interfaces.some(({ port }) => portsUp.has(port));
  }

  status(portsUp: ReadonlySet<string>): MachineStatus {
    return {
      name: this.machine.name,
      kind: this.machine.kind,
      power: this.power,
      paused: this.#paused,
      boots: this.#boots,
      offAtMs: this.#offAtMs,
      pid: this.pid,
      networkNamespace: this.#boot?.networkNamespace ?? null,
      processes: this.#boot ? processesOfNamespace(this.#boot.namespace).length : 0,
      interfaces: this.machine.interfaces.map(({ network, name, address, port }) => ({
        network,
        name,
        address,
        port: portsUp.has(port) ? 'up' : 'down',
      })),
    };
  }

  #inTurn<Result>(act: () => Promise<Result>): Promise<Result> {
    const result = this.#switching.then(act);
    this.#switching = result.catch(() => {});
    return result;
  }

  #requireOn(): Boot {
    if (!this.#boot) throw new NyxError('NYX_LAB_NODE_OFF', `${this.machine.name} is powered off`);
    return this.#boot;
  }

  async #bootAfresh(): Promise<void> {
    this.#cut = null;
    await unplug(this.machine);
    const { name, kind } = this.machine;
    const { systemDisks } = this.#specification;
    if (systemDisks && kind === 'node')
      this.#systemDisk ??= await SystemDisk.create(
        this.#directory.systemDiskOf(name),
        this.#directory.diskOf(name),
        systemDisks,
      );
    const log = this.#directory.logOf(name);
    appendFileSync(log, `--- boot ${this.#boots + 1} ---\n`);
    const child = this.#spawn();
    const ended = new Promise<NodeJS.Signals | null>((resolve) => {
      child.on('error', () => resolve(null));
      child.on('exit', (_code, signal) => resolve(signal));
    });
    const output = (text: string) => appendFileSync(log, text);
    child.stderr?.on('data', output);
    this.#starting = { child, ended };
    try {
      await this.#bringUp(child, ended, output);
    } catch (error) {
      child.kill('SIGKILL');
      await ended;
      throw error;
    } finally {
      this.#starting = null;
    }
  }

  /**
   * Follows the boot script's output: connects the network when the script prints `plug`, and resolves when it prints
   * `ready`.
   */
  async #bringUp(
    child: ChildProcess,
    ended: Promise<NodeJS.Signals | null>,
    output: (text: string) => void,
  ): Promise<void> {
    if (!child.stdout || !child.stdin || child.pid === undefined) throw this.#bootFailed('unshare could not be run');
    const parent = child.pid;
    const stdin = child.stdin;
    stdin.on('error', () => {});
    const lines = createInterface({ input: child.stdout });
    let asked: () => void = () => {};
    let ready: () => void = () => {};
    const hasAsked = new Promise<void>((resolve) => {
      asked = resolve;
    });
    const isReady = new Promise<void>((resolve) => {
      ready = resolve;
    });
    let booting = true;
    lines.on('line', (line) => {
      if (booting && line === 'plug') asked();
      else if (booting && line === 'ready') ready();
      else output(`${line}\n`);
    });
    const tooLate = new Promise<never>((_resolve, reject) => {
      setTimeout(() => reject(this.#bootFailed('the boot timed out')), BOOT_DEADLINE_MS).unref();
    });
    const died = ended.then(() => Promise.reject(this.#bootFailed('the boot script exited early')));
    const within = <Result>(step: Promise<Result>) => Promise.race([step, died, tooLate]);
    tooLate.catch(() => {});
    died.catch(() => {});

    await within(hasAsked);
    const first = childrenOf(parent)[0];
    const namespace = first ? pidNamespaceOf(first.pid) : null;
    if (!first || namespace === null) throw this.#bootFailed('its init process has exited');
    const networkNamespace = networkNamespaceOf(first.pid);
    await within(plugIn(this.machine, first.pid));
    this.#attachWatchdog(first.pid, ended, output);
    const addresses = this.machine.interfaces.map(
      ({ name, address, prefixLength }) => `${name} ${address} ${prefixLength}\n`,
    );
    stdin.end(`${addresses.join('')}end\n`);
    await within(isReady);
    booting = false;
    this.#boot = { pid: first.pid, namespace, networkNamespace, ended };
    this.#namespace = namespace;
    this.#boots += 1;
    this.#paused = false;
    void ended.then((signal) => this.#afterEnd(signal));
  }

  #attachWatchdog(pid: number, ended: Promise<unknown>, output: (text: string) => void): void {
    const watchdog = new ModelWatchdog(`/proc/${pid}/root/dev/watchdog`, () => {
      if (this.#cut) return;
      output('--- reset by the watchdog ---\n');
      this.cutPower()
        .then(() => this.switchOn())
        .catch((error: unknown) => output(`${String(error)}\n`));
    });
    void ended.then(() => watchdog.close());
  }

  #bootFailed(why: string): NyxError {
    return new NyxError('NYX_LAB_BOOT_FAILED', `${this.machine.name} failed to boot: ${why}`, {
      remedy: `See the boot log: ${this.#directory.logOf(this.machine.name)}`,
    });
  }

  /** Cleans up after the machine's last process has exited. Boots the machine again if it requested a reboot. */
  #afterEnd(signal: NodeJS.Signals | null): void {
    // After a power cut, keep the earlier time that `cutPower` recorded.
    if (signal !== 'SIGKILL' || this.#offAtMs === null) this.#offAtMs = Date.now();
    this.#boot = null;
    this.#paused = false;
    void this.#inTurn(async () => {
      if (this.#boot) return;
      await unplug(this.machine);
      // In a PID namespace, reboot(2) terminates PID 1 with SIGHUP for a reboot and with SIGINT for a power-off.
      if (signal === 'SIGHUP') await this.#bootAfresh();
    }).catch((error: unknown) => appendFileSync(this.#directory.logOf(this.machine.name), `${String(error)}\n`));
  }

  #spawn(): ChildProcess {
    const { name } = this.machine;
    const { cgroupMount, cgroupDirectory, keep, service, systemDisks } = this.#specification;
    const disk = this.#systemDisk?.files ?? this.#directory.diskOf(name);
    mkdirSync(join(disk, 'etc-nyx'), { recursive: true });
    mkdirSync(join(disk, 'var-lib-nyx'), { recursive: true });
    const namespaces = ['--mount', '--net', '--pid', '--uts', '--ipc', '--fork', '--kill-child'];
    let command = `exec unshare ${namespaces.join(' ')} sh "$BOOT"`;
    if (cgroupMount !== null && cgroupDirectory !== null) {
      const groups = [join(cgroupDirectory, name)];
      if (systemDisks?.hasLimits) {
        enableLimits(cgroupDirectory);
        groups.push(...legacyGroupsOf(cgroupDirectory, name));
      }
      for (const group of groups) {
        removeControlGroup(group);
        mkdirSync(group, { recursive: true });
      }
      command = `${joining(groups)}exec unshare --cgroup ${namespaces.join(' ')} sh "$BOOT"`;
    }
    return spawn('sh', ['-c', command], {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: {
        PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        LANG: 'C.UTF-8',
        BOOT: join(import.meta.dirname, '..', 'machine', 'boot.sh'),
        MACHINE: name,
        DISK: disk,
        USR: this.#systemDisk?.usr ?? '',
        LAB: this.#directory.path,
        POWER: this.#directory.powerDirectory,
        SHARED: this.#directory.sharedDirectory,
        PROGRAMS: this.#directory.programsOf(this.machine.kind),
        KEEP: keep.join('\n'),
        CGROUP: cgroupMount ?? '',
        SERVICE: this.machine.kind === 'node' ? service : 'nyx-webhook-receiver',
      },
    });
  }
}

function sendQuietly(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has already exited.
  }
}
