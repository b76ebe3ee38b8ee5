/** Tests that a CIB that is compressed with bzip2 is decompressed when read. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCibFile } from './cib-file.ts';

/** `<cib/>` and a newline, compressed with `bzip2`. */
const PACKED = Buffer.from('QlpoOTFBWSZTWUUh0PEAAAFZAAAQAACABRggIAAiGAIYBMqy4XckU4UJBFIdDxA=', 'base64');

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-input-'));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const written = (bytes: Uint8Array): string => {
  const path = join(directory, 'pe-input-7.bz2');
  writeFileSync(path, bytes);
  return path;
};

it('decompresses a bzip2 file', () => {
  expect(readCibFile(written(PACKED))).toBe('<cib/>\n');
});

it('rejects a corrupt bzip2 file as unreadable', () => {
  const path = written(PACKED.subarray(0, 20));
  expect(() => readCibFile(path)).toThrow(expect.objectContaining({ code: 'NYX_CLI_FILE_UNREADABLE' }));
});
