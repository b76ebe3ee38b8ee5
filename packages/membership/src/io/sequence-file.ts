/**
 * The file with the reserved ring sequence number. It is overwritten in place, so a full disk does not keep the node out
 * of a ring. It has two copies with a CRC-32 in separate blocks, of which a torn write damages at most one, and a test block.
 */

import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { openForUpdate, overwrite, replaceFile, syncDirectory } from '@nyx/foundation/files';

export const SEQUENCE_FORMAT = 'nyx-ring-sequence 2';
const BLOCK_BYTES = 4096;

const copyOf = (seq: number): string => `${SEQUENCE_FORMAT}\n${seq}\n${crc32(String(seq))}\n`;
const blockOf = (text: string): Buffer => Buffer.from(`${text.padEnd(BLOCK_BYTES - 1)}\n`);

function readCopy(content: string, block: number): number {
  const text = content.slice(block * BLOCK_BYTES);
  const seq = Number(text.split('\n')[1]);
  return Number.isSafeInteger(seq) && text.startsWith(copyOf(seq)) ? seq : 0;
}

/** Returns the number in a file that was read as Latin-1, or 0 if both copies are damaged. */
export const readSequence = (content: string): number => Math.max(readCopy(content, 0), readCopy(content, 1));

/** Durably stores `seq`, and creates the file if necessary. Calls must not overlap. Rejects with the file system's error. */
export async function writeSequence(path: string, seq: number): Promise<void> {
  const bytes = blockOf(copyOf(seq));
  const file = await openForUpdate(path).catch((error: NodeJS.ErrnoException) =>
    error.code === 'ENOENT' ? null : Promise.reject(error),
  );
  if (file === null) return replaceFile(path, Buffer.concat([bytes, bytes, blockOf('')]));
  try {
    const content = await file.readFile('latin1');
    // An earlier crash may have left only one good copy, which must be the last to be touched.
    const blocks = readCopy(content, 0) > readCopy(content, 1) ? [1, 0] : [0, 1];
    for (const block of blocks) await overwrite(file, { bytes, atByte: block * BLOCK_BYTES });
    // The attempt that created the file may have ended before its name was durable.
    await syncDirectory(dirname(path));
  } finally {
    await file.close();
  }
}

/** Rejects unless the file exists and can be overwritten. May overlap with {@link writeSequence}. */
export async function testSequenceFile(path: string): Promise<void> {
  const file = await openForUpdate(path);
  await overwrite(file, { bytes: blockOf(''), atByte: 2 * BLOCK_BYTES }).finally(() => file.close());
}
