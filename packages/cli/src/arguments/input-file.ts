/** Reads the files named on the command line. */
import { readFileSync } from 'node:fs';
import { NyxError } from '@nyx/foundation';
import bunzip from 'seek-bzip';

const REASON_OF_ERRNO: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  EACCES: 'permission denied',
  EISDIR: 'the path is a directory',
};

/** The magic bytes of a bzip2 file. Pacemaker compresses its scheduler inputs (`pe-input-7.bz2`) with bzip2. */
const PACKED = Buffer.from('BZh');

/** Returns the name of an input file for use in messages. */
export const originOf = (path: string): string => (path === '-' ? 'stdin' : path);

/** Returns the text of a file, or of stdin for `-`, decompressing bzip2 data. Throws `NYX_CLI_FILE_UNREADABLE`. */
export const readInputFile = (path: string): string => readInputBytes(path).toString('utf8');

/** Like {@link readInputFile}, for binary data. */
export function readInputBytes(path: string): Buffer {
  try {
    const bytes = readFileSync(path === '-' ? 0 : path);
    return bytes.subarray(0, PACKED.length).equals(PACKED) ? bunzip.decode(bytes) : bytes;
  } catch (cause) {
    const errno = (cause as NodeJS.ErrnoException).code ?? '';
    const because = REASON_OF_ERRNO[errno] ?? (cause as Error).message;
    throw new NyxError('NYX_CLI_FILE_UNREADABLE', `Cannot read ${path}: ${because}.`, { cause, data: { path } });
  }
}
