/** Finds Pacemaker's handlers in DRBD's configuration, whose syntax drbd.conf(5) describes. */
import { glob, readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { PACEMAKER_DRBD_HANDLERS } from '@nyx/crm/configuration';

/**
 * Searches `drbd.conf` and `drbd.d` in `directory`, and all files that they include. Comments and unreadable files are skipped.
 * Each handler is returned once for each file that names it.
 */
export async function pacemakerHandlersIn(directory: string): Promise<{ path: string; handler: string }[]> {
  const paths = new Set<string>();
  const include = async (from: string, pattern: string): Promise<void> => {
    for await (const path of glob(pattern, { cwd: from })) paths.add(resolve(from, path));
  };
  await include(directory, '{drbd.conf,drbd.d/*.conf,drbd.d/*.res}');
  const found = [];
  // Iterating a set also visits the paths that are added meanwhile, each once, so an include loop ends.
  for (const path of paths) {
    const text = (await readFile(path, 'utf8').catch(() => '')).replaceAll(/#.*/g, '');
    for (const [, pattern = ''] of text.matchAll(/\binclude\s+"?([^";]+)/g)) await include(dirname(path), pattern);
    found.push(...PACEMAKER_DRBD_HANDLERS.filter((name) => text.includes(name)).map((handler) => ({ path, handler })));
  }
  return found;
}
