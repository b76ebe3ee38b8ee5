/** Reads the files named on the command line, and standard input. No read is unbounded. */
import { closeSync, openSync, readSync } from 'node:fs';
import { decodeText, NyxError } from '@nyx/foundation';

const REASON_OF_ERRNO: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  EACCES: 'permission denied',
  EISDIR: 'the path is a directory',
};

export const MIB = 1024 * 1024;
/** Several times the size of a CIB with the status of 1,000 resources on 16 nodes. */
export const INPUT_BYTES_MAX = 100 * MIB;
const CHUNK_BYTES = 64 * 1024;

/** Returns the name of an input file for use in messages. */
export const originOf = (path: string): string => (path === '-' ? 'stdin' : path);

export const unreadable = (path: string, because: string, cause?: unknown): NyxError =>
  new NyxError('NYX_CLI_FILE_UNREADABLE', `Cannot read ${originOf(path)}: ${because}.`, { cause, data: { path } });

export const tooLarge = (path: string, bytesMax: number): NyxError =>
  new NyxError('NYX_CLI_FILE_UNREADABLE', `${originOf(path)} is larger than the limit of ${bytesMax / MIB} MiB.`, {
    remedy: 'Check that this is the right file.',
    data: { path },
  });

/** Returns the text of a file, or of stdin for `-`. Throws `NYX_CLI_FILE_UNREADABLE` or `NYX_CONFIG_NOT_TEXT`. */
export const readInputFile = (path: string, bytesMax = INPUT_BYTES_MAX): string =>
  decodeText(readInputBytes(path, bytesMax), originOf(path));

/** Like {@link readInputFile}, for binary data. */
export function readInputBytes(path: string, bytesMax: number): Buffer {
  const { chunks, length } = readChunks(path, bytesMax);
  if (length > bytesMax) throw tooLarge(path, bytesMax);
  return Buffer.concat(chunks);
}

/** Like {@link readInputBytes}, but returns the first `bytesMax` + 1 bytes of a larger file. */
export function readInputStart(path: string, bytesMax: number): Buffer {
  const { chunks, length } = readChunks(path, bytesMax);
  return Buffer.concat(chunks, Math.min(length, bytesMax + 1));
}

function readChunks(path: string, bytesMax: number): { readonly chunks: readonly Buffer[]; readonly length: number } {
  let file = 0;
  try {
    if (path !== '-') file = openSync(path, 'r');
    const [chunks, space]: [Buffer[], Buffer] = [[], Buffer.alloc(CHUNK_BYTES)];
    let length = 0;
    while (length <= bytesMax) {
      const count = readSync(file, space);
      if (count === 0) break;
      chunks.push(Buffer.from(space.subarray(0, count)));
      length += count;
    }
    return { chunks, length };
  } catch (cause) {
    const errno = (cause as NodeJS.ErrnoException).code ?? '';
    throw unreadable(path, REASON_OF_ERRNO[errno] ?? (cause as Error).message, cause);
  } finally {
    if (file !== 0) closeSync(file);
  }
}
