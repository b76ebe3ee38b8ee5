/**
 * A control group for each resource, so that the kernel tells when the last of its processes has ended.
 *
 * Actions that bring processes into being run in their resource's group; every other action stays outside, so
 * that what is in the group once an action has ended is the resource. A resource without processes (an address,
 * a mount) has an empty group, and its state is known from monitors alone. Groups outlive the manager: its
 * successor finds them by the resources' names and watches them again.
 */
import { type FSWatcher, mkdirSync, readdirSync, readFileSync, rmdirSync, watch } from 'node:fs';
import { join } from 'node:path';
import { printable } from '@nyx/foundation';
import type { DeathDetection, OperationRequest } from '../contract.ts';
import type { ControlGroupRoot } from './control-group-root.ts';
import type { GroupProcess } from './group-verdict.ts';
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
  readonly watcher: FSWatcher;
  wasPopulated: boolean;
}

// A resource's name holds letters, digits and `_.:-` alone, but the kernel keeps names with a dot to itself.
const groupName = (resource: string): string => `resource-${resource.replaceAll(/[^A-Za-z0-9_:-]/g, '+')}`;

function processesBelow(directory: string): readonly GroupProcess[] {
  try {
    const own = readFileSync(join(directory, 'cgroup.procs'), 'latin1').split('\n').map(Number).filter(Boolean);
    const below = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isDirectory());
    return [...own.flatMap(processNamed), ...below.flatMap(({ name }) => processesBelow(join(directory, name)))];
  } catch {
    // The group was never made, or has just been removed.
    return [];
  }
}

function processNamed(pid: number): readonly GroupProcess[] {
  try {
    return [{ pid, name: printable(readFileSync(`/proc/${pid}/comm`, 'utf8')) }];
  } catch {
    // It has just ended.
    return [];
  }
}

export class ResourceGroups implements AgentGroups {
  readonly #root: ControlGroupRoot;
  readonly #watched = new Map<string, Watched>();
  /** The groups of resources that somebody else starts, each in a group of its own. */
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
      mkdirSync(directory, { recursive: true });
      return join(directory, 'cgroup.procs');
    } catch {
      // Started outside, it is watched by its monitors, which `detection` then says.
      return null;
    }
  }

  /** The resource's processes are in the group `directory`, which others make and remove. */
  adopt(resource: string, directory: string): void {
    if (this.#adopted.get(resource) === directory && this.#watched.has(resource)) return;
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
    if (!this.#isPopulated(resource)) {
      return { by: 'monitor interval', reason: 'no process of the resource is in its control group' };
    }
    return this.#watched.has(resource)
      ? { by: 'kernel event' }
      : { by: 'monitor interval', reason: 'the control group of the resource is not watched' };
  }

  /** `onDeath` is called whenever the resource's last process has ended. */
  watch(resource: string, onDeath: () => void): void {
    this.#listeners.set(resource, onDeath);
    if (!this.#watched.has(resource)) this.#begin(resource);
  }

  #begin(resource: string): void {
    const directory = this.#directory(resource);
    if (directory === null || !this.#listeners.has(resource)) return;
    try {
      const watcher = watch(join(directory, 'cgroup.events'), { persistent: false }, () => this.#changed(resource));
      watcher.on('error', () => this.#forget(resource));
      this.#watched.set(resource, { watcher, wasPopulated: this.#isPopulated(resource) });
    } catch {
      // It was never started in a group of its own on this node, or the host has no watches left.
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
      // It holds processes, or was never made; an empty one left over is used again by the next start.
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

  #isPopulated(resource: string): boolean {
    const directory = this.#directory(resource);
    if (directory === null) return false;
    try {
      return /^populated 1$/m.test(readFileSync(join(directory, 'cgroup.events'), 'latin1'));
    } catch {
      return false;
    }
  }

  #changed(resource: string): void {
    const watched = this.#watched.get(resource);
    if (!watched) return;
    const { wasPopulated } = watched;
    watched.wasPopulated = this.#isPopulated(resource);
    if (wasPopulated && !watched.wasPopulated) this.#listeners.get(resource)?.();
  }

  #forget(resource: string): void {
    this.#watched.get(resource)?.watcher.close();
    this.#watched.delete(resource);
  }
}
