/** Makes some paths on this host equal to those of another node, and keeps what they were. */
import { dirname, join } from 'node:path';
import { isWithin } from '@nyx/config';
import type { FileDifference, FileVersion } from '@nyx/contract';
import { t } from '@nyx/foundation';
import {
  createDirectories,
  type Entry,
  ensureOwnDirectory,
  placeEntry,
  removeEntry,
  syncDirectory,
  trustedRealPath,
} from '@nyx/foundation/files';
import { accountsOf } from './file-tree.ts';

/** Returns the function that gives a version this host's IDs. It throws for an owner that this host does not know. */
async function entryMaker(versions: readonly FileVersion[]) {
  const namesAt = (index: number) => versions.flatMap(({ owner }) => owner.split(':')[index]?.match(/^[^#].*/) ?? []);
  const [users, groups] = [await accountsOf('passwd', namesAt(0)), await accountsOf('group', namesAt(1))];
  return (path: string, { kind, owner, mode, content, data = '', modifiedAt }: FileVersion, isOwn: boolean): Entry => {
    const [uid, gid] = [users, groups].map((accounts, index) => {
      const name = owner.split(':')[index] ?? '';
      // A number means something only on its own host.
      return isOwn && name.startsWith('#') ? Number(name.slice(1)) : accounts.find((each) => each.name === name)?.id;
    });
    if (uid === undefined || gid === undefined) throw new Error(t`the owner ${owner} of ${path} is unknown there`);
    const common = { uid, gid, mode, modifiedAt: new Date(modifiedAt) };
    if (kind === 'file') return { ...common, kind, content: Buffer.from(data, 'base64') };
    return kind === 'link' ? { ...common, kind, target: content } : { ...common, kind };
  };
}

/** A directory that Nyx made up could show a key to users from whom the original hides it. */
async function requireParents(changes: readonly FileDifference[]): Promise<void> {
  const created = new Set(changes.flatMap(({ path, there }) => (there?.kind === 'directory' ? path : [])));
  for (const directory of new Set(changes.flatMap(({ path, there }) => (there ? dirname(path) : [])))) {
    if (created.has(directory)) continue;
    await trustedRealPath(directory).catch((error: NodeJS.ErrnoException) => {
      throw error.code === 'ENOENT' ? new Error(t`the directory ${directory} does not exist there`) : error;
    });
  }
}

/** A link comes after the files, so that it never leads to one that is yet to be written. */
const RANKS = { directory: 0, file: 1, link: 2 };

/**
 * Checks that `here` can be replaced with `there` in all `changes`, and returns the function that does so. That function
 * first copies the present versions below the directory `keptIn`, which it creates for root alone.
 */
export async function prepareChanges(changes: readonly FileDifference[]): Promise<(keptIn: string) => Promise<void>> {
  const entryOf = await entryMaker(changes.flatMap(({ here, there }) => [here ?? [], there ?? []].flat()));
  const kept = changes.flatMap(({ path, here }) => (here ? { path, entry: entryOf(path, here, true) } : []));
  const placed = changes.flatMap(({ path, there }) => (there ? { path, entry: entryOf(path, there, false) } : []));
  await requireParents(changes);
  const removed = changes.flatMap(({ path, there }) => (there ? [] : path)).reverse();
  const isInTheWay = (path: string) =>
    placed.some((each) => each.entry.kind !== 'directory' && isWithin(path, each.path));
  return async (keptIn) => {
    if (kept.length > 0) await ensureOwnDirectory(keptIn);
    for (const { path, entry } of kept) {
      await createDirectories(dirname(join(keptIn, path)), 0o700);
      await placeEntry(join(keptIn, path), entry);
    }
    if (kept.length > 0) await syncDirectory(dirname(keptIn));
    for (const path of removed.filter(isInTheWay)) await removeEntry(path);
    for (const { path, entry } of placed.toSorted((one, other) => RANKS[one.entry.kind] - RANKS[other.entry.kind]))
      await placeEntry(path, entry);
    for (const path of removed.filter((each) => !isInTheWay(each))) await removeEntry(path);
  };
}
