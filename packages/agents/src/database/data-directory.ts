/**
 * Nyx's marks in a database's data directory, and the exchange of that directory for a new copy. The marks are written
 * as the directory's owner, who could otherwise redirect root's writes with a link.
 */
import { dirname, join } from 'node:path';
import { t } from '@nyx/foundation';
import { mounts } from '../host/mount-table.ts';
import { runClient } from './client-programs.ts';
import { canonicalPath, fileStatus } from './database-files.ts';
import type { ServerLayout } from './driver.ts';

/** Has the time of the last promotion, until the data replicates from another primary. */
export const PROMOTED_MARK = 'nyx-promoted';
/** The data has been a primary or a replica in a cluster. Backups and copies of the directory have this mark too. */
export const USED_MARK = 'nyx-used';

/** The space that a rebuild leaves free, beyond the size of the copy. */
export const RESERVE_BYTES = 64 << 20;

/** Returns the birth time of a file, which a restore or a copy changes, or `null` if it is missing. */
export async function birthOf(path: string): Promise<string | null> {
  const status = await fileStatus(path);
  return status && String(status.birthtimeMs);
}

/** Writes a file in the data directory, and waits until it is on disk. A file that exists keeps its birth time. */
export async function writeMark({ directory, user }: ServerLayout, name: string, text: string, signal: AbortSignal) {
  const script = 'dd of="$0/$1" conv=fsync status=none && sync "$0"';
  await runClient({ user, words: ['sh', '-c', script, directory, name] }, signal, text);
}

export async function removeMark({ directory, user }: ServerLayout, name: string, signal: AbortSignal): Promise<void> {
  await runClient({ user, words: ['rm', '-f', join(directory, name)] }, signal);
}

/** Returns the space that the server can still use in the file system of `path`. */
export async function freeBytes(path: string, signal: AbortSignal): Promise<number> {
  const space = await runClient({ words: ['df', '--output=avail', '--block-size=1', path] }, signal);
  return Number(space.trim().split('\n').at(-1));
}

const mebibytes = (bytes: number): number => Math.ceil(bytes / 2 ** 20);

/** The data directory of a rebuild, and the place of its new copy. */
export class DirectoryExchange {
  readonly copy: string;
  readonly #layout: ServerLayout;
  readonly #directory: string;

  private constructor(layout: ServerLayout, directory: string) {
    this.#layout = layout;
    this.#directory = directory;
    this.copy = `${directory}.nyx-copy`;
  }

  /** Creates the empty directory for the copy. Throws unless it can take `bytes`, and replace the data directory. */
  static async prepare(layout: ServerLayout, bytes: number, signal: AbortSignal): Promise<DirectoryExchange> {
    const directory = (await canonicalPath(layout.directory)) ?? layout.directory;
    if (mounts().some(({ mountPoint }) => mountPoint === directory))
      throw new Error(
        t`${directory} is a mount point, so its files cannot be set aside. Keep the data in a subdirectory`,
      );
    const exchange = new DirectoryExchange(layout, directory);
    await exchange.discard(signal);
    const [free, needed] = [await freeBytes(dirname(directory), signal), bytes + RESERVE_BYTES];
    if (free < needed)
      throw new Error(
        t`the copy needs ${mebibytes(needed)} MiB beside ${directory}, but only ${mebibytes(free)} MiB are free`,
      );
    const script = 'mkdir -m 700 "$0" && chown --no-dereference "$1:" "$0"';
    await runClient({ words: ['sh', '-c', script, exchange.copy, layout.user] }, signal);
    return exchange;
  }

  async discard(signal: AbortSignal): Promise<void> {
    await runClient({ words: ['rm', '-rf', '--one-file-system', this.copy] }, signal);
  }

  /**
   * Puts the complete copy in place, and returns the new name of the former directory, if there was one. That is only
   * renamed, so neither a mistake nor the loss of the primary can destroy it. No server may be running.
   */
  async complete(signal: AbortSignal): Promise<string | null> {
    // A copy of the primary's directory has the primary's mark.
    await removeMark({ ...this.#layout, directory: this.copy }, PROMOTED_MARK, signal);
    await writeMark({ ...this.#layout, directory: this.copy }, USED_MARK, '', signal);
    const stamp = new Date()
      .toISOString()
      .replace(/[-:]|\..*/g, '')
      .replace('T', '-');
    const former = (await fileStatus(this.#directory)) && `${this.#directory}.replaced-${stamp}`;
    const script = 'sync -f "$0" && { [ -z "$2" ] || mv -T "$1" "$2"; } && mv -T "$0" "$1" && sync -f "$1"';
    await runClient({ words: ['sh', '-c', script, this.copy, this.#directory, former ?? ''] }, signal);
    return former;
  }
}
