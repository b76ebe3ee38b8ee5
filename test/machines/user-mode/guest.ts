/** A machine whose kernel is a user-mode Linux process, with a simulated BMC. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chownSync,
  closeSync,
  fstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { request } from 'node:http';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { SimulatedBmc } from '../../../tools/lab/servers/bmc.ts';
import { macAddress, run } from '../image.ts';
import { Machine, sshArgumentsFor } from '../machine.ts';
import { DATA_BYTES, SPARE_BYTES } from './disks.ts';
import { bmcAddress, GUEST_USER, guestAddress, NETWORKS, type Network, setConnected, tapDevice } from './networks.ts';

/** The login for the simulated BMCs. */
export const BMC_USER = 'nyx';
export const BMC_PASSWORD = 'bmc-password';
const API_DEADLINE_MS = 120_000;

export interface GuestOptions {
  readonly name: string;
  readonly index: number;
  /** The directory to create for the guest's disks. */
  readonly directory: string;
  readonly rootDisk: string;
  readonly productDisk: string;
  readonly sshKey: string;
  /** The loopback port of the power control server. */
  readonly powerPort: number;
}

const kernelArguments = ({ name, index, directory, rootDisk, productDisk }: GuestOptions): string[] => [
  ...['mem=1G', `uml_dir=${directory}`, 'root=/dev/ubda', 'rw', `systemd.hostname=${name}`],
  ...[`ubd0=${directory}/root,${rootDisk}`, `ubd1r=${productDisk}`, `ubd2=${directory}/data`],
  ...['con=null', 'ssl=null', 'con0=null,fd:1', 'systemd.journald.forward_to_console=1', 'systemd.show_status=0'],
  // With the CPU controller, this kernel denies the ring its real-time priority. The rest only saves time.
  ...['cgroup_disable=cpu,memory', 'selinux=0', 'audit=0'],
  // The guest must not mount the host's files.
  'hostfs=/nonexistent',
  // The built-in watchdog driver runs a program on the host, and would take /dev/watchdog from softdog.
  'initcall_blacklist=harddog_miscdev_init',
  ...NETWORKS.map((network, unit) => `eth${unit}=tuntap,${tapDevice(network, index)},${macAddress(network, index)}`),
];

/** The guest is off until {@link Guest.plugIn} is called. It also stays off after a reset, until it is powered on. */
export class Guest extends Machine {
  readonly #options: GuestOptions;
  #kernel: ChildProcess | null = null;
  #bootOffset = 0;
  #bmc: SimulatedBmc | null = null;
  protected sshArguments: readonly string[] = [];

  constructor(options: GuestOptions) {
    super(options.name);
    this.#options = options;
    const data = join(options.directory, 'data');
    mkdirSync(options.directory);
    writeFileSync(data, '');
    truncateSync(data, DATA_BYTES + SPARE_BYTES);
    for (const path of [options.directory, data]) chownSync(path, GUEST_USER, GUEST_USER);
  }

  get isRunning(): boolean {
    return this.#kernel !== null;
  }

  addressOn(network: Network): string {
    return guestAddress(network, this.#options.index);
  }

  /** How often `softdog` has reset the guest, according to its kernel. */
  get watchdogResets(): number {
    return readFileSync(this.consoleLog, 'utf8').match(/softdog: Initiating system reboot/g)?.length ?? 0;
  }

  /** The console output since the power was switched on, or nothing while it is off. */
  get consoleOutput(): string {
    return this.isRunning ? readFileSync(this.consoleLog).toString('latin1', this.#bootOffset) : '';
  }

  /** Boots the guest from its existing disks. Does nothing if it is running. */
  powerOn(): void {
    if (this.isRunning) return;
    const { index, directory, sshKey } = this.#options;
    const log = openSync(this.consoleLog, 'a');
    this.#bootOffset = fstatSync(log).size;
    // Each system call switches between two host processes, which is much faster on one processor. To reboot, the
    // kernel executes its own name, so a name that does not exist makes it exit instead.
    const launcher = [
      '-c',
      String(index % availableParallelism()),
      'bash',
      '-c',
      'exec -a /nonexistent linux.uml "$@"',
    ];
    const kernel = spawn('taskset', [...launcher, 'bash', ...kernelArguments(this.#options)], {
      ...{
        uid: GUEST_USER,
        gid: GUEST_USER,
        cwd: directory,
        env: { PATH: '/usr/bin', TMPDIR: directory, HOME: directory },
      },
      detached: true,
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.#kernel = kernel;
    this.sshArguments = [
      ...['-o', 'ControlPersist=yes', '-o', 'StreamLocalBindUnlink=yes'],
      ...sshArgumentsFor(sshKey, guestAddress('management', index), 22),
    ];
    kernel.once('exit', () => {
      killGroup(kernel);
      this.#kernel = null;
      // A dead guest closes no connection, so its commands would never return.
      spawnSync('ssh', ['-O', 'exit', ...this.sshArguments]);
    });
  }

  override async booted(): Promise<void> {
    await super.booted();
    run('ssh', ['-O', 'forward', '-L', `${this.#options.directory}.api:/run/nyx/api.sock`, ...this.sshArguments]);
  }

  /**
   * Calls the guest's REST API through the SSH connection, which starts no process in the guest. Returns `null` unless
   * the request succeeds.
   */
  api<Answer>(path: string, method = 'GET', body?: object): Promise<Answer | null> {
    const options = {
      ...{ socketPath: `${this.#options.directory}.api`, path: `/api/v1/${path}`, method },
      ...{ headers: body ? { 'content-type': 'application/json' } : {}, signal: AbortSignal.timeout(API_DEADLINE_MS) },
    };
    return new Promise((resolve) => {
      request(options, async (response) => {
        const answer = (await json(response).catch(() => null)) as Answer | null;
        const isRefused = (response.statusCode ?? 0) >= 300;
        if (isRefused && method !== 'GET') process.stdout.write(`--    ${method} ${path}: ${JSON.stringify(answer)}\n`);
        resolve(isRefused ? null : answer);
      })
        .on('error', () => resolve(null))
        .end(body && JSON.stringify(body));
    });
  }

  /** Simulates a kernel that hangs while the power stays on. */
  freeze(): void {
    this.#kernel?.kill('SIGSTOP');
  }

  /** Kills the kernel, which loses its page cache. The BMC keeps running. */
  async powerOff(): Promise<void> {
    if (this.#kernel === null) return;
    killGroup(this.#kernel);
    await once(this.#kernel, 'exit');
  }

  /** Cuts the power of both the guest and its BMC. */
  async unplug(): Promise<void> {
    this.stopBmc();
    await this.powerOff();
  }

  stopBmc(): void {
    this.#bmc?.close();
    this.#bmc = null;
  }

  /** Restores the BMC, all networks and the power. Resolves when the guest has booted. */
  async plugIn(): Promise<void> {
    const { name, index, directory, powerPort } = this.#options;
    this.powerOn();
    this.#bmc ??= new SimulatedBmc({
      ...{ name, address: bmcAddress(index), port: 623, user: BMC_USER, password: BMC_PASSWORD },
      ...{ power: `http://127.0.0.1:${powerPort}/machines/${name}`, directory: `${directory}-bmc` },
    });
    this.reconnect();
    await this.booted();
  }

  reconnect(): void {
    for (const network of NETWORKS) setConnected(network, this.#options.index, true);
  }

  /** Drops all of the guest's traffic on these networks. */
  disconnect(...networks: readonly Network[]): void {
    for (const network of networks) setConnected(network, this.#options.index, false);
  }
}

/** Kills the kernel together with the host processes that run its I/O and its programs. */
function killGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
