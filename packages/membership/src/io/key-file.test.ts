import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { formatKeyFile, generateKey, readKeyFile, replaceKeyFile } from './key-file.ts';

const directory = mkdtempSync(join(tmpdir(), 'nyx-key-'));
afterAll(() => rmSync(directory, { recursive: true }));

function written(name: string, text: string, mode = 0o600): string {
  const path = join(directory, name);
  writeFileSync(path, text);
  chmodSync(path, mode);
  return path;
}

describe('the key file', () => {
  it('is written with mode 0600 and read back unchanged', async () => {
    const path = join(directory, 'made.key');
    const key = generateKey();
    await replaceKeyFile(path, [key]);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(await readKeyFile(path)).toEqual([key]);
  });

  it('can contain several keys, in order', async () => {
    const keys = [generateKey(), generateKey()];
    expect(await readKeyFile(written('two.key', formatKeyFile(keys)))).toEqual(keys);
  });

  it('is used although other users can read it', async () => {
    const keys = [generateKey()];
    expect(await readKeyFile(written('readable.key', formatKeyFile(keys), 0o644))).toEqual(keys);
  });

  it('is used in a directory that others can write, unless it is a link there', async () => {
    const keys = [generateKey()];
    mkdirSync(join(directory, 'shared'));
    chmodSync(join(directory, 'shared'), 0o777);
    const own = written('shared/own.key', formatKeyFile(keys));
    expect(await readKeyFile(own)).toEqual(keys);
    symlinkSync(own, join(directory, 'shared/link.key'));
    await expect(readKeyFile(join(directory, 'shared/link.key'))).rejects.toThrow('another user may have linked it');
  });

  const good = formatKeyFile([new Uint8Array(32).fill(5)]);
  it.each([
    ['writable by the group', good, 0o660, 'NYX_RING_KEY_WRITABLE', /mode 0660/],
    ['writable by others', good, 0o602, 'NYX_RING_KEY_WRITABLE', /mode 0602/],
    ['empty', '', 0o600, 'NYX_RING_KEY_MALFORMED', /does not begin with the line "nyx-key 1"/],
    ['of an unknown format', good.replace('1', '2'), 0o600, 'NYX_RING_KEY_MALFORMED', /does not begin with/],
    ['missing a key', 'nyx-key 1\n', 0o600, 'NYX_RING_KEY_MALFORMED', /contains no key/],
    ['truncated', good.slice(0, -10), 0o600, 'NYX_RING_KEY_MALFORMED', /has 55 characters in line 2, where 64/],
    ['far too long', good.repeat(100), 0o600, 'NYX_RING_KEY_MALFORMED', /at most 4096/],
  ])('is rejected with its path if it is %s', async (name, text, mode, code, words) => {
    const path = written(`${name}.key`, text, mode);
    await expect(readKeyFile(path)).rejects.toThrow(
      expect.objectContaining({ code, message: expect.stringMatching(words) }),
    );
    await expect(readKeyFile(path)).rejects.toThrow(path);
  });

  it('is rejected if it is missing or a directory, and the error suggests nyxctl key generate', async () => {
    const missing = join(directory, 'missing.key');
    await expect(readKeyFile(missing)).rejects.toThrow(
      expect.objectContaining({
        code: 'NYX_RING_KEY_MISSING',
        remedy: expect.stringContaining(`nyxctl key generate ${missing}`),
      }),
    );
    mkdirSync(join(directory, 'folder'));
    await expect(readKeyFile(join(directory, 'folder'))).rejects.toThrow(
      expect.objectContaining({ code: 'NYX_RING_KEY_UNREADABLE' }),
    );
  });
});
