/** Small files that must survive a power cut whole: written beside, synced, renamed, directory synced. */
import { open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';

/** Only its owner may read and write it. */
const PRIVATE = 0o600;

/**
 * Replaces the file at `path` in one act: whatever happens, the old text or the new one is there. Rejects with the error of the file
 * system; then the old one is.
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
    // On a full disk it would be in the way of whoever makes room.
    await rm(beside, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  const directory = await open(dirname(path), 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}
