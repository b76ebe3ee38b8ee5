/** Unpacks a recording for a group of tests. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll } from 'vitest';
import { unpack } from './recordings.ts';

/** Returns a function that gives the directory of the copy while the tests of the current group run. */
export function useRecording(release: string): () => string {
  let root = '';
  beforeAll(() => {
    root = mkdtempSync(join(tmpdir(), 'nyx-recorded-'));
    unpack(release, root);
    return () => rmSync(root, { recursive: true });
  });
  return () => root;
}
