/**
 * Writes whole files atomically. The content goes into a file that is created exclusively (`O_EXCL`), so it never reaches a
 * link, FIFO or file that was already there. All functions fail with the file system's error; see also `trusted-path.ts`.
 */
import { randomUUID } from 'node:crypto';
import { renameSync, rmSync, type Stats, writeFileSync } from 'node:fs';
import { link, lstat, open, rename, unlink } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { trustedRealPath, withTrustedPath } from './trusted-path.ts';

const PRIVATE = 0o600;

interface WriteOptions {
  /** Defaults to 0600, so that only the owner can read the file. */
  readonly mode?: number;
  /** Whether the file survives a power failure, at the cost of two fsync(2) calls. Defaults to true. */
  readonly isDurable?: boolean;
}

const discard = (path: string): Promise<void> => unlink(path).catch(() => {});

export async function writeExclusively(
  path: string,
  content: string | Uint8Array,
  { mode = PRIVATE, isDurable = true }: WriteOptions,
  owner?: Pick<Stats, 'uid' | 'gid'>,
): Promise<void> {
  const file = await open(path, 'wx', owner ? PRIVATE : mode);
  try {
    if (owner) await file.chown(owner.uid, owner.gid);
    // The umask may have removed permissions.
    if (mode !== PRIVATE) await file.chmod(mode);
    await file.writeFile(content);
    if (isDurable) await file.sync();
  } catch (error) {
    await discard(path);
    throw error;
  } finally {
    await file.close();
  }
}

/**
 * Creates or replaces the file at `path`: after a crash it has either the old or the new content. A symbolic link at `path`
 * is itself replaced. Calls for the same path must not overlap.
 */
export const replaceFile = (path: string, content: string | Uint8Array, options: WriteOptions = {}): Promise<void> =>
  withTrustedPath(dirname(path), async (directory) => {
    const target = `${directory}/${basename(path)}`;
    // The name is fixed, so that crashes do not accumulate copies of a key.
    const temporary = `${target}.new`;
    await discard(temporary);
    await writeExclusively(temporary, content, options);
    await rename(temporary, target).catch((error: unknown) => discard(temporary).then(() => Promise.reject(error)));
    if (options.isDurable ?? true) await syncDirectory(directory);
  });

const ifMissing =
  <Value>(value: Value) =>
  (error: NodeJS.ErrnoException): Value => {
    if (error.code !== 'ENOENT') throw error;
    return value;
  };

/**
 * Durably replaces the content of an operator's file, or leaves it as it was. The file keeps its mode and its owner, and a trusted
 * symbolic link stays one. A new file is private. Rejects with `EINVAL` if anything but a regular file is at `path`.
 */
export async function updateFile(path: string, content: string): Promise<void> {
  const real = await trustedRealPath(path).catch(ifMissing(path));
  await withTrustedPath(dirname(real), async (directory) => {
    const target = `${directory}/${basename(real)}`;
    const old = await lstat(target).catch(ifMissing(undefined));
    if (old && !old.isFile()) throw Object.assign(new Error(`${path} is not a regular file`), { code: 'EINVAL' });
    // The operator may have a file with any fixed name, and the manager may be writing the same path.
    const temporary = `${target}.${randomUUID()}`;
    await writeExclusively(temporary, content, old ? { mode: old.mode & 0o777 } : {}, old);
    await rename(temporary, target).catch((error: unknown) => discard(temporary).then(() => Promise.reject(error)));
    await syncDirectory(directory);
  });
}

/** Durably creates a file that only its owner can read. Rejects with `EEXIST` if anything is at `path`. */
export const createFile = (path: string, content: string | Uint8Array): Promise<void> =>
  withTrustedPath(dirname(path), async (directory) => {
    const target = `${directory}/${basename(path)}`;
    const temporary = `${target}.${randomUUID()}`;
    await writeExclusively(temporary, content, {});
    // Unlike rename, link fails if the target exists. On a file system without hard links, such as FAT, the file is
    // written in place.
    await link(temporary, target)
      .catch(() => writeExclusively(target, content, {}))
      .finally(() => discard(temporary));
    await syncDirectory(directory);
  });

/**
 * Like {@link replaceFile}, for a private file in the run directory, which is in memory. It is not durable, and the directory
 * must have been checked with `ensureOwnDirectory`.
 */
export function replaceFileSync(path: string, text: string): void {
  const temporary = `${path}.new`;
  rmSync(temporary, { force: true });
  try {
    writeFileSync(temporary, text, { flag: 'wx', mode: PRIVATE });
    renameSync(temporary, path);
  } catch (error) {
    // A full file system still accepts the empty file.
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Makes the creation, renaming and removal of the directory's entries durable. */
export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r');
  await directory.sync().finally(() => directory.close());
}
