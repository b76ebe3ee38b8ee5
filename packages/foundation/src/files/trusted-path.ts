/**
 * Resolves paths without following a symbolic link that another user has planted. All functions fail with the file system's
 * error, or with `EACCES` and an explanation if they refuse a path.
 *
 * Each component is held open while the next one is looked up through `/proc/self/fd`, which stands in for the openat(2) that
 * Node.js lacks. A name that is swapped after its check therefore has no effect.
 */
import { constants, lstatSync, mkdirSync, readlinkSync, type Stats, statSync } from 'node:fs';
import { chmod, chown, type FileHandle, mkdir, open, readlink, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';

/** The open(2) flag for a descriptor that only refers to a file. Node.js has no constant for it. */
const O_PATH = 0o10000000;
const STICKY = 0o1000;
/** The kernel's limit; see path_resolution(7). */
const LINKS_MAX = 40;

const referenceTo = ({ fd }: FileHandle): string => `/proc/self/fd/${fd}`;
const refusal = (message: string, code = 'EACCES'): Error => Object.assign(new Error(message), { code });

/** True for root, this process's user and the user who ran sudo. In a user namespace, root appears as the owner of `/`. */
const hasTrustedOwner = ({ uid }: Stats): boolean =>
  uid === 0 || uid === process.geteuid?.() || String(uid) === process.env.SUDO_UID || uid === statSync('/').uid;

const isOwnDirectory = (directory: Stats): boolean =>
  hasTrustedOwner(directory) && (directory.mode & constants.S_IWOTH) === 0;

/** The directory matters too, because a user who can write to it can rename or hard-link one of root's links. */
const isTrustedLink = (link: Stats, directory: Stats): boolean =>
  hasTrustedOwner(link) &&
  (isOwnDirectory(directory) || (hasTrustedOwner(directory) && (directory.mode & STICKY) !== 0 && link.nlink === 1));

/** Calls `use` with a path to the open file, and closes the file. Errors name the real path. */
async function through<T>(file: FileHandle, use: (reference: string) => Promise<T>): Promise<T> {
  const reference = referenceTo(file);
  try {
    return await use(reference);
  } catch (error) {
    if (error instanceof Error)
      error.message = error.message.replaceAll(reference, () => readlinkSync(reference).replace(/\/$/, ''));
    throw error;
  } finally {
    await file.close();
  }
}

interface Lookup {
  /** The mode of missing directories, or `null` if none is to be created. */
  readonly createMode: number | null;
  linkCount: number;
}

async function openEntry(directory: string, name: string, lookup: Lookup): Promise<FileHandle> {
  const path = `${directory}/${name}`;
  const entry = await open(path, O_PATH | constants.O_NOFOLLOW).catch(async (error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT' || lookup.createMode === null) throw error;
    await mkdir(path, lookup.createMode).catch((failure: NodeJS.ErrnoException) => {
      if (failure.code !== 'EEXIST') throw failure;
    });
    return open(path, O_PATH | constants.O_NOFOLLOW);
  });
  const status = await entry.stat().catch((error: unknown) => entry.close().then(() => Promise.reject(error)));
  if (!status.isSymbolicLink()) return entry;
  await entry.close();
  if (!isTrustedLink(status, await stat(directory)))
    throw refusal(`${path} is a symbolic link that another user controls; use the path of its target instead`);
  if (++lookup.linkCount > LINKS_MAX) throw refusal(`${path} is part of a loop of symbolic links`, 'ELOOP');
  // Only the kernel can follow a link such as /proc/PID/root.
  if (status.dev === statSync('/proc').dev) return open(path, O_PATH);
  // A missing target is not created: it may be on a disk that is not mounted yet.
  return openPath(directory, await readlink(path), { ...lookup, createMode: null });
}

async function openPath(from: string, path: string, lookup: Lookup): Promise<FileHandle> {
  let current = await open(isAbsolute(path) ? '/' : from, O_PATH);
  for (const name of path.split('/').filter(Boolean))
    current = await through(current, (directory) => openEntry(directory, name, lookup));
  return current;
}

/** Calls `use` with a path that keeps referring to the file or directory at `path`, even if that is renamed or replaced. */
export async function withTrustedPath<T>(
  path: string,
  use: (reference: string) => Promise<T>,
  createMode: number | null = null,
): Promise<T> {
  // Most paths contain no link, and a failover should not wait for a lookup of each component.
  const direct = await open(path, O_PATH).catch(() => null);
  if (direct !== null && readlinkSync(referenceTo(direct)) === path) return through(direct, use);
  await direct?.close();
  return through(await openPath('.', path, { createMode, linkCount: 0 }), use);
}

/** Like realpath(3), but refuses another user's symbolic links. */
export const trustedRealPath = (path: string): Promise<string> => withTrustedPath(path, (file) => readlink(file));

/** Creates a directory and its parents unless they exist. They may belong to any user, as a mount point may. */
export async function createDirectories(path: string, mode = 0o755): Promise<void> {
  await withTrustedPath(path, (directory) => stat(`${directory}/`), mode);
}

function requireTrustedOwner(path: string, status: Stats): void {
  if (!hasTrustedOwner(status))
    throw refusal(`${path} belongs to another user (uid ${status.uid}); change its owner or use another directory`);
}

/** Like {@link createDirectories}, but refuses a directory of another user, who could replace the files in it. */
export const ensureOwnDirectory = (path: string, mode = 0o700): Promise<void> =>
  withTrustedPath(path, async (directory) => requireTrustedOwner(path, await stat(`${directory}/`)), mode);

/** Like {@link ensureOwnDirectory}, for the daemon's own directories at startup. Checks only the last component. */
export function ensureOwnDirectorySync(path: string, mode = 0o700): void {
  mkdirSync(path, { recursive: true, mode });
  for (const status of [lstatSync(join(path, '.')), statSync(path)]) requireTrustedOwner(path, status);
}

/** Sets the group and mode of a socket or directory, which cannot be created with a group. */
export const shareWithGroup = (path: string, gid: number, mode: number): Promise<void> =>
  withTrustedPath(path, (file) => chown(file, -1, gid).then(() => chmod(file, mode)));

/** A second name is harmless where only root could have created it, for example with `cp -al`. */
const isPlainFile = async (reference: string, status: Stats): Promise<boolean> =>
  status.isFile() && (status.nlink === 1 || isOwnDirectory(await stat(dirname(await readlink(reference)))));

/** True if `path` is a regular file that no other user owns or has linked there. Never rejects. */
export const isOwnFile = (path: string): Promise<boolean> =>
  withTrustedPath(path, async (file) => {
    const status = await stat(file);
    return hasTrustedOwner(status) && isPlainFile(file, status);
  }).catch(() => false);

/** Like {@link withTrustedPath}, for a regular file with this status. Refuses a FIFO, a device and a planted link. */
export const withPlainFile = <T>(path: string, use: (reference: string, status: Stats) => Promise<T>): Promise<T> =>
  withTrustedPath(path, async (file) => {
    const status = await stat(file);
    if (await isPlainFile(file, status)) return use(file, status);
    throw refusal(`${path} is not a regular file, or is a hard link that another user may have created`);
  });

/** Opens an existing regular file for reading and writing. */
export const openForUpdate = (path: string): Promise<FileHandle> => withPlainFile(path, (file) => open(file, 'r+'));

/** True if a function of this file has refused a path. An error of the file system names its system call. */
export const isRefusedPath = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'EACCES' && !('syscall' in error);
