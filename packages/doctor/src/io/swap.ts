/** Finds out whether the kernel can move the ring's heap to a disk. See proc_swaps(5) and cgroups(7). */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * True if the host swaps to a disk, and this process's cgroup may use that. The manager is in the ring's cgroup. `root` is the
 * directory that contains `proc` and `sys`. Never rejects.
 */
export async function canSwapToDisk(root = '/'): Promise<boolean> {
  const textOf = (path: string): Promise<string> => readFile(join(root, path), 'utf8').catch(() => '');
  if (!/^\/(?!dev\/zram)/mu.test(await textOf('proc/swaps'))) return false;
  const [, group = ''] = /^0::(.*)$/mu.exec(await textOf('proc/self/cgroup')) ?? [];
  return (await textOf(`sys/fs/cgroup${group}/memory.swap.max`)).trim() !== '0';
}
