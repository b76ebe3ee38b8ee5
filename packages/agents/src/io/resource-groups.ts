/**
 * Keeps one cgroup per resource, so that the kernel reports when the resource's last process exits.
 *
 * Actions that can start processes run in the resource's cgroup and all other actions run outside it, so after an
 * action the cgroup contains exactly the resource's processes. A resource without processes (an address, a mount) has
 * an empty cgroup, which gives no information. The cgroups survive a manager restart; the new manager finds them by
 * resource name and watches them again.
 */

import { type FSWatcher, readdirSync, readFileSync, rmdirSync, statSync, watch } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { printable, t } from '@nyx/foundation';
import { createControlGroup } from '@nyx/foundation/files';
import type { DeathDetection, OperationRequest } from '../contract.ts';
import type { GroupProcess } from './cgroup-verification.ts';
import type { ControlGroupRoot } from './control-group-root.ts';
import type { AgentGroups } from './program-class.ts';

const PLACED_ACTIONS: ReadonlySet<string> = new Set([
  'start',
  'promote',
  'demote',
  'migrate_from',
  'reload',
  'reload-agent',
]);

interface Watched {
  readonly watchers: FSWatcher[];
  /** Identifies the cgroup. When a unit restarts, systemd creates a new cgroup under the same path. */
  readonly inode: number | null;
  wasPopulated: boolean;
}

// Resource names may contain dots, but the kernel reserves names with a dot for its cgroup control files.
const groupName = (resource: string): string => `resource-${resource.replaceAll(/[^A-Za-z0-9_:-]/g, '+')}`;

function inodeOf(directory: string): number | null {
  try {
    return statSync(directory).ino;
  } catch {
    return null;
  }
}

/** Returns the live processes in the cgroup `directory` and its child cgroups. */
export function processesBelow(directory: string): readonly GroupProcess[] {
  try {
    const own = readFileSync(join(directory, 'cgroup.procs'), 'latin1').split('\n').map(Number).filter(Boolean);
    const below = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isDirectory());
    return [...own.flatMap(processNamed), ...below.flatMap(({ name }) => processesBelow(join(directory, name)))];
  } catch {
    // The cgroup was never created, or has just been removed.
    return [];
  }
}

function processNamed(pid: number): readonly GroupProcess[] {
  try {
    return [{ pid, name: printable(readFileSync(`/proc/${pid}/comm`, 'utf8')) }];
  } catch {
    // The process has already exited.
    return [];
  }
}

export class ResourceGroups implements AgentGroups {
  readonly #root: ControlGroupRoot;
  readonly #watched = new Map<string, Watched>();
  /** The cgroup directories of resources that systemd starts, by resource name. */
  readonly #adopted = new Map<string, string>();
  readonly #listeners = new Map<string, () => void>();

  constructor(root: ControlGroupRoot) {
    this.#root = root;
  }

  groupFor({ resource, action }: OperationRequest): string | null {
    this.#adopted.delete(resource);
    if (!PLACED_ACTIONS.has(action)) return null;
    const directory = this.#directory(resource);
    if (directory === null) return null;
    try {
      createControlGroup(directory, { recursive: true });
      return join(directory, 'cgroup.procs');
    } catch {
      // The cgroup could not be set up. The resource starts without one, so only its monitor can detect a failure.
      return null;
    }
  }

  /** Records that the resource's processes are in the cgroup `directory`, which systemd creates and removes. */
  adopt(resource: string, directory: string): void {
    if (this.#adopted.get(resource) === directory && this.#watched.get(resource)?.inode === inodeOf(directory)) return;
    this.#adopted.set(resource, directory);
    this.#forget(resource);
    this.#begin(resource);
  }

  processesOf(resource: string): readonly GroupProcess[] {
    const directory = this.#directory(resource);
    return directory === null ? [] : processesBelow(directory);
  }

  detection(resource: string): DeathDetection {
    if ('missing' in this.#root && !this.#adopted.has(resource)) {
      return { by: 'monitor interval', reason: this.#root.missing };
    }
    if (!this.isPopulated(resource)) {
      return { by: 'monitor interval', reason: t`the resource has no processes in its control group` };
    }
    return this.#watched.has(resource)
      ? { by: 'kernel event' }
      : { by: 'monitor interval', reason: t`Nyx is not watching the resource's control group for process exits` };
  }

  /** Calls `onDeath` whenever the last process of the resource exits, or its cgroup is removed or replaced. */
  watch(resource: string, onDeath: () => void): void {
    this.#listeners.set(resource, onDeath);
    if (!this.#watched.has(resource)) this.#begin(resource);
  }

  #begin(resource: string): void {
    const directory = this.#directory(resource);
    if (directory === null || !this.#listeners.has(resource)) return;
    const watched: Watched = { watchers: [], inode: inodeOf(directory), wasPopulated: false };
    this.#watched.set(resource, watched);
    const add = (path: string, name: string): void => {
      const watcher = watch(path, { persistent: false }, (_, changed) => changed === name && this.#changed(resource));
      watched.watchers.push(watcher.on('error', () => this.#forget(resource)));
    };
    try {
      // The kernel drops a pending event of `cgroup.events` if systemd removes the cgroup first. Only the parent
      // directory reports the removal.
      if (this.#adopted.has(resource)) add(dirname(directory), basename(directory));
      if (watched.inode !== null || !this.#adopted.has(resource))
        add(join(directory, 'cgroup.events'), 'cgroup.events');
      watched.wasPopulated = this.isPopulated(resource);
    } catch {
      // The cgroup cannot be watched: the resource was never started in its own cgroup on this node, or the host has
      // run out of inotify watches.
      this.#forget(resource);
    }
  }

  unwatch(resource: string): void {
    this.#listeners.delete(resource);
    this.#forget(resource);
    const directory = this.#directory(resource);
    if (directory === null || this.#adopted.has(resource)) return;
    try {
      rmdirSync(directory);
    } catch {
      // Ignore a failure to remove the cgroup: it still has processes or was never created. The next start reuses a
      // leftover cgroup.
    }
  }

  close(): void {
    for (const resource of [...this.#watched.keys()]) this.#forget(resource);
  }

  #directory(resource: string): string | null {
    const adopted = this.#adopted.get(resource);
    if (adopted !== undefined) return adopted;
    return 'missing' in this.#root ? null : join(this.#root.directory, groupName(resource));
  }

  isPopulated(resource: string): boolean {
    const directory = this.#directory(resource);
    if (directory === null) return false;
    try {
      return /^populated 1$/m.test(readFileSync(join(directory, 'cgroup.events'), 'latin1'));
    } catch (error) {
      // A manager without free descriptors must not take a running resource for dead.
      return ['EMFILE', 'ENFILE', 'ENOMEM'].includes((error as NodeJS.ErrnoException).code ?? '');
    }
  }

  #changed(resource: string): void {
    const watched = this.#watched.get(resource);
    if (!watched) return;
    if (watched.inode !== inodeOf(this.#directory(resource) ?? '')) {
      this.#forget(resource);
      this.#begin(resource);
      this.#listeners.get(resource)?.();
      return;
    }
    const { wasPopulated } = watched;
    watched.wasPopulated = this.isPopulated(resource);
    if (wasPopulated && !watched.wasPopulated) this.#listeners.get(resource)?.();
  }

  #forget(resource: string): void {
    for (const watcher of this.#watched.get(resource)?.watchers ?? []) watcher.close();
    this.#watched.delete(resource);
  }
}
