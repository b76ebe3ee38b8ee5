/** Boots virtual machines from an image, joins them by networks of their own, and runs commands in them. */
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, type Image, macAddress } from './image.ts';
import { MachineMonitor } from './machine-monitor.ts';

/** The networks that join the machines: two links and the service's. */
const NETWORKS = ['link0', 'link1', 'service'] as const;
/** The second link's adapter is on USB, and may be pulled out. */
const USB_NETWORK = 'link1';

/** Where a machine finds its power control, on its management network. */
export const POWER_ADDRESS = '10.0.2.100';

/** The logs of this run. They are never removed, so they also outlast a run that was killed. */
export const LOG_DIRECTORY = join(CACHE, 'logs', `${new Date().toISOString().slice(0, 19)}-${process.pid}`);

const MEMORY_MB = 768;
const BOOT_DEADLINE_MS = 900_000;
const COMMAND_DEADLINE_MS = 1_200_000;
/** Each look costs a slow machine what it needs for its work. */
const POLL_MS = 3000;

export interface MachineOptions {
  readonly name: string;
  /** Which of the two ends of each network is this machine's. */
  readonly index: 0 | 1;
  readonly image: Image;
  /** Mounted read-only by whoever wants it, as `/dev/vdb`. */
  readonly secondDisk: string;
  /** The first of the ports on the loopback address that the machines use. */
  readonly portBase: number;
  /** Where the power control listens on the loopback address. */
  readonly powerPort: number;
  /** What else the machine has, as words of QEMU's command line. */
  readonly devices?: readonly string[];
}

export interface CommandOutcome {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

const pause = (durationMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, durationMs));

/** Waits until `probe` gives something else than `null`. */
export async function until<T>(what: string, deadlineMs: number, probe: () => Promise<T | null>): Promise<T> {
  const startMs = performance.now();
  for (;;) {
    const found = await probe();
    if (found !== null) return found;
    if (performance.now() - startMs > deadlineMs) throw new Error(`waited ${deadlineMs} ms in vain for this: ${what}`);
    await pause(POLL_MS);
  }
}

let sequence = 0;

/** From one power-on to the next. */
interface Boot {
  readonly process: ChildProcess;
  readonly monitor: MachineMonitor;
  readonly sshArguments: readonly string[];
}

/** A machine that is switched on as soon as it exists. */
export class VirtualMachine {
  readonly name: string;
  readonly #options: MachineOptions;
  readonly #directory: string;
  readonly #overlay: string;
  #boot: Boot;

