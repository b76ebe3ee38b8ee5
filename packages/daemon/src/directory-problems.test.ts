import { execSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { directoryProblems } from './directory-problems.ts';

const NOBODY = 65_534;
const isRoot = process.geteuid?.() === 0;

let root = '';
const at = (name: string): string => join(root, name);
const problems = () =>
  directoryProblems('alpha', {
    secretsDirectory: at('etc/secrets'),
    keyFile: at('keys/cluster.key'),
    apiDirectory: at('api'),
  });

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'nyx-directories-'));
  for (const name of ['etc', 'etc/secrets', 'keys', 'api']) mkdirSync(at(name), 0o755);
});
afterEach(() => rmSync(root, { recursive: true }));

it.each([
  ['etc/secrets', 0o777, true],
  ['etc/secrets', 0o770, true],
  ['etc/secrets', 0o1777, true],
  ['etc/secrets', 0o755, false],
  ['etc', 0o775, true],
  ['keys', 0o757, true],
  ['keys', 0o1777, false],
  ['api', 0o777, true],
])(
  'reports the directory %s with mode %i if others can plant or replace a file: %s',
  async (name, mode, isReported) => {
    chmodSync(at(name), mode);
    const expected = { code: 'NYX_HOST_DIRECTORY_WRITABLE', message: expect.stringContaining(at(name)) };
    expect(await problems()).toMatchObject(isReported ? [expected] : []);
  },
);

it.skipIf(!isRoot)('reports all directories of another user as one problem, until its command has run', async () => {
  for (const name of ['etc', 'etc/secrets']) chownSync(at(name), NOBODY, NOBODY);
  chmodSync(at('keys'), 0o777);
  const found = await problems();
  expect(found).toHaveLength(1);
  execSync(found[0]?.remedy.split('`')[1] ?? 'false');
  expect(await problems()).toEqual([]);
});
