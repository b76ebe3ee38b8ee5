import { execSync } from 'node:child_process';
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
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
    configurationFile: at('etc/nyx.yaml'),
  });

const commandOf = (found: Awaited<ReturnType<typeof problems>>): string => found[0]?.remedy.split('`')[1] ?? 'false';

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
  execSync(commandOf(found));
  expect(await problems()).toEqual([]);
});

it('reports a directory that others can have linked elsewhere, and its command removes only the link', async () => {
  writeFileSync(at('api/ledger'), '');
  rmSync(at('etc/secrets'), { recursive: true });
  symlinkSync(at('api'), at('etc/secrets'));
  expect(await problems()).toEqual([]);
  chmodSync(at('etc'), 0o777);
  execSync(commandOf(await problems()));
  expect(['etc/secrets', 'api/ledger'].map((name) => existsSync(at(name)))).toEqual([false, true]);
});

it.skipIf(!isRoot)("reports another user's configuration file, until its command has run", async () => {
  writeFileSync(at('etc/nyx.yaml'), '');
  expect(await problems()).toEqual([]);
  chownSync(at('etc/nyx.yaml'), NOBODY, NOBODY);
  execSync(commandOf(await problems()));
  expect(await problems()).toEqual([]);
});
