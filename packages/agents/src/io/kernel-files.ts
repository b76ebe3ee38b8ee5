/**
 * Reads files that the kernel generates from memory (proc(5), sysfs(5)). No disk, server or user can delay these reads, so they are
 * synchronous. Every other path goes through `host-files.ts`, including the files of `/proc/PID` that show a process's memory (`cmdline`,
 * `environ`, `maps`): they wait for a lock that the process holds while it is stuck on a hung file system.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

type KernelPath =
  | '/proc'
  | `/proc/${'filesystems' | 'uptime' | `net/${string}`}`
  | `/proc/${number | 'self'}/${'stat' | 'mountinfo' | 'ns/pid'}`
  | `/sys/${string}`;

function orElse<T>(read: () => T, missing: T): T {
  try {
    return read();
  } catch {
    // Processes, interfaces and devices disappear at any moment.
    return missing;
  }
}

/** The contents, one character per byte; empty if the file does not exist. */
export const readKernelFile = (path: KernelPath): string => orElse(() => readFileSync(path, 'latin1'), '');

/** The target of the link; empty if it does not exist. */
export const readKernelLink = (path: KernelPath): string => orElse(() => readlinkSync(path), '');

/** The names in the directory; none if it does not exist. */
export const listKernelDirectory = (path: KernelPath): readonly string[] => orElse(() => readdirSync(path), []);
