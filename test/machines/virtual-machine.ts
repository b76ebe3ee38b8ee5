/** Boots QEMU virtual machines from an image, and connects them through private networks. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, type Image, macAddress } from './image.ts';
import { Machine, sshArgumentsFor } from './machine.ts';
import { MachineMonitor } from './machine-monitor.ts';

/** The networks between the machines: two cluster links and the service network. */
const NETWORKS = ['link0', 'link1', 'service'] as const;
/** The second link uses a USB adapter, so that tests can unplug it. */
const USB_NETWORK = 'link1';

/** The address of the power control server on a machine's management network. */
export const POWER_ADDRESS = '10.0.2.100';

const MEMORY_MB = 768;

export interface MachineOptions {
  readonly name: string;
  /** Whether this is the first or the second machine of the pair. */
  readonly index: 0 | 1;
  readonly image: Image;
  /** A disk image that is attached read-only as `/dev/vdb`. */
  readonly secondDisk: string;
  /** The first of the loopback ports that the machines use. */
  readonly portBase: number;
  /** The loopback port of the power control server. */
  readonly powerPort: number;
  /** Additional QEMU arguments. */
  readonly devices?: readonly string[];
}

let sequence = 0;

/** The QEMU process and its connections, which are replaced at each power-on. */
interface Boot {
  readonly process: ChildProcess;
  readonly monitor: MachineMonitor;
  readonly sshArguments: readonly string[];
}

/** A QEMU virtual machine. The constructor powers it on. */
export class VirtualMachine extends Machine {
  readonly #options: MachineOptions;
  readonly #directory: string;
  readonly #overlay: string;
  #boot: Boot;

  constructor(options: MachineOptions) {
    super(options.name);
    this.#options = options;
    this.#directory = join(CACHE, 'run', `${options.name}-${process.pid}-${sequence++}`);
    mkdirSync(this.#directory, { recursive: true });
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
    // Kill QEMU when the test process exits.
    const end = (): boolean => child.kill('SIGKILL');
    process.once('exit', end);
    child.once('exit', () => process.off('exit', end));
    return {
      process: child,
      monitor: new MachineMonitor(child),
      sshArguments: sshArgumentsFor(this.#options.image.sshKey, '127.0.0.1', sshPort),
    };
  }

  protected get sshArguments(): readonly string[] {
    return this.#boot.sshArguments;
  }

  /** True if the QEMU process has not exited. */
  get isRunning(): boolean {
    const { exitCode, signalCode } = this.#boot.process;
    return exitCode === null && signalCode === null;
  }

  /** Simulates a hang by stopping the QEMU process with SIGSTOP. */
  freeze(): void {
    this.#boot.process.kill('SIGSTOP');
  }

  /** Unplugs the USB adapter of the second link. */
  async unplugUsb(): Promise<void> {
    await this.#boot.monitor.execute('device_del', { id: USB_NETWORK });
  }

  /** Plugs the USB adapter back in. */
  async plugUsbIn(): Promise<void> {
    await this.#boot.monitor.execute('device_add', usbAdapter(this.#options.index));
  }

  /** Simulates a power cut. Resolves once the QEMU process has exited. */
  async powerOff(): Promise<void> {
    if (!this.isRunning) return;
    const gone = new Promise((resolve) => this.#boot.process.once('exit', resolve));
    this.#boot.process.kill('SIGKILL');
    await gone;
  }

  /** Boots the machine from its existing disks. Does nothing if it is running. */
  powerOn(): void {
    if (!this.isRunning) this.#boot = this.#start();
  }

  /** Powers off the machine and removes its root disk. */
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
  // With address space randomization, QEMU has to translate a program again each time it starts, which is three times
  // slower.
  const speed = 'norandmaps mitigations=off';
  // Send the logs to the serial console, whose output survives a power cut and can be read when ssh does not answer.
  const logging = 'console=ttyS0,115200 systemd.journald.forward_to_console=1 systemd.show_status=0';
  const kernelLine = `${speed} ${logging} net.ifnames=0 systemd.hostname=${name}`;
  const networks = NETWORKS.flatMap((network, position) => {
    // The virtual networks are carried over UDP, which needs no connection, so either machine can be restarted or
    // replaced at any time.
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
