/**
 * Accesses paths that come from the configuration. Such a path may be on a hung file system, and a service's user may
 * control what it points to.
 *
 * A blocked system call cannot be canceled, and it occupies one of libuv's few threads, which also write the manager's
 * state and start agents. File calls therefore share one thread and device calls another, so that other threads always
 * stay free.
 */

import { constants, type Stats } from 'node:fs';
import { open, opendir, readFile, readlink, realpath, stat } from 'node:fs/promises';
import { t } from '@nyx/foundation';
import { createDirectories, trustedRealPath } from '@nyx/foundation/files';

/** How long a file call may take before the file system counts as hung. */
const FILE_CALL_MS = 2000;
/** The largest file that {@link readSmallFile} reads. */
const SMALL_FILE_BYTES = 1 << 20;
/** The open(2) flag for a descriptor that only refers to a file without opening it. Node.js has no constant for it. */
const O_PATH = 0o10000000;

/** Thrown if a file system call did not return in time, or could not start because an earlier call is still blocked. */
export class Unresponsive extends Error {
  override readonly name = 'Unresponsive';
}

/** Runs calls one at a time, so that they occupy at most one thread of the pool. */
class CallQueue {
  readonly #waiting = new Set<() => void>();
  #running: { readonly path: string; readonly sinceMs: number } | null = null;

