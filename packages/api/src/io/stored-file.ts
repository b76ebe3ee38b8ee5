/** Small files of the API that must survive a power cut whole. */
import { NyxError } from '@nyx/foundation';
import { replaceFile } from '@nyx/foundation/files';

/** Replaces the file at `path` in one act, readable by its owner alone. Throws `NYX_API_NOT_STORED` where that cannot be. */
export async function writeStoredFile(path: string, text: string): Promise<void> {
  try {
    await replaceFile(path, text);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new NyxError('NYX_API_NOT_STORED', `${path} cannot be written: ${reason}`, { cause: error });
  }
}

/** Whether `error` says that a file is not there. */
export const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';
