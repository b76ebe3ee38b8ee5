import { accessSync, constants, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PROGRAM_NAMES } from '@nyx/crm';
import { expect, it } from 'vitest';
import { layOutPrograms } from './cluster-programs.ts';

it('links every program name to an executable, even if the links already exist', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-programs-'));
  try {
    await layOutPrograms(directory);
    await layOutPrograms(directory);
    const targets = new Set(PROGRAM_NAMES.map((name) => realpathSync(join(directory, name))));
    expect(targets.size).toBe(1);
    for (const target of targets) accessSync(target, constants.X_OK);
    expect(readdirSync(directory).filter((name) => name.startsWith('.'))).toEqual([]);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});
