/**
 * Verifies with the kernel that a Filesystem resource is really stopped when its OCF script or built-in agent says so.
 *
 * Both agents check only the mount point. A bind mount, a lazy unmount or a copy of the mount in another namespace
 * keeps the file system writable, and mounting it on a second host would then corrupt it. A resource that is the only
 * user of its block device therefore counts as stopped only when the device can be opened exclusively. Any other
 * resource counts as stopped when its mount point is no longer in the mount table.
 */
import { basename } from 'node:path';
import { joinClauses, t } from '@nyx/foundation';
import { type OperationRequest, OUTPUT_TAIL_MAX } from '../contract.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { directoryOf, exclusiveDeviceOf, FILESYSTEM_AGENT } from '../core/filesystem-parameters.ts';
import { handOverParameters } from '../core/implementation.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { printableTail } from '../core/printable-text.ts';
import { busyDevice, deviceNumberOf } from '../host/host-files.ts';
import { listKernelDirectory, readKernelLink } from '../host/kernel-files.ts';
import { type Mount, mountPointOf, mounts } from '../host/mount-table.ts';
import type { MountedDevices } from '../host/mounted-devices.ts';
import {
  type OperationRun,
  type ResourceAgentClass,
  type RunOutcome,
  secretValues,
  withoutRun,
} from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { BusyMounts } from './busy-mounts.ts';
import { describeHolders, type HeldMount } from './mount-holders.ts';
import { inSteps, type OperationSteps } from './operation-steps.ts';

/**
 * How long a monitor waits for the kernel to release the device. A monitor triggered by an unmount event can run before
 * the release.
 */
const RELEASE_MS = 1000;
/** Each search for the users of a detached file system reads all of `/proc`. */
const KILL_PAUSE_MS = 200;

/** The script's exit reason says only that the mount has failed. `mount`, or a helper such as `mount.nfs`, has said why. */
function withMountError(request: OperationRequest, outcome: RunOutcome): RunOutcome {
  const { exitCode, exitReason, stderr } = outcome;
  const lines = printableTail(stderr, OUTPUT_TAIL_MAX, secretValues(request)).match(/^mount(\.\w+)?: .*/gm) ?? [];
  const error = errorSummaryLine(lines.join('\n'));
  if (exitCode === OCF_EXIT.success || exitReason.includes(error)) return outcome;
  return { ...outcome, exitReason: joinClauses([exitReason, error]) };
}

/** Evidence that a file system is still in use although its agent reports it as stopped. */
interface Remains {
  readonly reason: string;
  /** The remaining mounts in the manager's namespace, newest first. */
  readonly mountPoints: readonly string[];
}

/**
 * True if a file system is active on the device, in any namespace. ext4, XFS and F2FS list their devices in `/sys/fs`.
 */
function hasActiveFileSystem(deviceNumber: string): boolean {
  const name = basename(readKernelLink(`/sys/dev/block/${deviceNumber}`));
  return ['ext4', 'xfs', 'f2fs'].some((type) => listKernelDirectory(`/sys/fs/${type}`).includes(name));
}

/**
 * True if DRBD, LVM, multipath or RAID holds the device exclusively, in which case the device itself cannot be mounted.
 */
const isStackedOn = (deviceNumber: string): boolean =>
  listKernelDirectory(`/sys/dev/block/${deviceNumber}/holders`).length > 0;

async function isSameDevice(path: string, otherPath: string): Promise<boolean> {
  if (path === otherPath) return true;
  const [number, other] = await Promise.all([path, otherPath].map((each) => deviceNumberOf(each).catch(() => null)));
  return number !== null && number === other;
}

/**
 * Returns the mounts at the resource's mount point, without those that are certainly not of its block device. Since
 * version 4.16, the script leaves such a mount in place, and that is no reason to fence the node.
 */
async function possiblyOwnMounts({ parameters }: OperationRequest, mountPoint: string): Promise<readonly Mount[]> {
  const here = mounts().filter((each) => each.mountPoint === mountPoint);
  const device = exclusiveDeviceOf(parameters);
  if (here.length === 0 || device === null || device !== parameters.device) return here;
  const onDevices = here.filter(({ source }) => source.startsWith('/'));
  const paths = [device, ...onDevices.map(({ source }) => source)];
  const [own, ...numbers] = await Promise.all(paths.map((each) => deviceNumberOf(each).catch(() => null)));
  if (own === null) return here;
  return onDevices.filter((_, index) => numbers[index] === null || numbers[index] === own);
}

/** Returns parameters with which the script unmounts `directory` whatever its device is, and no other mount of that device. */
const asBindMount = ({ agent, parameters }: OperationRequest, directory: string): OperationRequest['parameters'] =>
  handOverParameters({ agent, parameters: { ...parameters, fstype: 'none', options: 'bind', directory } });

