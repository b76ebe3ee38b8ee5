/** Boots a QEMU virtual machine from an image. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, type Image, macAddress } from './image.ts';
import { Machine, sshArgumentsFor } from './machine.ts';

const MEMORY_MB = 768;

export interface MachineOptions {
  readonly name: string;
  readonly image: Image;
  /** A disk image that is attached read-only as `/dev/vdb`. */
  readonly secondDisk: string;
  /** The loopback port that leads to the machine's SSH server. */
  readonly sshPort: number;
  /** Additional QEMU arguments. */
  readonly devices: readonly string[];
}

/** A QEMU virtual machine. The constructor powers it on, and a reset powers it off. */
export class VirtualMachine extends Machine {
  protected readonly sshArguments: readonly string[];
  readonly #directory: string;
  readonly #process: ChildProcess;

  constructor(options: MachineOptions) {
    super(options.name);
    this.sshArguments = sshArgumentsFor(options.image.sshKey, '127.0.0.1', options.sshPort);
    this.#directory = join(CACHE, 'run', `${options.name}-${process.pid}`);
    mkdirSync(this.#directory, { recursive: true });
    const overlay = join(this.#directory, 'disk.qcow2');
    execFileSync('qemu-img', ['create', '-q', '-f', 'qcow2', '-b', options.image.disk, '-F', 'raw', overlay]);
    const console = openSync(this.consoleLog, 'a');
    this.#process = spawn('qemu-system-x86_64', qemuArguments(options, overlay, this.consoleLog), {
      stdio: ['ignore', 'ignore', console],
    });
    closeSync(console);
    process.once('exit', () => this.#process.kill('SIGKILL'));
  }

  /** True if the QEMU process has not exited. */
  get isRunning(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null;
  }

  /** Powers off the machine and removes its root disk. */
  async destroy(): Promise<void> {
    if (this.isRunning && this.#process.kill('SIGKILL')) await once(this.#process, 'exit');
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

function qemuArguments(options: MachineOptions, overlay: string, consoleLog: string): string[] {
  const { name, image, secondDisk, sshPort, devices } = options;
  // With address space randomization, QEMU has to translate a program again each time it starts, which is three times
  // slower.
  const speed = 'norandmaps mitigations=off';
  // Send the logs to the serial console, whose output survives a power cut and can be read when ssh does not answer.
  const logging = 'console=ttyS0,115200 systemd.journald.forward_to_console=1 systemd.show_status=0';
  const kernelLine = `${speed} ${logging} net.ifnames=0 systemd.hostname=${name}`;
  return [
    ...['-accel', 'tcg', '-m', String(MEMORY_MB), '-smp', '1', '-display', 'none', '-monitor', 'none', '-no-reboot'],
    ...['-chardev', `file,id=console,path=${consoleLog},append=on`, '-serial', 'chardev:console'],
    ...['-kernel', image.kernel, '-initrd', image.initialRamDisk, '-append', kernelLine],
    ...['-drive', `file=${overlay},if=virtio,format=qcow2,cache=unsafe`],
    ...['-drive', `file=${secondDisk},if=virtio,format=raw,readonly=on`],
    ...['-netdev', `user,id=management,restrict=on,hostfwd=tcp:127.0.0.1:${sshPort}-10.0.2.15:22`],
    ...['-device', `virtio-net-pci,netdev=management,mac=${macAddress('management', 0)}`],
    ...['-netdev', 'user,id=link0,restrict=on'],
    ...['-device', `virtio-net-pci,netdev=link0,mac=${macAddress('link0', 0)}`],
    ...devices,
  ];
}
