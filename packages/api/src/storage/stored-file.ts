/** Reads the API's small files, and writes them so that they survive a power failure intact. */
import { errorMessage, NyxError, t } from '@nyx/foundation';
import { readSecretFile, replaceFile } from '@nyx/foundation/files';

/** Atomically replaces the file at `path`, readable only by its owner. Throws `NYX_API_NOT_STORED` on failure. */
export async function writeStoredFile(path: string, text: string): Promise<void> {
  try {
    await replaceFile(path, text);
  } catch (error) {
    const reason = errorMessage(error);
    throw new NyxError('NYX_API_NOT_STORED', t`${path} cannot be written: ${reason}`, { cause: error });
  }
}

/**
 * Returns the text of a file, or `null` if it does not exist. Throws `NYX_API_STORED_FILE_INVALID`, or `NYX_HOST_SECRET_WRITABLE`
 * if another user can have written the file: with a key of their own in it, they could sign sessions.
 */
export async function readStoredFile(path: string): Promise<string | null> {
  try {
    return (await readSecretFile(path)).text;
  } catch (cause) {
    if (isMissing(cause)) return null;
    if (cause instanceof NyxError) throw cause;
    const message = t`${path} cannot be read: ${(cause as Error).message}.`;
    throw new NyxError('NYX_API_STORED_FILE_INVALID', message, { cause });
  }
}

/** True if `error` is ENOENT. */
export const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';
