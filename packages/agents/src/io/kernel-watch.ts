/**
 * Detects resource failures through kernel events: the resource's last process exited, its address was removed or lost
 * carrier, or its file system was unmounted. The resource's monitor then runs immediately to determine the actual
 * state.
 *
 * One `ip monitor` process watches addresses for all resources, and one `findmnt --poll` watches mounts. Without these
 * programs, failures are detected only by the recurring monitors.
 */
import { networkInterfaces } from 'node:os';
import { t } from '@nyx/foundation';
import type { DeathDetection, OperationRequest } from '../contract.ts';
import { readNetworkNotice, type WatchedPart, watchedPart } from '../core/kernel-notices.ts';
import { mountPointOf, mounts } from '../host/mount-table.ts';
import { EventProgram } from './event-program.ts';
import type { DeathWatch, OnKernelNotice } from './node-agent-executor.ts';
import type { ResourceGroups } from './resource-groups.ts';

interface Watched {
  part: WatchedPart;
  readonly notify: () => void;
  /** True if the address or mount was usable at the last check. */
  isThere: boolean;
}

/**
 * Returns the interface that has the address, or `null` if there is none or it is down. Node.js lists a labeled address
 * under its label, which is stripped here.
 */
function interfaceWith(address: string): string | null {
  const all = Object.entries(networkInterfaces());
  const [label] = all.find(([, entries]) => entries?.some((entry) => entry.address === address)) ?? [];
  return label?.split(':', 1)[0] ?? null;
}

/** Resolves the mount point or interface name to the form that appears in kernel events. */
const asNamedByKernel = async (part: WatchedPart): Promise<WatchedPart> =>
  part.kind === 'mount'
    ? { ...part, directory: await mountPointOf(part.directory).catch(() => part.directory) }
    : { ...part, interfaceName: interfaceWith(part.address) ?? part.interfaceName };

export class KernelWatch implements DeathWatch {
  readonly #groups: ResourceGroups;
  readonly #parts = new Map<string, Watched>();
  readonly #programs: Readonly<Record<WatchedPart['kind'], EventProgram>>;

  constructor(groups: ResourceGroups) {
    this.#groups = groups;
    this.#programs = {
      address: new EventProgram(['ip', '-oneline', 'monitor', 'link', 'address'], {
        onLine: (line) => this.#onNetworkLine(line),
        onResumed: () => this.#notify('address', () => true),
      }),
      mount: new EventProgram(['findmnt', '--poll=umount,move', '--noheadings', '--output=ACTION'], {
        onLine: () => this.#onUnmount(),
        onResumed: () => this.#onUnmount(),
      }),
    };
  }

  detection(resource: string): DeathDetection {
    const detection = this.#groups.detection(resource);
    const watched = this.#parts.get(resource);
    if (detection.by === 'kernel event' || !watched) return detection;
    const { kind } = watched.part;
    return this.#programs[kind].isRunning
      ? { by: 'kernel event' }
      : { by: 'monitor interval', reason: t`the program that watches for ${kind} changes on this host is not running` };
  }

  hasProcesses(request: OperationRequest): boolean {
    return watchedPart(request) === null && this.#groups.isPopulated(request.resource);
  }

  /**
   * Starts the watcher program for this kind of resource in advance, so that a later resource start does not wait for
   * it. The program then keeps running.
   */
  prepare(request: OperationRequest): void {
    const part = watchedPart(request);
    if (part !== null) this.#programs[part.kind].start();
  }

  watch(request: OperationRequest, onNotice: OnKernelNotice): void {
    const { resource } = request;
    const part = watchedPart(request);
    // For an IP address or mount resource, an empty cgroup does not mean that the resource has died, so report it only
    // as a state change.
    this.#groups.watch(resource, () => onNotice(part === null ? 'processes ended' : 'state changed'));
    if (part === null) return;
    const watched: Watched = { part, notify: () => onNotice('state changed'), isThere: true };
    this.#parts.set(resource, watched);
    this.prepare(request);
    void asNamedByKernel(part).then((named) => {
      watched.part = named;
    });
  }

  unwatch(resource: string): void {
    this.#groups.unwatch(resource);
    this.#parts.delete(resource);
  }

  close(): void {
    this.#groups.close();
    this.#parts.clear();
    for (const program of Object.values(this.#programs)) program.stop();
  }

  #notify(kind: WatchedPart['kind'], isAbout: (watched: Watched) => boolean): void {
    for (const watched of [...this.#parts.values()])
      if (watched.part.kind === kind && isAbout(watched)) watched.notify();
  }

  #onNetworkLine(line: string): void {
    const notice = readNetworkNotice(line);
    if (notice === null) return;
    this.#notify('address', (watched) => {
      const { part } = watched;
      if (part.kind !== 'address') return false;
      if (notice.kind === 'address-removed') return notice.address === part.address;
      if (notice.interfaceName !== part.interfaceName) return false;
      // The kernel also sends link events for irrelevant changes, so react only when the link becomes unusable.
      const wasThere = watched.isThere;
      watched.isThere = notice.isUsable;
      return wasThere && !notice.isUsable;
    });
  }

  #onUnmount(): void {
    const mounted = new Set(mounts().map(({ mountPoint }) => mountPoint));
    this.#notify('mount', (watched) => {
      const wasThere = watched.isThere;
      watched.isThere = watched.part.kind === 'mount' && mounted.has(watched.part.directory);
      return wasThere && !watched.isThere;
    });
  }
}
