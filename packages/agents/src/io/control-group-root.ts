/**
 * Finds the directory in which this process may create cgroups: below its own cgroup in the cgroup2 hierarchy
 * (cgroups(7)). systemd delegates that subtree to the service.
 */

import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { t } from '@nyx/foundation';
import { createControlGroup } from '@nyx/foundation/files';

/** The cgroup directory, or the reason why it is unavailable. */
export type ControlGroupRoot = { readonly directory: string } | { readonly missing: string };

const unescapeOctal = (text: string): string =>
  text.replaceAll(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8)));

/** Returns the first cgroup2 mount point in the text of `/proc/self/mounts`, or `null`. */
export function controlGroupMount(mounts: string): string | null {
  for (const line of mounts.split('\n')) {
    const [, mountPoint, type] = line.split(' ');
    if (type === 'cgroup2' && mountPoint) return unescapeOctal(mountPoint);
  }
  return null;
}

/** Returns this process's cgroup2 path from the text of `/proc/self/cgroup`, or `null`. */
export function ownControlGroup(groups: string): string | null {
  const line = groups.split('\n').find((entry) => entry.startsWith('0::/'));
  return line?.slice('0::'.length) ?? null;
}

/**
 * Returns the mount point of the cgroup2 hierarchy, which has a cgroup for each systemd unit; `null` if it is not
 * mounted.
 */
export async function controlGroupHierarchy(): Promise<string | null> {
  try {
    return controlGroupMount(await readFile('/proc/self/mounts', 'utf8'));
  } catch {
    return null;
  }
}

/** Creates the cgroup `name` below this process's own cgroup. */
export function makeControlGroupRoot(name: string): ControlGroupRoot {
  let directory = '';
  try {
    const mountPoint = controlGroupMount(readFileSync('/proc/self/mounts', 'utf8'));
    if (mountPoint === null) return { missing: t`this host has no cgroup2 hierarchy mounted` };
    const own = ownControlGroup(readFileSync('/proc/self/cgroup', 'utf8'));
    if (own === null) return { missing: t`this process is not in a cgroup2 control group` };
    directory = join(mountPoint, own, name);
    // Do not create parents: another mount may hide the hierarchy, and the result would then be an ordinary directory
    // and not a cgroup.
    createControlGroup(directory);
    return { directory };
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return { directory };
    return { missing: t`Nyx cannot create control groups on this host (${code})` };
  }
}
