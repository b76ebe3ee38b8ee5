/**
 * Writes small files so that they survive a power failure: write a temporary file, fsync, rename, fsync the directory.
 */
import { randomUUID } from 'node:crypto';
import { link, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

/** File mode that allows only the owner to read and write. */
const PRIVATE = 0o600;

/**
 * Atomically replaces the file at `path`: after a crash it has either the old or the new content. Rejects with the file
 * system's error; a failed write leaves the old content in place.
 */
export async function replaceFile(path: string, text: string, mode: number = PRIVATE): Promise<void> {
  const beside = `${path}.new`;
  const file = await open(beside, 'w', mode);
  try {
    await file.chmod(mode);
    await file.writeFile(text);
    await file.sync();
    await rename(beside, path);
  } catch (error) {
    // Remove the temporary file, so that it does not take up space on a full disk.
    await rm(beside, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  await syncDirectoryOf(path);
}

/**
 * Atomically creates a file that only its owner can read. Rejects with the file system's error, which is `EEXIST` if anything
 * is at `path`. A symbolic link there is never followed.
 */
export async function createFile(path: string, text: string): Promise<void> {
  const temporary = `${path}.${randomUUID()}`;
  try {
    await writeFile(temporary, text, { flag: 'wx', mode: PRIVATE, flush: true });
    // Unlike rename, link fails if the target exists.
    await link(temporary, path);
  } finally {
    await rm(temporary, { force: true });
  }
  await syncDirectoryOf(path);
}

async function syncDirectoryOf(path: string): Promise<void> {
  const directory = await open(dirname(path), 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}
