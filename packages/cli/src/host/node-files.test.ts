import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { installFiles } from './node-files.ts';

describe('installing over an existing file', () => {
  let path: string;

  beforeEach(() => {
    path = join(mkdtempSync(join(tmpdir(), 'nyx-node-files-')), 'bmc');
  });
  afterEach(() => rmSync(join(path, '..'), { recursive: true }));

  it('keeps a file that differs only in its trailing newline', async () => {
    writeFileSync(path, 'opensesame\n');
    await installFiles([{ path, text: 'opensesame' }]);
    expect(readFileSync(path, 'utf8')).toBe('opensesame\n');
  });

  it('restricts the permissions of a world-readable file', async () => {
    writeFileSync(path, 'opensesame', { mode: 0o644 });
    await installFiles([{ path, text: 'opensesame' }]);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it('never overwrites a file with different content', async () => {
    writeFileSync(path, 'opensesame\n');
    await expect(installFiles([{ path, text: 'another' }])).rejects.toMatchObject({ code: 'NYX_CLI_FILE_EXISTS' });
    expect(readFileSync(path, 'utf8')).toBe('opensesame\n');
  });
});
