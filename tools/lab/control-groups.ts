/**
 * Creates control groups for the lab's machines, if this user is permitted to. Each machine gets one cgroup2 group,
 * which it sees as the root of its hierarchy.
 */
import { accessSync, constants, mkdirSync, readdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';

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
