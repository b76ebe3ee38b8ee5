/** Watches free space. Writes do not reveal a full file system: the state has reserved space, and a failed checkpoint frees its own. */
import { statfs } from 'node:fs/promises';

const CHECK_INTERVAL_MS = 5000;
/** A file system refuses writes somewhat before its counters reach zero. */
const FREE_BYTES_MIN = 4 * 1024 * 1024;
const FREE_INODES_MIN = 8;

/**
 * Calls `onChange` with `path` when its file system runs out of blocks or inodes, and with `null` when that ends. Returns a
 * function that stops the checks.
 */
export function watchFreeSpace(path: string, onChange: (fullPath: string | null) => void): () => void {
  let wasFull = false;
  let isChecking = false;
  const check = async (): Promise<void> => {
    if (isChecking) return;
    isChecking = true;
    const space = await statfs(path).catch(() => null);
    isChecking = false;
    if (space === null) return;
    // A file system without a fixed number of blocks or inodes reports a total of zero.
    const isFull =
      (space.blocks > 0 && space.bavail * space.bsize < FREE_BYTES_MIN) ||
      (space.files > 0 && space.ffree < FREE_INODES_MIN);
    if (isFull !== wasFull) onChange(isFull ? path : null);
    wasFull = isFull;
  };
  void check();
  const timer = setInterval(() => void check(), CHECK_INTERVAL_MS).unref();
  return () => clearInterval(timer);
}
