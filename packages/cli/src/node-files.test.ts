import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layFiles } from './node-files.ts';

describe('a file that is there already', () => {
  let path: string;

  beforeEach(() => {
    path = join(mkdtempSync(join(tmpdir(), 'nyx-node-files-')), 'bmc');
  });
  afterEach(() => rmSync(join(path, '..'), { recursive: true }));

  it('stays as it was typed where it differs by its last line break alone', async () => {
    writeFileSync(path, 'opensesame\n');
    await layFiles([{ path, text: 'opensesame' }]);
    expect(readFileSync(path, 'utf8')).toBe('opensesame\n');
  });

  it('is closed to others where it was open', async () => {
    writeFileSync(path, 'opensesame', { mode: 0o644 });
    await layFiles([{ path, text: 'opensesame' }]);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it('is never replaced by another content', async () => {
    writeFileSync(path, 'opensesame\n');
    await expect(layFiles([{ path, text: 'another' }])).rejects.toMatchObject({ code: 'NYX_CLI_FILE_EXISTS' });
    expect(readFileSync(path, 'utf8')).toBe('opensesame\n');
  });
});
