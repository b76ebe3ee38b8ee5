/** Writes the API's small files so that they survive a power failure intact. */
import { NyxError } from '@nyx/foundation';
import { replaceFile } from '@nyx/foundation/files';

/** Atomically replaces the file at `path`, readable only by its owner. Throws `NYX_API_NOT_STORED` on failure. */
export async function writeStoredFile(path: string, text: string): Promise<void> {
  try {
    await replaceFile(path, text);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new NyxError('NYX_API_NOT_STORED', `${path} cannot be written: ${reason}`, { cause: error });
  }
}

/** True if `error` is ENOENT. */
export const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';
