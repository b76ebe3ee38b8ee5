/** Inspects local files for configuration validation. */
import { type Stats, statSync } from 'node:fs';
import type { HostFiles } from '@nyx/config';

const PERMISSION_BITS = 0o7777;

export const hostFiles: HostFiles = {
  inspect(path) {
    let facts: Stats;
    try {
      facts = statSync(path);
    } catch {
      return null;
    }
    return { kind: facts.isFile() ? 'file' : 'other', sizeBytes: facts.size, mode: facts.mode & PERMISSION_BITS };
  },
};
