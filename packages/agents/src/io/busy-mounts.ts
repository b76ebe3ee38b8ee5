/**
 * Keeps new users out of a file system that the Filesystem script cannot unmount.
 *
 * The script signals the users, sleeps, and only then tries to unmount. A program that keeps starting jobs there wins every
 * round, and the failed stop would get the node fenced. So once the users have had their grace period, the mounts are detached
 * (umount(8), `--lazy`), which leaves no path to the file system. A detached mount is missing from the mount table although it is
 * still in use, so this is done only where the device proves the stop.
 */
import type { OperationRequest } from '../contract.ts';
import { beginsWithFastStop, directoryOf, exclusiveDeviceOf, maySignalUsers } from '../core/filesystem-parameters.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { fileStatus } from '../host/host-files.ts';
import { mounts } from '../host/mount-table.ts';
import type { MountedDevices } from '../host/mounted-devices.ts';
import type { ResourceAgentClass, RunOutcome } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { usersOfDetached } from './mount-holders.ts';
import type { OperationSteps } from './operation-steps.ts';

/** The script's share of the remaining time. It changes from SIGTERM to SIGKILL after half of that time at the latest. */
const SCRIPT_SHARE = 0.75;

/** The busy mounts of one stop operation. */
export class BusyMounts {
  readonly #request: OperationRequest;
  readonly #steps: OperationSteps;
  readonly #devices: MountedDevices;
  readonly #surroundings: AgentProcessContext;
  readonly #directory: string;
  readonly #mayDetach: boolean;

  constructor(
    request: OperationRequest,
    steps: OperationSteps,
    devices: MountedDevices,
    surroundings: AgentProcessContext,
  ) {
    this.#request = request;
    this.#steps = steps;
    this.#devices = devices;
    this.#surroundings = surroundings;
    this.#directory = directoryOf(request.parameters);
    this.#mayDetach = exclusiveDeviceOf(request.parameters) !== null && maySignalUsers(request.parameters);
  }

  /** True if this stop, or an earlier one that has failed or was interrupted, has detached the file system. */
  get isDetached(): boolean {
    return this.#mayDetach && this.#devices.of(this.#directory)?.detachedDevice !== undefined;
  }

  /** Runs the agent's stop with `parameters`, and detaches the file system if the agent cannot unmount it. */
  async unmount(agent: ResourceAgentClass, parameters: OperationRequest['parameters']): Promise<RunOutcome> {
    const steps = this.#steps;
    if (!this.#mayDetach) return steps.run(agent, parameters);
    const isFast = beginsWithFastStop({ ...this.#request, parameters, timeoutMs: steps.remainingMs() });
    const attempt = await steps.run(this.#cutShort(agent), isFast ? { ...parameters, fast_stop: 'true' } : parameters);
    const hasGivenUp = attempt.status === 'done' && attempt.exitCode === OCF_EXIT.genericError;
    if (!(hasGivenUp || attempt.status === 'cancelled') || !(await steps.pause(0))) return attempt;
    if ((await this.#detach()) || (hasGivenUp && !isFast)) return attempt;
    return steps.run(agent, isFast ? { ...parameters, fast_stop: 'false' } : parameters);
  }

  /** Kills the processes that use the detached file system. Call it only while the device is busy and has no mount. */
  async killUsers(): Promise<void> {
    const own = this.#devices.of(this.#directory);
    if (own?.detachedDevice === undefined) return;
    for (const pid of await usersOfDetached(own, own.detachedDevice, this.#commands())) {
      try {
        if (pid !== 1 && pid !== process.pid) process.kill(pid, 'SIGKILL');
      } catch {
        // The process has exited.
      }
    }
  }

  #commands(): HostCommands {
    return new HostCommands({ timeoutMs: this.#steps.remainingMs() }, this.#surroundings);
  }

  /** Without `fast_stop`, the script would try until the timeout, and leave no time for anything else. */
  #cutShort(agent: ResourceAgentClass): ResourceAgentClass {
    return {
      run: (request) => {
        const run = agent.run(request);
        const timer = setTimeout(() => this.#detachable().length > 0 && run.cancel(), request.timeoutMs * SCRIPT_SHARE);
        return { outcome: run.outcome.finally(() => clearTimeout(timer)), cancel: () => run.cancel() };
      },
    };
  }

  /**
   * Returns the mount points of the device, newest first. Returns none if another resource shares the device, or if another file
   * system would be detached with them, because nothing would prove that it is no longer in use.
   */
  #detachable(): readonly string[] {
    try {
      const table = mounts();
      const own = this.#devices.mountsOf(this.#directory, table);
      const isEntangled = own.some(
        ({ fileSystem, mountPoint }) =>
          mountPoint === '/' ||
          table.some(
            (each) =>
              !own.includes(each) &&
              (each.fileSystem === fileSystem || `${each.mountPoint}/`.startsWith(`${mountPoint}/`)),
          ),
      );
      return isEntangled ? [] : own.map(({ mountPoint }) => mountPoint).toReversed();
    } catch {
      // The timer must not throw. The verification of the stop reports an unreadable mount table.
      return [];
    }
  }

  /** Returns true if the file system has been detached from all its mount points. */
  async #detach(): Promise<boolean> {
    const [own, mountPoints] = [this.#devices.of(this.#directory), this.#detachable()];
    const root = mountPoints[0] === undefined ? null : await fileStatus(mountPoints[0]).catch(() => null);
    if (!own || !root) return false;
    // The record comes first, so that the next manager finishes the stop after a crash.
    this.#devices.remember(this.#directory, { ...own, detachedDevice: root.dev });
    await this.#commands()
      .call('umount', '--lazy', '--no-canonicalize', ...mountPoints)
      .catch(() => null);
    if (this.#devices.mountsOf(this.#directory, mounts()).length === 0) return true;
    this.#devices.remember(this.#directory, own);
    return false;
  }
}
