import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { LastGood } from './last-good.ts';

/** A read at offset 0 fails with `EIO`. */
const FAILING = '/proc/self/mem';
let path = '';
let reads = 0;
let file: LastGood<string>;
const outcome = () => file.get().catch(({ code }: NodeJS.ErrnoException) => code);

beforeEach(async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-last-good-'));
  path = join(directory, 'file');
  writeFileSync(path, 'first');
  file = new LastGood(() => {
    reads++;
    return readFile(path, 'utf8');
  });
  await file.get();
  rmSync(path);
  reads = 0;
  return () => rmSync(directory, { recursive: true });
});

it('returns the last value after an I/O error', async () => {
  symlinkSync(FAILING, path);
  expect(await outcome()).toBe('first');
});

it('does not bring back the value of a removed file', async () => {
  await expect.poll(outcome).toBe('ENOENT');
  symlinkSync(FAILING, path);
  expect(await outcome()).toBe('EIO');
});

it('returns the last value while a single read hangs, and the new value afterward', async () => {
  execFileSync('mkfifo', [path]);
  expect([await outcome(), await outcome(), reads]).toEqual(['first', 'first', 1]);
  await writeFile(path, 'second');
  rmSync(path);
  writeFileSync(path, 'second');
  await expect.poll(outcome).toBe('second');
});
