/** Inspects local files for configuration validation. */
import { type Stats, statSync } from 'node:fs';
import type { HostFiles } from '@nyx/config';
import { exposureOf } from '@nyx/foundation/files';

export const hostFiles: HostFiles = {
  inspect(path) {
    let facts: Stats;
    try {
      facts = statSync(path);
    } catch {
      return null;
    }
    return { kind: facts.isFile() ? 'file' : 'other', sizeBytes: facts.size, exposure: exposureOf(facts) };
  },
};
