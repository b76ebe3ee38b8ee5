/** Tests the decoding and the size limit of the files that are named on the command line. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readDocumentFile } from './document-file.ts';
import { MIB, readInputFile } from './input-file.ts';

function written(bytes: Uint8Array): string {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-input-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'password'), bytes);
  return join(directory, 'password');
}

it('drops a byte order mark, and keeps every other character', () => {
  expect(readInputFile(written(Buffer.from('\uFEFFパス\u3000e\u0301\r\n')))).toBe('パス\u3000e\u0301\r\n');
});

it.each(['utf16le', 'latin1'] as const)('refuses %s with the name of the file', (encoding) => {
  const path = written(Buffer.from('café', encoding));
  expect(() => readInputFile(path)).toThrow(`${path} is not UTF-8`);
});

it('refuses an endless file at its limit', () => {
  expect(() => readInputFile('/dev/zero', MIB)).toThrow('/dev/zero is larger than the limit of 1 MiB');
  expect(() => readDocumentFile('/dev/zero')).toThrow(expect.objectContaining({ code: 'NYX_CONFIG_TOO_LARGE' }));
});
