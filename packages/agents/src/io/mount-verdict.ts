/**
 * Checks with the kernel that a Filesystem resource is stopped, whether its script or the built-in agent says so.
 *
 * Both agents only look at the mount point. A bind mount, a lazy unmount or a copy of the mount in another namespace keeps the file system
 * writable, and mounting it on a second host would then corrupt it. A resource that is the only user of its block device is therefore stopped only
 * when the device can be opened exclusively. Any other resource is stopped when its mount point has left the mount table.
 */
import { basename } from 'node:path';
import type { OperationRequest } from '../contract.ts';
import { directoryOf, exclusiveDeviceOf, FILESYSTEM_AGENT } from '../core/filesystem-parameters.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import type { OperationRun, ResourceAgentClass, RunOutcome } from './agent-class.ts';
import type { AgentProcessSurroundings } from './agent-process.ts';
import { busyDevice, deviceNumberOf } from './host-files.ts';
import { listKernelDirectory, readKernelLink } from './kernel-files.ts';
import { type Mount, mountPointOf, mounts } from './mount-table.ts';
import type { MountedDevices } from './mounted-devices.ts';
import { inSteps, type OperationSteps } from './operation-steps.ts';

/** A monitor that an unmount has triggered can run before the kernel has released the device. */
const RELEASE_MS = 1000;

/** What is left of a resource that its agent reports as stopped. */
interface Remains {
  readonly reason: string;
  /** The mounts that the manager's namespace still has, newest first. */
  readonly mountPoints: readonly string[];
}

/** Whether a file system is active on the device, in any namespace. ext4, XFS and F2FS list their devices in `/sys/fs`. */
function hasActiveFileSystem(deviceNumber: string): boolean {
  const name = basename(readKernelLink(`/sys/dev/block/${deviceNumber}`));
  return ['ext4', 'xfs', 'f2fs'].some((type) => listKernelDirectory(`/sys/fs/${type}`).includes(name));
}

/** Whether DRBD, LVM, multipath or RAID has opened the device exclusively, in which case it cannot be mounted as well. */
const isStackedOn = (deviceNumber: string): boolean =>
  listKernelDirectory(`/sys/dev/block/${deviceNumber}/holders`).length > 0;

async function isSameDevice(path: string, otherPath: string): Promise<boolean> {
  if (path === otherPath) return true;
  const [number, other] = await Promise.all([path, otherPath].map((each) => deviceNumberOf(each).catch(() => null)));
  return number !== null && number === other;
}

const stillMounted = (what: string, left: readonly Mount[]): Remains => {
  const mountPoints = left.map(({ mountPoint }) => mountPoint).toReversed();
  return { reason: `${what} is still mounted at ${mountPoints.join(', ')}`, mountPoints };
};

const failed = (outcome: RunOutcome, { reason }: Remains): RunOutcome => ({
  ...outcome,
  exitCode: OCF_EXIT.genericError,
  exitReason: reason,
});

/** If a file system hangs, the directory is assumed to have no symbolic links. */
const mountPointIn = ({ parameters }: OperationRequest): Promise<string> =>
  mountPointOf(directoryOf(parameters)).catch(() => directoryOf(parameters));

/** Wraps the class of OCF agents. Operations of other agents pass through unchanged. */
export class MountVerdict implements ResourceAgentClass {
  readonly #agent: ResourceAgentClass;
  readonly #devices: MountedDevices;
  readonly #surroundings: AgentProcessSurroundings;

  constructor(agent: ResourceAgentClass, devices: MountedDevices, surroundings: AgentProcessSurroundings) {
    this.#agent = agent;
    this.#devices = devices;
    this.#surroundings = surroundings;
  }