  constructor(options: MachineOptions) {
    this.name = options.name;
    this.#options = options;
    this.#directory = join(CACHE, 'run', `${options.name}-${process.pid}-${sequence++}`);
    mkdirSync(this.#directory, { recursive: true });
    mkdirSync(LOG_DIRECTORY, { recursive: true });
    this.#overlay = join(this.#directory, 'disk.qcow2');
    execFileSync('qemu-img', ['create', '-q', '-f', 'qcow2', '-b', options.image.disk, '-F', 'raw', this.#overlay]);
    this.#boot = this.#start();
  }

  #start(): Boot {
    const sshPort = this.#options.portBase + this.#options.index;
    const console = openSync(this.consoleLog, 'a');
    const child = spawn('qemu-system-x86_64', qemuArguments(this.#options, this.#overlay, sshPort, this.consoleLog), {
      stdio: ['pipe', 'pipe', console],
    });
    closeSync(console);
    // However this process ends, no machine outlives it.
    const end = (): boolean => child.kill('SIGKILL');
    process.once('exit', end);
    child.once('exit', () => process.off('exit', end));
    const options = [
      'BatchMode=yes',
      'ConnectTimeout=300',
      'StrictHostKeyChecking=no',
      'UserKnownHostsFile=/dev/null',
      // One connection for all commands: each handshake costs the machine seconds of arithmetic.
      'ControlMaster=auto',
      `ControlPath=/tmp/nyx-machine-${process.pid}-${sequence++}`,
      'ControlPersist=60',
    ];
    const sshArguments = [
      ...['-i', this.#options.image.sshKey, '-p', String(sshPort), '-q'],
      ...options.flatMap((option) => ['-o', option]),
      'root@127.0.0.1',
    ];
    return { process: child, monitor: new MachineMonitor(child), sshArguments };
  }

  /** The file with the kernel messages and the journal of every boot, written as they appear on the serial console. */
  get consoleLog(): string {
    return join(LOG_DIRECTORY, `${this.name}.console.log`);
  }

  /** Whether the machine runs, as far as its host can see. */
  get isRunning(): boolean {
    const { exitCode, signalCode } = this.#boot.process;
    return exitCode === null && signalCode === null;
  }

  /** Settles when the machine has booted far enough to be talked to. */
  async booted(): Promise<void> {
    await until(`${this.name} boots`, BOOT_DEADLINE_MS, async () => {
      if (!this.isRunning) throw new Error(`${this.name} ended while booting: see ${this.consoleLog}`);
      const { status, stdout } = await this.run('systemctl is-system-running');
      const isUp = stdout.trim() === 'running' || stdout.trim() === 'degraded';
      return status === 255 || !isUp ? null : true;
    });
  }

  /** Runs shell `script` as root. Never rejects; 255 says that the machine did not answer. */
  run(script: string, input?: string): Promise<CommandOutcome> {
    return new Promise((resolve) => {
      const child = execFile(
        'ssh',
        [...this.#boot.sshArguments, script],
        { encoding: 'utf8', timeout: COMMAND_DEADLINE_MS, maxBuffer: 1 << 24 },
        (error, stdout, stderr) => {
          const status = error ? (typeof error.code === 'number' ? error.code : 255) : 0;
          resolve({ status, stdout, stderr });
        },
      );
      // A script that ends without reading its input has said all there is to say by its status.
      child.stdin?.on('error', () => {});
      child.stdin?.end(input ?? '');
    });
  }

  /** The output of `script`, which must succeed. */
  async must(script: string, input?: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(script, input);
    if (status !== 0) throw new Error(`${this.name}: status ${status} of: ${script}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  async write(path: string, text: string, mode = '644'): Promise<void> {
    await this.must(`install -D -m ${mode} /dev/stdin ${path}`, text);
  }

  /** Lets the machine stand still: it answers nothing any more, and forgets nothing. */
  freeze(): void {
    this.#boot.process.kill('SIGSTOP');
  }

  /** Pulls the adapter of the second link out. */
  async unplugUsb(): Promise<void> {
    await this.#boot.monitor.execute('device_del', { id: USB_NETWORK });
  }

  /** Plugs the same adapter in again. */
  async plugUsbIn(): Promise<void> {
    await this.#boot.monitor.execute('device_add', usbAdapter(this.#options.index));
  }

  /** Ends the machine as a power cut does; settles once its process is gone. */
  async powerOff(): Promise<void> {
    if (!this.isRunning) return;
    const gone = new Promise((resolve) => this.#boot.process.once('exit', resolve));
    this.#boot.process.kill('SIGKILL');
    await gone;
  }

  /** Boots a machine that is off, with its disks as they were left. */
  powerOn(): void {
    if (!this.isRunning) this.#boot = this.#start();
  }

  /** Ends the machine and removes its root disk. */
  async destroy(): Promise<void> {
    await this.powerOff();
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

const usbAdapter = (index: 0 | 1): Readonly<Record<string, string>> => ({
  ...{ driver: 'usb-net', id: USB_NETWORK, netdev: USB_NETWORK, mac: macAddress(USB_NETWORK, index) },
});

function qemuArguments(options: MachineOptions, overlay: string, sshPort: number, consoleLog: string): string[] {
  const { name, index, image, secondDisk, portBase } = options;
  // With random addresses QEMU translates each program anew at each start, which makes it three times as slow.
  const speed = 'norandmaps mitigations=off';
  // The console log survives a power cut, and can be read when ssh does not answer.
  const logging = 'console=ttyS0,115200 systemd.journald.forward_to_console=1 systemd.show_status=0';
  const kernelLine = `${speed} ${logging} net.ifnames=0 systemd.hostname=${name}`;
  const networks = NETWORKS.flatMap((network, position) => {
    // Datagrams need no connection: either side may come, go and be replaced.
    const port = (side: number): string => `127.0.0.1:${portBase + 10 + 2 * position + side}`;
    const sides = `udp=${port(1 - index)},localaddr=${port(index)}`;
    const adapter =
      network === USB_NETWORK
        ? JSON.stringify(usbAdapter(index))
        : `virtio-net-pci,netdev=${network},mac=${macAddress(network, index)}`;
    return [...['-netdev', `socket,id=${network},${sides}`], ...['-device', adapter]];
  });
  return [
    ...['-accel', 'tcg', '-m', String(MEMORY_MB), '-smp', '1', '-display', 'none', '-monitor', 'none'],
    ...['-qmp', 'stdio', '-chardev', `file,id=console,path=${consoleLog},append=on`, '-serial', 'chardev:console'],
    ...['-no-reboot', '-device', 'qemu-xhci'],
    ...['-kernel', image.kernel, '-initrd', image.initialRamDisk, '-append', kernelLine],
    ...['-drive', `file=${overlay},if=virtio,format=qcow2,cache=unsafe`],
    ...['-drive', `file=${secondDisk},if=virtio,format=raw,readonly=on`],
    ...[
      '-netdev',
      `user,id=management,restrict=on,hostfwd=tcp:127.0.0.1:${sshPort}-10.0.2.15:22,` +
        `guestfwd=tcp:${POWER_ADDRESS}:80-cmd:busybox nc 127.0.0.1 ${options.powerPort}`,
    ],
    ...['-device', `virtio-net-pci,netdev=management,mac=${macAddress('management', index)}`],
    ...networks,
    ...(options.devices ?? []),
  ];
}