  /**
   * Resolves with `null` if the call fails, and rejects with {@link Unresponsive} after `limitMs`. Time already spent
   * in the currently running call counts toward the limit, so that callers do not each wait in full for the same hung
   * file system.
   */
  run<T>(path: string, limitMs: number, call: () => Promise<T>): Promise<T | null> {
    const { promise, resolve, reject } = Promise.withResolvers<T | null>();
    const begin = async (): Promise<void> => {
      this.#waiting.delete(begin);
      this.#running = { path, sinceMs: performance.now() };
      resolve(await call().catch(() => null));
      this.#running = null;
      const [next] = this.#waiting;
      next?.();
    };
    const blockedMs = this.#running === null ? 0 : performance.now() - this.#running.sinceMs;
    const timer = setTimeout(
      () => {
        this.#waiting.delete(begin);
        reject(new Unresponsive(t`the file system that holds ${this.#running?.path ?? path} is not responding`));
      },
      Math.max(0, limitMs - blockedMs),
    );
    if (this.#running === null) void begin();
    else this.#waiting.add(begin);
    return promise.finally(() => clearTimeout(timer));
  }
}

const devices = new CallQueue();

type FileCall = <T>(path: string, call: (path: string) => Promise<T>) => Promise<T | null>;

/** Returns a way to call the file system that has a thread of its own. */
export function fileCalls(limitMs: number): FileCall {
  const queue = new CallQueue();
  return (path, call) => queue.run(path, limitMs, () => call(path));
}

const fileCall = fileCalls(FILE_CALL_MS);

/**
 * Returns the result of stat(2), or `null` if it fails. Like every function in this file, it rejects only with {@link
 * Unresponsive}.
 */
export const fileStatus = (path: string, run = fileCall): Promise<Stats | null> => run(path, (each) => stat(each));

/** Returns the path with symbolic links resolved, or `null` if it does not exist. */
export const canonicalPath = (path: string, run = fileCall): Promise<string | null> =>
  run(path, (each) => realpath(each));

/** Returns the target of a symbolic link, or `null` if the path is none. */
export const linkTarget = (path: string, run: FileCall): Promise<string | null> => run(path, (each) => readlink(each));

/** Returns at most `countMax` names from the directory, or `null` if it cannot be read. */
export const listDirectory = (path: string, countMax: number, run = fileCall): Promise<string[] | null> =>
  run(path, async () => {
    const names: string[] = [];
    for await (const { name } of await opendir(path)) if (names.push(name) >= countMax) break;
    return names.sort();
  });

/** Creates the directory and its parents. Returns true if the directory exists afterwards. */
export const ensureDirectory = async (path: string): Promise<boolean> =>
  (await fileCall(path, (each) => createDirectories(each).then(() => true))) ?? false;

/** Returns the arguments or environment of a process; empty if the process has exited or is not readable. */
export const readProcessStrings = async (pid: number, file: 'cmdline' | 'environ'): Promise<readonly string[]> =>
  (await fileCall(`/proc/${pid}/${file}`, (path) => readFile(path, 'utf8')))?.split('\0') ?? [];

export interface SmallFile {
  readonly text: string | null;
  /** True if no other user can have written the file or linked it to the path. */
  readonly isTrusted?: boolean;
  /** The UID of the owner, unless other users may write the file too. */
  readonly onlyWriter?: number;
}

/**
 * Reads a regular file of at most 1 MiB. Returns `null` if the path does not exist. Any other kind of file gives
 * `{ text: null }` and is never opened: opening a FIFO blocks, and opening a device has side effects (a symbolic link
 * to `/dev/watchdog` would arm the watchdog).
 */
export const readSmallFile = (path: string, run = fileCall): Promise<SmallFile | null> =>
  run(path, async () => {
    const reference = await open(path, O_PATH);
    try {
      const status = await reference.stat();
      if (!status.isFile() || status.size > SMALL_FILE_BYTES) return { text: null };
      // Reopen through the descriptor, so that this is the file that was just checked even if the path has been
      // replaced.
      const file = await open(`/proc/self/fd/${reference.fd}`, constants.O_RDONLY | constants.O_NONBLOCK);
      const { buffer, bytesRead } = await file.read(Buffer.alloc(status.size)).finally(() => file.close());
      const realPath = await readlink(`/proc/self/fd/${reference.fd}`);
      const isShared = (status.mode & (constants.S_IWGRP | constants.S_IWOTH)) !== 0;
      const isTrusted =
        status.uid === process.geteuid?.() &&
        status.nlink === 1 &&
        !isShared &&
        (realPath === path || realPath === (await trustedRealPath(path).catch(() => null)));
      return { text: buffer.toString('utf8', 0, bytesRead), isTrusted, ...(!isShared && { onlyWriter: status.uid }) };
    } catch {
      return { text: null };
    } finally {
      await reference.close();
    }
  });

/** Returns the device number as `MAJOR:MINOR` (see makedev(3)), or `null` if the path is not a block device. */
async function blockDeviceNumber(path: string): Promise<string | null> {
  const status = await stat(path, { bigint: true });
  if (!status.isBlockDevice()) return null;
  const { rdev } = status;
  return `${(rdev >> 8n) & 0xfffn}:${(rdev & 0xffn) | ((rdev >> 12n) & 0xffffff00n)}`;
}

/** Returns the `MAJOR:MINOR` of the block device at `path`, or `null` if there is none. */
export const deviceNumberOf = (path: string): Promise<string | null> =>
  devices.run(path, FILE_CALL_MS, () => blockDeviceNumber(path));

/**
 * Returns the `MAJOR:MINOR` of the block device at `path` if it is busy, otherwise `null`. Busy means that an exclusive
 * open fails with `EBUSY` (open(2)), as it does while the device is mounted in any namespace or lazily unmounted. A
 * missing device and a DRBD Secondary fail with other errors.
 *
 * The open is read-only, so it neither promotes a DRBD device nor triggers udev. It is also nonblocking, so DRBD does
 * not wait for its peer.
 */
export const busyDevice = (path: string, limitMs: number): Promise<string | null> =>
  devices.run(path, Math.max(limitMs, FILE_CALL_MS), async () => {
    const number = await blockDeviceNumber(path);
    if (number === null) return null;
    return open(path, constants.O_RDONLY | constants.O_EXCL | constants.O_NONBLOCK).then(
      (device) => device.close().then(() => null),
      (error: NodeJS.ErrnoException) => (error.code === 'EBUSY' ? number : null),
    );
  });