  run(request: OperationRequest): OperationRun {
    const { agent, action, parameters } = request;
    const checked = (body: (steps: OperationSteps) => Promise<RunOutcome>): OperationRun =>
      inSteps(request, this.#surroundings, body);
    if (agent !== FILESYSTEM_AGENT || directoryOf(parameters) === '') return this.#agent.run(request);
    if (action === 'stop') return checked((steps) => this.#stop(request, steps));
    if (exclusiveDeviceOf(parameters) === null) return this.#agent.run(request);
    if (action === 'start') return checked((steps) => this.#start(request, steps));
    return action === 'monitor' ? checked((steps) => this.#monitor(request, steps)) : this.#agent.run(request);
  }

  async #start(request: OperationRequest, steps: OperationSteps): Promise<RunOutcome> {
    const directory = directoryOf(request.parameters);
    this.#devices.starting.add(directory);
    try {
      const outcome = await steps.run(this.#agent);
      await this.#remember(request, await mountPointIn(request));
      return outcome;
    } finally {
      this.#devices.starting.delete(directory);
    }
  }

  /** "Not running" lets another node start the resource without a stop here, so it is a failure while the device is still in use. */
  async #monitor(request: OperationRequest, steps: OperationSteps): Promise<RunOutcome> {
    const outcome = await steps.run(this.#agent);
    if (outcome.exitCode !== OCF_EXIT.notRunning) {
      await this.#remember(request, await mountPointIn(request));
      return outcome;
    }
    const directory = directoryOf(request.parameters);
    // A standby node does not open the device: DRBD refuses to promote the peer while it is open.
    if (this.#devices.of(directory) === undefined) return outcome;
    const reservedMs = steps.remainingMs() - RELEASE_MS;
    for (;;) {
      const remains = await this.#remainsOnDevice(request, steps);
      if (remains === null) break;
      if (steps.remainingMs() <= reservedMs || !(await steps.pause())) return failed(outcome, remains);
    }
    this.#devices.forget(directory);
    return outcome;
  }

  async #stop(request: OperationRequest, steps: OperationSteps): Promise<RunOutcome> {
    const { parameters } = request;
    const mountPoint = await mountPointIn(request);
    await this.#remember(request, mountPoint);
    const outcome = await steps.run(this.#agent);
    if (outcome.exitCode !== OCF_EXIT.success) return outcome;
    // Stopping "/" would kill every process of the host.
    const tried = new Set(['/']);
    for (;;) {
      const here = mounts().filter((each) => each.mountPoint === mountPoint);
      const remains = here[0] ? stillMounted(here[0].source, here) : await this.#remainsOnDevice(request, steps);
      if (remains === null) break;
      // The script removes the device's other mounts only if it finds the resource's own. Stopping each of them avoids fencing the node.
      const directory = remains.mountPoints.find((each) => !tried.has(each));
      if (directory !== undefined) {
        tried.add(directory);
        await steps.run(this.#agent, { ...parameters, directory });
      } else if (!(await steps.pause())) return failed(outcome, remains);
    }
    this.#devices.forget(directoryOf(parameters));
    return outcome;
  }

  /** Remembers the resource's mount, if it exists and is a mount of the configured device. */
  async #remember({ parameters }: OperationRequest, mountPoint: string): Promise<void> {
    const device = exclusiveDeviceOf(parameters);
    if (device === null) return;
    for (const mount of mounts().filter((each) => each.mountPoint === mountPoint && each.source.startsWith('/'))) {
      // A label or UUID is left to `mount`: udev's link may be missing, or point to the disk below a DRBD or multipath device.
      const isByTag = device !== parameters.device;
      if (isByTag || (await isSameDevice(device, mount.source))) this.#devices.remember(directoryOf(parameters), mount);
    }
  }

  async #remainsOnDevice({ parameters }: OperationRequest, steps: OperationSteps): Promise<Remains | null> {
    const configured = exclusiveDeviceOf(parameters);
    if (configured === null) return null;
    const own = this.#devices.of(directoryOf(parameters));
    const device = own?.source ?? configured;
    // The open says nothing if it hangs, or if the device was renamed while it was mounted (`lvrename`). The file system is then looked up by number.
    const number =
      (await busyDevice(device, steps.remainingMs() / 2).catch(() => null)) ??
      (own && hasActiveFileSystem(own.fileSystem) ? own.fileSystem : null);
    if (number === null || isStackedOn(number)) return null;
    const table = mounts();
    const left = this.#devices.mountsOf(directoryOf(parameters), table);
    if (left.length > 0) return stillMounted(device, left);
    // These mounts belong to other resources or, if this resource never had the device mounted here, to the host.
    if (table.some(({ fileSystem }) => fileSystem === (own?.fileSystem ?? number))) return null;
    // A mistyped device that is swap space, or a disk with mounted partitions, fails to start on every node. That must not fence them all.
    if (!own && !hasActiveFileSystem(number)) return null;
    const reason = `${device} is still in use, probably after a lazy unmount or in another mount namespace; end the processes that use it`;
    return { reason, mountPoints: [] };
  }
}
