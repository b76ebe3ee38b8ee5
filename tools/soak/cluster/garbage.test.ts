import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { collectGarbage, collectorCode } from './garbage.ts';
import { memoryKiBOf } from './usage.ts';

/** Allocates 100 MiB for each request, and keeps it only if the request says so. */
const PROGRAM = `
const kept = [];
process.on('message', (request) => {
  const block = new Array(100 * 2 ** 17).fill(0.5);
  if (request === 'keep') kept.push(block);
  process.send('done');
});`;

test('a sample after a collection shows a leak, but no garbage', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-garbage-'));
  const receipt = join(directory, 'receipt');
  const child = spawn(process.execPath, ['-e', PROGRAM + collectorCode(receipt)], { stdio: [0, 1, 2, 'ipc'] });
  onTestFinished(() => {
    child.kill();
    rmSync(directory, { recursive: true });
  });
  const mebibytesAfter = async (request: string): Promise<number> => {
    child.send(request);
    await once(child, 'message');
    expect(await collectGarbage(Number(child.pid), receipt)).toBe(true);
    return memoryKiBOf(Number(child.pid)) / 1024;
  };
  expect(await mebibytesAfter('drop')).toBeLessThan(100);
  expect(await mebibytesAfter('keep')).toBeGreaterThan(100);
});
