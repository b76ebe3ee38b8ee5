/** Reads a CIB from a file. */
import { decodeText, isNyxError } from '@nyx/foundation';
import bunzip from 'seek-bzip';
import { INPUT_BYTES_MAX, originOf, readInputBytes, tooLarge, unreadable } from '../arguments/input-file.ts';

/** The magic bytes of a bzip2 file. Pacemaker compresses its scheduler inputs (`pe-input-7.bz2`) with bzip2. */
const PACKED = Buffer.from('BZh');

/** Returns the text of a CIB, which may be compressed. Throws `NYX_CLI_FILE_UNREADABLE` or `NYX_CONFIG_NOT_TEXT`. */
export function readCibFile(path: string): string {
  const bytes = readInputBytes(path, INPUT_BYTES_MAX);
  return decodeText(bytes.subarray(0, PACKED.length).equals(PACKED) ? unpacked(bytes, path) : bytes, originOf(path));
}

function unpacked(bytes: Buffer, path: string): Buffer {
  // The kernel provides the pages only when they are written.
  const space = Buffer.allocUnsafe(INPUT_BYTES_MAX);
  let length = 0;
  const writeByte = (byte: number): void => {
    if (length === space.length) throw tooLarge(path, INPUT_BYTES_MAX);
    space[length++] = byte;
  };
  try {
    bunzip.decode(bytes, { writeByte });
  } catch (cause) {
    throw isNyxError(cause) ? cause : unreadable(path, (cause as Error).message, cause);
  }
  return space.subarray(0, length);
}
