/** Overwrites a part of a file. That needs no free block or inode, unless the file system copies on write. */
import type { FileHandle } from 'node:fs/promises';

/** Resolves once all bytes are flushed to disk. After a crash or a rejection, any part of them may be stored. */
export async function overwrite(
  file: FileHandle,
  { bytes, atByte }: { readonly bytes: Uint8Array; readonly atByte: number },
): Promise<void> {
  // A nearly full disk returns a short write, and reports the error only on the next write.
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await file.write(bytes, done, bytes.length - done, atByte + done);
    if (bytesWritten === 0) throw new Error(`only ${done} of ${bytes.length} bytes could be written`);
    done += bytesWritten;
  }
  await file.datasync();
}
