/** Reads the paths of `files` on this host, without following a link that another user has planted. */
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import type { Stats } from 'node:fs';
import { lstat, readdir, readFile, readlink } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ancestorsOf } from '@nyx/config';
import type { FileVersion } from '@nyx/contract';
import { t } from '@nyx/foundation';
import { PLACEHOLDER_NAME, trustedRealPath, withPlainFile, withTrustedPath } from '@nyx/foundation/files';
import type { FileTree } from '../core/file-differences.ts';

/** The files travel in one message, on the ring that also carries the cluster's decisions. */
const MEBIBYTES_MAX = 4;
const ENTRIES_MAX = 2000;
const LOOKUP_MS = 10_000;

/** Returns the names and IDs that the host knows for these keys, which are names or IDs. Asks NSS, so it includes LDAP. */
export async function accountsOf(database: 'passwd' | 'group', keys: readonly string[]) {
  const others = [...new Set(keys)].filter((key) => key !== '0' && key !== 'root');
  const output = await new Promise<string>((resolve, reject) => {
    if (others.length === 0) return resolve('');
    // The status 2 only says that a key is unknown.
    execFile('getent', [database, '--', ...others], { timeout: LOOKUP_MS }, (error, stdout) =>
      error && error.code !== 2 ? reject(new Error(t`the names of the owners cannot be looked up`)) : resolve(stdout),
    );
  });
  const found = [...output.matchAll(/^([^:\n]+):[^:\n]*:(\d+)/gm)].map(([, name = '', id]) => ({
    name,
    id: Number(id),
  }));
  return [{ name: 'root', id: 0 }, ...found];
}

interface Found extends Pick<FileVersion, 'kind' | 'content'> {
  readonly status: Stats;
  readonly bytes?: Buffer;
  readonly isPrivate?: boolean;
}

const ifMissing = (error: NodeJS.ErrnoException): null => {
  if (error.code !== 'ENOENT') throw error;
  return null;
};

/** Node.js decodes each other byte as U+FFFD, and the result names no file. */
function requireText(name: string, path: string): string {
  if (name.includes('\uFFFD')) throw new Error(t`${path} has a name or a link target that is not UTF-8`);
  return name;
}

const isClosed = ({ mode }: Stats): boolean => (mode & 0o001) === 0;

class Walk {
  readonly found = new Map<string, Found>();
  #bytes = 0;

  /** `real` has no links. Sockets, pipes and devices are left out. `isHidden` says that a directory above it is closed to others. */
  async add(path: string, real: string, isHidden: boolean): Promise<void> {
    const status = await lstat(requireText(real, path));
    if (this.found.size >= ENTRIES_MAX) throw new Error(t`with ${path}, there are more than ${ENTRIES_MAX} files`);
    if (status.isSymbolicLink())
      this.found.set(path, { kind: 'link', status, content: requireText(await readlink(real), path) });
    else if (status.isFile()) await withPlainFile(real, (file, opened) => this.#addFile(path, file, opened, isHidden));
    else if (status.isDirectory()) {
      this.found.set(path, { kind: 'directory', status, content: '' });
      for (const name of await withTrustedPath(real, (directory) => readdir(directory)))
        if (name !== PLACEHOLDER_NAME)
          await this.add(join(path, name), join(real, name), isHidden || isClosed(status)).catch(ifMissing);
    }
  }

  async #addFile(path: string, file: string, status: Stats, isHidden: boolean): Promise<void> {
    this.#bytes += status.size;
    if (this.#bytes > MEBIBYTES_MAX << 20)
      throw new Error(t`with ${path}, the files have more than ${MEBIBYTES_MAX} MiB`);
    const bytes = await readFile(file);
    const isPrivate = isHidden || (status.mode & 0o004) === 0;
    this.found.set(path, { kind: 'file', status, content: hash('sha256', bytes), bytes, isPrivate });
  }
}

/** Returns all entries with their data. `refusalOf` judges each listed path, after the links in its directory are resolved. */
export async function readTree(
  paths: readonly string[],
  refusalOf: (path: string) => string | null,
): Promise<FileTree> {
  const walk = new Walk();
  for (const path of paths) {
    const parent = await trustedRealPath(dirname(path)).catch(ifMissing);
    const real = join(parent ?? dirname(path), basename(path));
    const refusal = refusalOf(path) ?? refusalOf(real);
    if (refusal !== null) throw new Error(refusal);
    if (parent === null) continue;
    const above = await Promise.all(ancestorsOf(parent).map((each) => lstat(each)));
    await walk.add(path, real, above.some(isClosed)).catch(ifMissing);
  }
  const all = [...walk.found.values()];
  const users = await accountsOf(
    'passwd',
    all.map(({ status }) => String(status.uid)),
  );
  const groups = await accountsOf(
    'group',
    all.map(({ status }) => String(status.gid)),
  );
  const nameOf = (accounts: typeof users, id: number): string =>
    accounts.find((each) => each.id === id)?.name ?? `#${id}`;
  return Object.fromEntries(
    [...walk.found].map(([path, { kind, content, status, bytes, isPrivate }]) => {
      const owner = `${nameOf(users, status.uid)}:${nameOf(groups, status.gid)}`;
      const version = { kind, content, owner, mode: status.mode & 0o7777, modifiedAt: status.mtime.toISOString() };
      return [path, { ...version, ...(bytes && { data: bytes.toString('base64'), isPrivate: isPrivate === true }) }];
    }),
  );
}
