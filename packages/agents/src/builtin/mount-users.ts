/**
 * The processes that keep a file system from being unmounted: those that have something open, mapped or as their directory below its mount point.
 * Reads links of `/proc` (proc(5)) and touches no file that they lead to.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** After so many processes others get their turn. */
const AT_ONCE = 25;

const linkOf = (path: string): string => {
  try {
    return readlinkSync(path);
  } catch {
    // It has ended, is one of the kernel's, or belongs to somebody else.
    return '';
  }
};

function listOf(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

function mapped(pid: string): readonly string[] {
  try {
    return [
      ...new Set(
        readFileSync(`/proc/${pid}/maps`, 'utf8')
          .split('\n')
          .map((line) => line.slice(line.indexOf('/'))),
      ),
    ];
  } catch {
    return [];
  }
}

export async function usersOf(mountPoint: string): Promise<readonly number[]> {
  const isBelow = (path: string): boolean => path === mountPoint || path.startsWith(`${mountPoint}/`);
  const uses = (pid: string): boolean =>
    ['cwd', 'root', 'exe'].some((name) => isBelow(linkOf(`/proc/${pid}/${name}`))) ||
    listOf(`/proc/${pid}/fd`).some((fd) => isBelow(linkOf(`/proc/${pid}/fd/${fd}`))) ||
    mapped(pid).some(isBelow);
  const users: number[] = [];
  const pids = listOf('/proc').filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid);
  for (const [index, pid] of pids.entries()) {
    if (uses(pid)) users.push(Number(pid));
    if (index % AT_ONCE === 0) await new Promise((resolve) => setImmediate(resolve));
  }
  return users;
}