const stillMounted = (what: string, left: readonly Mount[]): Remains => {
  const mountPoints = left.map(({ mountPoint }) => mountPoint).toReversed();
  return { reason: t`${what} is still mounted at ${mountPoints.join(', ')}`, mountPoints };
};

const failed = (outcome: RunOutcome, { reason }: Remains): RunOutcome => ({
  ...outcome,
  exitCode: OCF_EXIT.genericError,
  exitReason: reason,
});

/**
 * Returns the resource's resolved mount point. If a file system hangs, the directory is assumed to contain no symbolic
 * links.
 */
const mountPointIn = ({ parameters }: OperationRequest): Promise<string> =>
  mountPointOf(directoryOf(parameters)).catch(() => directoryOf(parameters));

/** Wraps the OCF agent class to verify Filesystem operations. Operations of other agents pass through unchanged. */
export class MountVerifier implements ResourceAgentClass {
  readonly #agent: ResourceAgentClass;
  readonly #devices: MountedDevices;
  readonly #surroundings: AgentProcessContext;

  constructor(agent: ResourceAgentClass, devices: MountedDevices, surroundings: AgentProcessContext) {
    this.#agent = agent;
    this.#devices = devices;
    this.#surroundings = surroundings;
  }

  run(request: OperationRequest): OperationRun {
    const { agent, action, parameters } = request;
    const checked = (body: (steps: OperationSteps) => Promise<RunOutcome>): OperationRun =>
      inSteps(request, this.#surroundings, body);
    if (agent !== FILESYSTEM_AGENT || directoryOf(parameters) === '') return this.#agent.run(request);
    if (action === 'stop')
      return checked(async (steps) => this.#withHolders(request, await this.#stop(request, steps)));
    if (action === 'start') return checked(async (steps) => withMountError(request, await this.#start(request, steps)));
    if (exclusiveDeviceOf(parameters) === null) return this.#agent.run(request);
    return action === 'monitor' ? checked((steps) => this.#monitor(request, steps)) : this.#agent.run(request);
  }

  async #start(request: OperationRequest, steps: OperationSteps): Promise<RunOutcome> {
    if (exclusiveDeviceOf(request.parameters) === null) return steps.run(this.#agent);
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

  /**
   * Turns "not running" into a failure while the device is still in use. Otherwise another node could start the
   * resource without a stop on this node.
   */
  async #monitor(request: OperationRequest, steps: OperationSteps): Promise<RunOutcome> {
    const outcome = await steps.run(this.#agent);
    if (outcome.exitCode !== OCF_EXIT.notRunning) {
      await this.#remember(request, await mountPointIn(request));
      return outcome;
    }
    const directory = directoryOf(request.parameters);
    // Do not open the device on a node that has not mounted it: DRBD refuses to promote the peer while the device is
    // open here.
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
    await this.#unmountInsideBindMounts(request, mountPoint, steps);
    const outcome = await this.#unmount(request, parameters, steps);
    if (outcome.exitCode !== OCF_EXIT.success) return outcome;
    // Never run a stop for "/": it would kill every process on the host.
    const tried = new Set(['/']);
    for (;;) {
      const here = await possiblyOwnMounts(request, mountPoint);
      const remains = here[0] ? stillMounted(here[0].source, here) : await this.#remainsOnDevice(request, steps);
      if (remains === null) break;
      // The Filesystem script unmounts the device's other mounts only if the resource's own mount still exists. So run
      // the script's stop once for each remaining mount point; otherwise the stop would fail and the node would be
      // fenced.
      const directory = remains.mountPoints.find((each) => !tried.has(each));
      if (directory !== undefined) {
        tried.add(directory);
        // Version 4.16 skips its own mount point if the device was renamed or another mount is on top.
        const isSkipped = directory === mountPoint && this.#devices.of(directoryOf(parameters)) !== undefined;
        const further = await this.#unmount(
          request,
          isSkipped ? asBindMount(request, directory) : { ...parameters, directory },
          steps,
        );
        if (further.status === 'not-launched') return further;
      } else if (!(await steps.pause())) return failed(outcome, remains);
    }
    this.#devices.forget(directoryOf(parameters));
    return outcome;
  }

  /** Runs the agent's stop with `parameters`. If the file system has to be detached, kills its users until the device is free. */
  async #unmount(
    request: OperationRequest,
    parameters: OperationRequest['parameters'],
    steps: OperationSteps,
  ): Promise<RunOutcome> {
    const busy = new BusyMounts(request, steps, this.#devices, this.#surroundings);
    const attempt = busy.isDetached ? withoutRun('done', '') : await busy.unmount(this.#agent, parameters);
    if (!busy.isDetached) return attempt;
    for (;;) {
      const remains = await this.#remainsOnDevice(request, steps);
      // The agent runs last. It takes a detached file system for stopped, and the next manager would inherit that result.
      if (remains === null || remains.mountPoints.length > 0)
        return { ...attempt, ...(await steps.run(this.#agent, parameters)) };
      await busy.killUsers();
      if (!(await steps.pause(KILL_PAUSE_MS))) return failed({ ...attempt, status: 'done' }, remains);
    }
  }

  /** Adds the processes that hold the mount to the reason of a failed stop. Fencing is about to destroy that evidence. */
  async #withHolders(request: OperationRequest, outcome: RunOutcome): Promise<RunOutcome> {
    const { status, exitCode, exitReason } = outcome;
    const hasFailed = status === 'timed-out' || (status === 'done' && exitCode !== OCF_EXIT.success);
    const held = hasFailed ? await this.#heldMount(request) : null;
    const holders = held && (await describeHolders(held, this.#surroundings));
    // The holders come first, because a long reason is truncated.
    return holders ? { ...outcome, exitReason: joinClauses(exitReason ? [holders, exitReason] : [holders]) } : outcome;
  }

  async #heldMount(request: OperationRequest): Promise<HeldMount | null> {
    const [directory, device] = [directoryOf(request.parameters), exclusiveDeviceOf(request.parameters)];
    const [own, table] = [await mountPointIn(request), mounts()];
    const left = this.#devices.mountsOf(directory, table).at(-1) ?? table.find(({ mountPoint }) => mountPoint === own);
    if (left) return { mountPoint: left.mountPoint };
    if (device === null) return null;
    const fileSystem = this.#devices.of(directory)?.fileSystem ?? (await deviceNumberOf(device).catch(() => null));
    return fileSystem === null || table.some((each) => each.fileSystem === fileSystem) ? null : { fileSystem };
  }

  /**
   * Unmounts anything that is mounted below the device's additional mount points, such as bind mounts. The Filesystem
   * script ignores such nested mounts, and would retry its unmount until the stop times out.
   */
  async #unmountInsideBindMounts(request: OperationRequest, own: string, steps: OperationSteps): Promise<void> {
    const table = mounts();
    const outer = this.#devices
      .mountsOf(directoryOf(request.parameters), table)
      .filter(({ mountPoint }) => mountPoint !== '/' && !`${own}/`.startsWith(`${mountPoint}/`));
    const inner = table.filter((each) => outer.some(({ mountPoint }) => each.mountPoint.startsWith(`${mountPoint}/`)));
    for (const { mountPoint } of inner.toReversed()) {
      // Tell the Filesystem script that the nested mount is a bind mount. Otherwise it would also unmount every other
      // mount of that file system, which may be the host's root.
      await steps.run(this.#agent, asBindMount(request, mountPoint));
    }
  }

  /** Records the resource's mount, if it exists and is a mount of the configured device. */
  async #remember({ parameters }: OperationRequest, mountPoint: string): Promise<void> {
    const device = exclusiveDeviceOf(parameters);
    if (device === null) return;
    for (const mount of mounts().filter((each) => each.mountPoint === mountPoint && each.source.startsWith('/'))) {
      // For a label or UUID, trust the device that `mount` chose. udev's link may be missing, or may point to the disk
      // below a DRBD or multipath device.
      const isByTag = device !== parameters.device;
      if (isByTag || (await isSameDevice(device, mount.source))) this.#devices.remember(directoryOf(parameters), mount);
    }
  }

  async #remainsOnDevice({ parameters }: OperationRequest, steps: OperationSteps): Promise<Remains | null> {
    const configured = exclusiveDeviceOf(parameters);
    if (configured === null) return null;
    const own = this.#devices.of(directoryOf(parameters));
    const device = own?.source ?? configured;
    // Check whether the device is busy by opening it exclusively. That is inconclusive if the open hangs or the device
    // was renamed while mounted (`lvrename`), so also look for an active file system with the recorded device number.
    const number =
      (await busyDevice(device, steps.remainingMs() / 2).catch(() => null)) ??
      (own && hasActiveFileSystem(own.fileSystem) ? own.fileSystem : null);
    if (number === null || isStackedOn(number)) return null;
    const table = mounts();
    const left = this.#devices.mountsOf(directoryOf(parameters), table);
    if (left.length > 0) return stillMounted(device, left);
    // If the device is still mounted, those mounts do not count against this resource: they belong to other resources
    // or, if this resource never mounted the device here, to the host.
    if (table.some(({ fileSystem }) => fileSystem === (own?.fileSystem ?? number))) return null;
    // If the configuration names the wrong device, such as swap space or a disk with mounted partitions, the device is
    // busy and the start fails on every node. Let the stop succeed, or all nodes would be fenced.
    if (!own && !hasActiveFileSystem(number)) return null;
    const reason = t`${device} is still in use, probably after a lazy unmount or in another mount namespace; stop the processes that use it`;
    return { reason, mountPoints: [] };
  }
}
