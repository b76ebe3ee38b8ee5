/** Keeps the logs of failed tests in `.cache/failures`, which the hosted workflows upload. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

/** Creates a directory for the logs of one failure of `test`, prints its path, and returns it. */
export function createFailureDirectory(test: string): string {
  const name = `${new Date().toISOString()} ${test}`.replaceAll(/\W+/g, '-').slice(0, 100);
  const directory = join(import.meta.dirname, '..', '.cache', 'failures', name);
  mkdirSync(directory, { recursive: true });
  process.stderr.write(`The logs of the nodes are in ${directory}\n`);
  return directory;
}
