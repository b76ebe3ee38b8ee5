/** Updates the version line of a configuration file after the file has been applied. */

import { splitVersionComment, withVersion } from '@nyx/config';
import { openForUpdate } from '@nyx/foundation/files';

/** Sets the file's version line to `version`, if the file has such a line. Read and write errors are ignored. */
export async function noteVersion(path: string, version: number): Promise<void> {
  try {
    // The file is updated in place, so that it keeps its owner and mode.
    const file = await openForUpdate(path);
    try {
      const { document, version: before } = splitVersionComment(await file.readFile('utf8'));
      if (before === null) return;
      const text = withVersion({ document, version });
      await file.write(text, 0);
      await file.truncate(Buffer.byteLength(text));
    } finally {
      await file.close();
    }
  } catch {
    // Ignore a failure to update the file's version comment: the cluster has already applied the change. Applying the
    // file again will be refused as outdated, with an explanation.
  }
}
