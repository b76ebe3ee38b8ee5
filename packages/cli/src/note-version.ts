/** Brings the line of a file that tells its version up to date, once the file is in force. */
import { readFileSync, writeFileSync } from 'node:fs';
import { takenFrom, withVersion } from '@nyx/crm/configuration';

/** Notes in a file that says so that it is in force as `version` now. A file that cannot be written stays as it is. */
export function noteVersion(path: string, version: number): void {
  try {
    const { document, version: before } = takenFrom(readFileSync(path, 'utf8'));
    if (before !== null) writeFileSync(path, withVersion({ document, version }));
  } catch {
    // The change was made all the same; the next one from this file is refused, and says why.
  }
}
