import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  createDirectories,
  ensureOwnDirectory,
  ensureOwnDirectorySync,
  isOwnFile,
  openForUpdate,
  withTrustedPath,
} from './trusted-path.ts';
import { createFile, replaceFile, replaceFileSync, updateFile } from './write-file.ts';

const OTHER_USER = 65534;
let root: string;
const at = (name: string): string => join(root, name);
const read = (name: string): string => fs.readFileSync(at(name), 'utf8');

beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'nyx-files-'));
  for (const name of ['private', 'shared']) fs.mkdirSync(at(name), 0o700);
  fs.chmodSync(at('shared'), 0o777);
  fs.writeFileSync(at('private/victim'), 'intact');
});
afterEach(() => fs.rmSync(root, { recursive: true }));

describe.each<[string, (path: string) => unknown]>([
  ['symbolic link', (path) => fs.symlinkSync(at('private/victim'), path)],
  ['dangling link', (path) => fs.symlinkSync(at('private/missing'), path)],
  ['hard link', (path) => fs.linkSync(at('private/victim'), path)],
  ['FIFO', (path) => execFileSync('mkfifo', [path])],
])('a planted %s', (_, plant) => {
  beforeEach(() => {
    for (const name of ['shared/file', 'shared/file.new']) plant(at(name));
  });

  test.each([replaceFile, replaceFileSync])('is replaced with a private file by %o', async (replace) => {
    await replace(at('shared/file'), 'secret');
    expect(fs.lstatSync(at('shared/file'))).toMatchObject({ mode: fs.constants.S_IFREG | 0o600, nlink: 1 });
    expect([read('shared/file'), read('private/victim')]).toEqual(['secret', 'intact']);
    expect(fs.readdirSync(at('private'))).toEqual(['victim']);
  });

  test('is never opened', async () => {
    await expect(createFile(at('shared/file'), 'secret')).rejects.toMatchObject({ code: 'EEXIST' });
    await expect(openForUpdate(at('shared/file'))).rejects.toMatchObject({ code: 'EACCES' });
    expect(await isOwnFile(at('shared/file'))).toBe(false);
    expect(fs.readdirSync(at('shared'))).toEqual(['file', 'file.new']);
  });
});

describe('updateFile', () => {
  test('keeps the mode, the owner, a trusted link and the neighboring files', async () => {
    const owner = process.geteuid?.() === 0 ? { uid: OTHER_USER, gid: OTHER_USER } : fs.statSync(at('private/victim'));
    fs.chownSync(at('private/victim'), owner.uid, owner.gid);
    fs.chmodSync(at('private/victim'), 0o664);
    fs.writeFileSync(at('private/victim.new'), 'draft');
    fs.symlinkSync(at('private/victim'), at('private/link'));
    await updateFile(at('private/link'), 'new');
    expect(fs.lstatSync(at('private/victim'))).toMatchObject({
      mode: fs.constants.S_IFREG | 0o664,
      uid: owner.uid,
      gid: owner.gid,
    });
    expect([read('private/victim'), read('private/victim.new')]).toEqual(['new', 'draft']);
    expect(fs.readdirSync(at('private'))).toEqual(['link', 'victim', 'victim.new']);
  });

  test('creates a private file', async () => {
    await updateFile(at('private/file'), 'new');
    expect(fs.lstatSync(at('private/file')).mode).toBe(fs.constants.S_IFREG | 0o600);
  });

  test('replaces nothing but a regular file', async () => {
    execFileSync('mkfifo', [at('private/fifo')]);
    await expect(updateFile(at('private/fifo'), 'new')).rejects.toMatchObject({ code: 'EINVAL' });
  });
});

describe.each<[string, (path: string) => Promise<void>]>([
  ['createFile', (path) => createFile(path, '')],
  ['replaceFile', (path) => replaceFile(path, '')],
  ['updateFile', (path) => updateFile(path, '')],
  ['createDirectories', (path) => createDirectories(join(path, 'below'))],
  ['ensureOwnDirectory', (path) => ensureOwnDirectory(path)],
])('%s', (_, write) => {
  test('refuses a planted link to a directory, even behind a trusted link', async () => {
    fs.symlinkSync(at('private'), at('shared/link'));
    fs.symlinkSync('shared/link', at('own'));
    for (const name of ['shared/link/new', 'own/new'])
      await expect(write(at(name))).rejects.toThrow(`${at('shared/link')} is a symbolic link`);
    expect(fs.readdirSync(at('private'))).toEqual(['victim']);
  });

  test("follows the user's own links and the kernel's", async () => {
    fs.symlinkSync('private', at('moved'));
    for (const path of [at('moved/a'), relative('.', at('moved/b')), `/proc/self/root${at('moved/c')}`])
      await write(path);
    expect(fs.readdirSync(at('private'))).toEqual(['a', 'b', 'c', 'victim']);
  });

  test('rejects a loop of links', async () => {
    fs.symlinkSync('loop', at('loop'));
    await expect(write(at('loop/new'))).rejects.toMatchObject({ code: 'ELOOP' });
  });
});

test('a directory that is swapped after its check does not redirect the write', async () => {
  await withTrustedPath(at('shared'), async (directory) => {
    fs.renameSync(at('shared'), at('before'));
    fs.symlinkSync('private', at('shared'));
    fs.writeFileSync(`${directory}/victim`, 'written');
  });
  expect([read('before/victim'), read('private/victim')]).toEqual(['written', 'intact']);
});

test('a file in a private directory can be updated although a backup has linked it', async () => {
  fs.linkSync(at('private/victim'), at('backup'));
  await expect(openForUpdate(at('private/victim')).then((file) => file.close())).resolves.toBeUndefined();
});

test.runIf(process.getuid?.() === 0)("another user's directory, link and file are not trusted", async () => {
  const file = at('private/victim');
  fs.symlinkSync(root, at('link'));
  for (const path of [file, dirname(file), at('link')]) fs.lchownSync(path, OTHER_USER, OTHER_USER);
  for (const path of [dirname(file), at('link')]) {
    await expect(ensureOwnDirectory(path)).rejects.toThrow('another user');
    expect(() => ensureOwnDirectorySync(path)).toThrow('another user');
  }
  expect(await isOwnFile(file)).toBe(false);
});
