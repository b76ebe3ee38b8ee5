import { closeSync, fstatSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { PipePool } from './pipe-pool.ts';

test('provides pipes even if the previous pool creates pipes in the same directory and then closes', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-pipes-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const predecessor = new PipePool(directory, null);
  const pool = new PipePool(directory, null);
  await predecessor.prepare();
  await pool.prepare();
  await predecessor.close();

  const { readFd, writeFd } = await pool.openOutput();
  expect(fstatSync(readFd).isFIFO()).toBe(true);
  closeSync(readFd);
  closeSync(writeFd);
});
