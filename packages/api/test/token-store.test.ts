/** Tests the token store when a disk write fails. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openTokenStore } from '../src/index.ts';
import { digestOfSecret } from '../src/io/list-file.ts';
import { systemPorts } from './fixtures.ts';

it('rejects a token that cannot be stored, with the reason, and allows a retry', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-tokens-'));
  const path = join(directory, 'tokens.json');
  const tokens = await openTokenStore(path, systemPorts);
  // A directory at the temporary file's path makes the write fail even for root, as a full disk would.
  mkdirSync(`${path}.new`);
  await expect(tokens.create('alice', 'read')).rejects.toMatchObject({
    code: 'NYX_API_NOT_STORED',
    message: expect.stringContaining('tokens.json cannot be written: EISDIR'),
  });
  expect(tokens.list()).toEqual([]);
  rmSync(`${path}.new`, { recursive: true });
  const { token } = await tokens.create('alice', 'read');
  expect(tokens.stored().find(({ sha256 }) => sha256 === digestOfSecret(token))?.name).toBe('alice');
  rmSync(directory, { recursive: true });
});
