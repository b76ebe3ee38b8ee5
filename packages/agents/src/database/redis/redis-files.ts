/** Identifies Redis's append-only files, and prepares them for a start. */
import { join } from 'node:path';
import { runClient } from '../client-programs.ts';
import { birthOf, PROMOTED_MARK, removeMark, writeMark } from '../data-directory.ts';
import { fileStatus, listDirectory } from '../database-files.ts';
import type { ServerLayout } from '../driver.ts';
import { findServer } from '../server-processes.ts';
import type { RedisPaths } from './redis-config.ts';

/** Each rewrite replaces all of Redis's own files, so the birth time of this file among them identifies the data. */
const DATA_MARK = 'nyx-data';
const FILE_COUNT_MAX = 100;
const MARK_MS = 10_000;

async function appendFiles({ appendDirectory }: RedisPaths) {
  const names = ((await listDirectory(appendDirectory, FILE_COUNT_MAX)) ?? []).filter((name) => name !== DATA_MARK);
  const files = await Promise.all(names.map((name) => fileStatus(join(appendDirectory, name))));
  return files.filter((file) => file !== null);
}

/** Returns the time of the last write in milliseconds since 1970, or 0. */
export const lastWriteMs = async (paths: RedisPaths): Promise<number> =>
  Math.max(0, ...(await appendFiles(paths)).filter(({ size }) => size > 0).map(({ mtimeMs }) => mtimeMs));

/**
 * `rsync` keeps the mark, which looks unchanged. The files that it restores have an old modification time, which no
 * file of Redis's own has at its birth.
 */
const isRestoredSince = async (paths: RedisPaths, sinceMs: number): Promise<boolean> =>
  (await appendFiles(paths)).some(({ birthtimeMs, mtimeMs }) => birthtimeMs > Math.max(mtimeMs, sinceMs));

/** Returns the identity of the data, and gives one to files that are new or restored. */
export async function identifyFiles(paths: RedisPaths, layout: ServerLayout): Promise<string | null> {
  if (!(await fileStatus(paths.manifest))) return (await birthOf(paths.singleAppendFile)) ?? birthOf(paths.snapshot);
  const mark = join(paths.appendDirectory, DATA_MARK);
  const known = await birthOf(mark);
  if (known !== null && ((await findServer(layout)) !== null || !(await isRestoredSince(paths, Number(known)))))
    return known;
  const [place, signal] = [{ ...layout, directory: paths.appendDirectory }, AbortSignal.timeout(MARK_MS)];
  // Data that cannot be marked, as on a full disk, has no identity, and is not promoted.
  return removeMark(place, DATA_MARK, signal)
    .then(() => writeMark(place, DATA_MARK, '', signal))
    .then(
      () => birthOf(mark),
      () => null,
    );
}

/** Runs before a start. Without append-only files, Redis would start empty, and later overwrite its snapshot. */
export async function prepareFiles(paths: RedisPaths, layout: ServerLayout, signal: AbortSignal): Promise<void> {
  if (await fileStatus(paths.manifest)) {
    await identifyFiles(paths, layout);
    return;
  }
  // The marks belong to data that is gone.
  await removeMark({ ...layout, directory: paths.appendDirectory }, DATA_MARK, signal);
  await removeMark(layout, PROMOTED_MARK, signal);
  if ((await fileStatus(paths.singleAppendFile)) || !(await fileStatus(paths.snapshot))) return;
  // Redis never writes into either file, so the two names can share one.
  const script = 'ln "$0" "$1" || { cp "$0" "$1.part" && sync "$1.part" && mv "$1.part" "$1"; }';
  await runClient({ user: layout.user, words: ['sh', '-c', script, paths.snapshot, paths.singleAppendFile] }, signal);
}
