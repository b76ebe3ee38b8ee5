/** Ownership, locking and durable changes of the witness server's state directory. */

import { spawnSync } from 'node:child_process';
import { type FileHandle, readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { NyxError } from '@nyx/foundation';
import { createDirectories, createFile, openForUpdate, syncDirectory, trustedRealPath } from '@nyx/foundation/files';

/** Returns a rejection handler that turns the system error `code` into `value`. */
export const onErrno =
  <Value>(code: string, value: Value) =>
  (error: NodeJS.ErrnoException): Value => {
    if (error.code !== code) throw error;
    return value;
  };

export const readOptionalFile = (path: string): Promise<string | null> =>
  readFile(path, 'utf8').catch(onErrno('ENOENT', null));

export async function createDurableDirectory(path: string): Promise<void> {
  if (await stat(path).catch(onErrno('ENOENT', null))) return;
  await createDirectories(path, 0o700);
  await syncDirectory(dirname(path));
}

/** Creates a complete file atomically. Returns false, and changes nothing, if it exists. */
export const createFileOnce = (path: string, text: string): Promise<boolean> =>
  createFile(path, text).then(() => true, onErrno('EEXIST', false));

/**
 * Makes `directory` the working directory, creating it if needed. A root process becomes the directory's owner, so that the
 * unprivileged server can read its files and cannot mislead it with symbolic links. Use relative paths afterward: systemd puts
 * the directory of a dynamic user below one that only root can enter.
 */
export async function enterStateDirectory(directory: string): Promise<void> {
  await createDurableDirectory(directory);
  process.chdir(await trustedRealPath(directory));
  const { uid, gid } = await stat('.');
  if (process.getuid?.() !== 0 || uid === 0) return;
  process.setgroups?.([]);
  process.setgid?.(gid);
  process.setuid?.(uid);
}

/** Excludes other servers until the returned file is closed or this process ends. Two servers could each grant a win. */
export async function lockStateDirectory(directory: string): Promise<FileHandle> {
  const path = join(directory, 'lock');
  if (!(await stat(path).catch(onErrno('ENOENT', null)))) await createFileOnce(path, '');
  const file = await openForUpdate(path);
  // Node.js has no flock(2). The lock belongs to the open file, so it outlives the program that takes it.
  const { status } = spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', file.fd] });
  if (status === 0) return file;
  await file.close();
  const [message, remedy] =
    status === 1
      ? ['another witness server is using the state directory', 'Stop that server, or pass another --state-dir.']
      : ['the state directory could not be locked', 'Install flock (util-linux), and use a local file system.'];
  throw new NyxError('NYX_WITNESS_SERVER_FAILED', message, { remedy });
}
