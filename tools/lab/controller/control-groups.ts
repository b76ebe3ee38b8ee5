/**
 * Creates control groups for the lab's machines, if this user is permitted to. Each machine gets one cgroup2 group,
 * which it sees as the root of its hierarchy.
 */
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import type { MachineLimits } from '../contract.ts';

/** Returns the host's cgroup2 mount point if it is writable, otherwise null. */
export function writableControlGroups(): string | null {
  for (const line of readFileSync('/proc/self/mounts', 'utf8').split('\n')) {
    const [, mountPoint, type] = line.split(' ');
    if (type !== 'cgroup2' || mountPoint === undefined) continue;
    try {
      accessSync(mountPoint, constants.W_OK);
      return mountPoint;
    } catch {
      return null;
    }
  }
  return null;
}

/** Creates the control group for a lab and returns its path, or null if that fails. */
export function makeControlGroup(mountPoint: string, name: string): string | null {
  const group = join(mountPoint, name);
  try {
    mkdirSync(group);
    return group;
  } catch {
    return null;
  }
}

/**
 * Removes a control group and its empty descendants. Returns false if the group remains, for example because it still
 * has processes.
 */
export function removeControlGroup(group: string): boolean {
  try {
    for (const entry of readdirSync(group, { withFileTypes: true })) {
      if (entry.isDirectory()) removeControlGroup(join(group, entry.name));
    }
    rmdirSync(group);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/**
 * Returns the groups that go with the cgroup2 `group` on a host whose memory and I/O controllers use cgroup version 1. Empty on
 * any other host. `machine` selects a machine's groups below those of the lab.
 */
export const legacyGroupsOf = (group: string, machine = ''): readonly string[] =>
  ['/sys/fs/cgroup/memory', '/sys/fs/cgroup/blkio']
    .filter((root) => existsSync(join(root, 'tasks')))
    .map((root) => join(root, basename(group), machine));

/** Lets the machines of the lab's `group` have limits. Memory is charged to a machine only from then on. */
export function enableLimits(group: string): void {
  if (legacyGroupsOf(group).length === 0) writeFileSync(join(group, 'cgroup.subtree_control'), '+memory +io');
}

/** Limits a machine until its next boot, and forbids it to swap. `device` is its disk, as `MAJOR:MINOR`. */
export function setLimits(group: string, machine: string, device: string, limits: MachineLimits): void {
  const { memoryBytes, readsPerSecond, readBytesPerSecond } = limits;
  const [memory, io] = legacyGroupsOf(group, machine);
  const own = join(group, machine);
  const values =
    memory && io
      ? {
          [`${memory}/memory.swappiness`]: 0,
          [`${memory}/memory.limit_in_bytes`]: memoryBytes,
          [`${io}/blkio.throttle.read_iops_device`]: `${device} ${readsPerSecond}`,
          [`${io}/blkio.throttle.read_bps_device`]: `${device} ${readBytesPerSecond}`,
        }
      : {
          [`${own}/memory.swap.max`]: 0,
          [`${own}/memory.max`]: memoryBytes,
          [`${own}/io.max`]: `${device} riops=${readsPerSecond} rbps=${readBytesPerSecond}`,
        };
  for (const [file, value] of Object.entries(values)) writeFileSync(file, String(value));
}

/** Returns the beginning of a shell command that moves the shell into `groups`. */
export const joining = (groups: readonly string[]): string =>
  groups.map((group) => `echo $$ >'${group}/cgroup.procs' && `).join('');
