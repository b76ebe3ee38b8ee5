/**
 * Reads files that the kernel generates from memory (proc(5), sysfs(5)). No disk, server or user can delay these reads,
 * so they are synchronous.
 *
 * All other paths must go through `host-files.ts`. That includes the `/proc/PID` files that read a process's memory
 * (`cmdline`, `environ`, `maps`), because they wait for a lock that the process holds while it is stuck on a hung file
 * system.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

type KernelPath =
  | '/proc'
  | `/proc/${'drbd' | 'filesystems' | `net/${string}`}`
  | `/proc/${number | 'self'}/${'stat' | 'status' | 'comm' | 'cwd' | 'oom_score_adj' | 'mountinfo' | 'ns/pid' | `fd/${number}`}`
  | `/sys/${string}`;

function orElse<T>(read: () => T, missing: T): T {
  try {
    return read();
  } catch {
    // Return the default value if the read fails: the process, interface or device behind a kernel file can disappear
    // at any moment.
    return missing;
  }
}

/** Returns the file's contents, one character per byte; empty if the file does not exist. */
export const readKernelFile = (path: KernelPath): string => orElse(() => readFileSync(path, 'latin1'), '');

/** Returns the target of the link; empty if the link does not exist. */
export const readKernelLink = (path: KernelPath): string => orElse(() => readlinkSync(path), '');

/** Returns the names in the directory; empty if the directory does not exist. */
export const listKernelDirectory = (path: KernelPath): readonly string[] => orElse(() => readdirSync(path), []);
