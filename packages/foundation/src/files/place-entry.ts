/**
 * Puts a copy of a file, a link or a directory in place, with its owner, mode and time. Each function is durable and follows no link
 * at the path itself. After a crash, the path has the old or the new entry, and perhaps a temporary file beside it.
 */
import { constants } from 'node:fs';
import { lchown, lstat, lutimes, mkdir, open, rename, rmdir, symlink, unlink } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { withTrustedPath } from './trusted-path.ts';
import { syncDirectory, writeExclusively } from './write-file.ts';

/** The dot keeps it from matching a pattern such as `sites-enabled/*`. It is fixed, so that crashes leave only one. */
export const PLACEHOLDER_NAME = '.nyx-new';

export type Entry = { readonly uid: number; readonly gid: number; readonly mode: number; readonly modifiedAt: Date } & (
  | { readonly kind: 'file'; readonly content: Uint8Array }
  | { readonly kind: 'link'; readonly target: string }
  | { readonly kind: 'directory' }
);

const statusOf = (path: string) => lstat(path).catch(() => null);

/** A directory must be empty, apart from a temporary file. */
async function remove(path: string): Promise<void> {
  const status = await statusOf(path);
  if (!status?.isDirectory()) return status ? unlink(path) : undefined;
  await withTrustedPath(path, (directory) => remove(`${directory}/${PLACEHOLDER_NAME}`));
  await rmdir(path);
}

async function adjustDirectory(path: string, { uid, gid, mode }: Entry): Promise<void> {
  const directory = await open(path, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    await directory.chown(uid, gid);
    await directory.chmod(mode);
    await directory.sync();
  } finally {
    await directory.close();
  }
}

async function create(path: string, entry: Entry): Promise<void> {
  if (entry.kind === 'file') return writeExclusively(path, entry.content, { mode: entry.mode }, entry);
  if (entry.kind === 'link') return symlink(entry.target, path).then(() => lchown(path, entry.uid, entry.gid));
  await mkdir(path, 0o700);
  await adjustDirectory(path, entry);
}

/** Only a change from or to a directory is not atomic. Calls for the same directory must not overlap. */
export const placeEntry = (path: string, entry: Entry): Promise<void> =>
  withTrustedPath(dirname(path), async (directory) => {
    const [target, temporary] = [`${directory}/${basename(path)}`, `${directory}/${PLACEHOLDER_NAME}`];
    const wasDirectory = (await statusOf(target))?.isDirectory();
    if (wasDirectory && entry.kind === 'directory') return adjustDirectory(target, entry);
    await remove(temporary);
    await create(temporary, entry);
    await lutimes(temporary, entry.modifiedAt, entry.modifiedAt);
    if (wasDirectory || entry.kind === 'directory') await remove(target);
    await rename(temporary, target);
    await syncDirectory(directory);
  });

/** Removes a file, a link or an empty directory. */
export const removeEntry = (path: string): Promise<void> =>
  withTrustedPath(dirname(path), (directory) =>
    remove(`${directory}/${basename(path)}`).then(() => syncDirectory(directory)),
  );
