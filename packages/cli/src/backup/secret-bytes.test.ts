import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isHostFiles, readHostFiles } from '@nyx/secrets';
import { expect, it } from 'vitest';
import { secretFiles } from '../host/node-files.ts';

it.each([
  ['Latin-1', Buffer.from('caf\xe9\n', 'latin1')],
  ['a byte order mark', Buffer.from('\uFEFFパス\r\n')],
])('a secret with %s keeps its bytes through a backup and a restore', async (_, bytes) => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'nyx-'));
  const secretsDirectory = join(root.path, 'secrets');
  mkdirSync(secretsDirectory, { mode: 0o700 });
  writeFileSync(join(secretsDirectory, 'local'), bytes, { mode: 0o600 });
  const files = await readHostFiles({ secretsDirectory, stateDirectory: root.path }, []);
  const stored = JSON.parse(JSON.stringify(files));
  expect(isHostFiles(stored)).toBe(true);
  expect(secretFiles(stored.secrets).map(({ text }) => Buffer.from(text))).toEqual([bytes]);
});
