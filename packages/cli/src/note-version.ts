/** Updates the version line of a configuration file after the file has been applied. */
import { readFileSync, writeFileSync } from 'node:fs';
import { splitVersionComment, withVersion } from '@nyx/crm/configuration';

/** Sets the file's version line to `version`, if the file has such a line. Read and write errors are ignored. */
export function noteVersion(path: string, version: number): void {
  try {
    const { document, version: before } = splitVersionComment(readFileSync(path, 'utf8'));
    if (before !== null) writeFileSync(path, withVersion({ document, version }));
  } catch {
    // Ignore a failure to update the file's version comment: the cluster has already applied the change. Applying the
    // file again will be refused as outdated, with an explanation.
  }
}
