/**
 * This node's secrets on disk: a file for each value, and the newest version of each secret that the node has heard of.
 *
 * The versions are in the state directory, so a host that is reset claims none. They contain nothing that is
 * derived from a value. A file that was changed by hand is recognized by its modification time.
 *
 * The values are also kept in memory, because fencing and the witness need them when the disk has failed.
 */
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { hasNewerFormat, isIdentifier } from '@nyx/foundation';
import {
  createDirectories,
  exposureOf,
  isPlanted,
  isReadFault,
  isRedirected,
  LastGood,
  readSecretFile,
  replaceFile,
  syncDirectory,
} from '@nyx/foundation/files';
import { type Static, Type } from 'typebox';
import { Check } from 'typebox/value';
import type { FileAccess } from '../core/secret-problems.ts';
import {
  type Author,
  mergeVersions,
  nextVersion,
  noVersion,
  type SecretEntry,
  SecretVersion,
} from '../core/secret-versions.ts';
import { secretsIn, secretValue } from './secret-files.ts';

/** `modifiedMs` is that of the file which Nyx wrote for this version, and null if it wrote none. */
const Known = Type.Object({
  ...SecretVersion.properties,
  isApplied: Type.Boolean(),
  modifiedMs: Type.Union([Type.Number(), Type.Null()]),
});
type Known = Static<typeof Known>;
const FORMAT = 1;
const VersionsFile = Type.Object({ format: Type.Literal(FORMAT), secrets: Type.Array(Known) });

/** `replaceFile` uses the suffix for its temporary file. */
export const isStorableName = (name: string): boolean => isIdentifier(name) && !name.endsWith('.new');

const serialized = (known: ReadonlyMap<string, Known>): string =>
  JSON.stringify({ format: FORMAT, secrets: [...known.values()] });

/** The methods that use the disk run one after another, and reject with the file system's error. */
export class SecretStore {
  readonly #directory: string;
  readonly #versionsFile: string;
  readonly #known = new Map<string, Known>();
  /** The modification time of each file, at the last look. */
  #modified = new Map<string, number>();
  /** Who else could use each file, at the last look. */
  #exposures = new Map<string, FileAccess>();
  #saved = serialized(this.#known);
  /** The file is from a later release, so the versions are kept only in memory. */
  #isFileNewer = false;
  #queue: Promise<unknown> = Promise.resolve();
  readonly #values = new Map<string, LastGood<string>>();
  #lastRead: Promise<unknown> = Promise.resolve();

  constructor(directory: string, versionsFile: string) {
    this.#directory = directory;
    this.#versionsFile = versionsFile;
  }

  /** Reads the versions. If this rejects, the node knows none, and gets them again from its peers. */
  async load(): Promise<void> {
    const text = await readFile(this.#versionsFile, 'utf8').catch((error: NodeJS.ErrnoException) =>
      error.code === 'ENOENT' ? this.#saved : Promise.reject(error),
    );
    this.#isFileNewer = hasNewerFormat(text, FORMAT);
    if (this.#isFileNewer) throw new Error(`${this.#versionsFile} has the format of a later release`);
    const stored: unknown = JSON.parse(text);
    if (!Check(VersionsFile, stored)) throw new Error(`${this.#versionsFile} has an unknown format`);
    for (const known of stored.secrets) this.#known.set(known.name, known);
    this.#saved = text;
    await this.refresh();
  }

  /** Returns a value like `secretsIn`, or the last good one while the disk fails or hangs. Does not wait for writes. */
  read(name: string): Promise<string> {
    return (this.#values.get(name) ?? this.#keep(name)).get();
  }

  #keep(name: string, known?: string): LastGood<string> {
    const value = new LastGood(() => {
      // The reads take turns, so that a hung disk occupies one thread of the pool, however many secrets there are.
      const read = this.#lastRead.then(() => secretsIn(this.#directory)(name));
      this.#lastRead = read.catch(() => {});
      return read;
    }, known);
    this.#values.set(name, value);
    return value;
  }

  entry(name: string): SecretEntry {
    const { isApplied, modifiedMs, ...version } = this.#known.get(name) ?? {
      ...noVersion(name),
      isApplied: true,
      modifiedMs: null,
    };
    const isIntact = version.version !== '' && modifiedMs === (this.#modified.get(name) ?? null);
    return { ...version, state: !isApplied ? 'outdated' : isIntact ? 'current' : 'manual' };
  }

  entries(): SecretEntry[] {
    return [...new Set([...this.#known.keys(), ...this.#modified.keys()])].sort().map((name) => this.entry(name));
  }

  /** Whether the secret had a file at the last look. */
  hasFile(name: string): boolean {
    return this.#modified.has(name);
  }

  /** Returns the names of the files that had this exposure at the last look. */
  namesWith(exposure: FileAccess): string[] {
    return [...this.#exposures.keys()].filter((name) => this.#exposures.get(name) === exposure).sort();
  }

  /** Takes note of the versions that are newer than the known ones. The next `refresh` saves them. */
  learn(entries: readonly SecretEntry[]): void {
    for (const entry of entries) if (entry.version !== '') this.#known.set(entry.name, this.#merged(entry));
  }

  /** Looks for files that were changed by hand, and saves the versions. */
  refresh(): Promise<void> {
    return this.#enqueue(async () => {
      await this.#scan();
      await this.#save(this.#known);
    });
  }

  /** Durably records that the present files, or their absence, are these versions. */
  adopt(versions: readonly SecretVersion[]): Promise<void> {
    return this.#enqueue(async () => {
      await this.#scan();
      for (const version of versions) {
        const modifiedMs = this.#modified.get(version.name) ?? null;
        this.#known.set(version.name, {
          ...version,
          isApplied: version.isRemoved === (modifiedMs === null),
          modifiedMs,
        });
      }
      await this.#save(this.#known);
    });
  }

  /** Returns the current values of these secrets with their versions. Omits the others, and those that `read` refuses. */
  valuesOf(names: readonly string[]): Promise<{ name: string; version: string; text: string }[]> {
    return this.#enqueue(async () => {
      await this.#scan();
      const trusted = names.filter((name) => !['writable', 'planted'].includes(this.#exposures.get(name) ?? ''));
      const held = trusted
        .map((name) => this.entry(name))
        .filter((each) => each.state === 'current' && !each.isRemoved);
      const read = async (name: string) => (await readSecretFile(join(this.#directory, name))).text;
      return Promise.all(held.map(async ({ name, version }) => ({ name, version, text: await read(name) })));
    });
  }

  /** Durably makes `text` a new version, and returns that version. `null` removes the secret. */
  change(name: string, text: string | null, author: Author): Promise<SecretVersion> {
    return this.#enqueue(async () => {
      const version = nextVersion(this.entry(name), text === null, author);
      await this.#write(version, text);
      return version;
    });
  }

  /** Durably applies another node's change. Returns false unless it is the version that this node is waiting for. */
  apply(name: string, version: string, text: string | null): Promise<boolean> {
    return this.#enqueue(async () => {
      const entry = this.entry(name);
      if (entry.version !== version || entry.state !== 'outdated') return false;
      await this.#write(entry, text);
      return true;
    });
  }

  /** The value is written first, so that a crash cannot leave an older value under the new version. */
  async #write(version: SecretVersion, text: string | null): Promise<void> {
    const { name } = version;
    const path = join(this.#directory, name);
    // Another owner of the directory cannot read the new file, and a file that replaces it is refused.
    await createDirectories(this.#directory, 0o700);
    if (text === null) await rm(path, { force: true }).then(() => syncDirectory(this.#directory));
    else await replaceFile(path, text);
    this.#keep(name, text === null ? undefined : secretValue(text));
    const modifiedMs = text === null ? null : (await stat(path)).mtimeMs;
    // A newer version can become known during each wait.
    const written = (): Known => {
      const known = this.#merged(version);
      return known.version === version.version ? { ...known, isApplied: true, modifiedMs } : known;
    };
    await this.#save(new Map(this.#known).set(name, written()));
    this.#known.set(name, written());
    if (modifiedMs === null) this.#modified.delete(name);
    else this.#modified.set(name, modifiedMs);
  }

  #merged(other: SecretVersion): Known {
    const known = this.#known.get(other.name);
    const merged = mergeVersions(known ?? noVersion(other.name), other);
    return known?.version === merged.version
      ? { ...known, ...merged }
      : { ...merged, isApplied: false, modifiedMs: null };
  }

  /** Loads the files that have changed. A file that cannot be examined counts as unchanged, and not as removed. */
  async #scan(): Promise<void> {
    const modified = new Map<string, number>();
    const exposures = new Map<string, FileAccess>();
    for (const name of await this.#namesToScan()) {
      const beforeMs = this.#modified.get(name);
      const path = join(this.#directory, name);
      const modifiedMs = await stat(path).then(
        async (facts) => {
          // A subdirectory matters only if it has taken the place of a secret.
          if (facts.isFile() || this.#known.has(name))
            exposures.set(name, (await isPlanted(path)) ? 'planted' : exposureOf(facts));
          return facts.isFile() ? facts.mtimeMs : undefined;
        },
        (error: unknown) => {
          if (!isReadFault(error)) return undefined;
          exposures.set(name, this.#exposures.get(name) ?? 'private');
          return beforeMs;
        },
      );
      if (modifiedMs !== undefined) modified.set(name, modifiedMs);
      if (modifiedMs !== beforeMs || (modifiedMs !== undefined && !this.#values.get(name)?.hasValue))
        await this.read(name).catch(() => {});
    }
    this.#modified = modified;
    this.#exposures = exposures;
  }

  /** Behind another user's link, the files can be any. They are no secrets, and no advice may remove or change them. */
  async #namesToScan(): Promise<ReadonlySet<string>> {
    if (await isRedirected(this.#directory)) return new Set();
    const listed = (await readdir(this.#directory).catch(() => [])).filter(isStorableName);
    return new Set([...listed, ...this.#modified.keys()]);
  }

  async #save(known: ReadonlyMap<string, Known>): Promise<void> {
    const text = serialized(known);
    if (text !== this.#saved && !this.#isFileNewer) await replaceFile(this.#versionsFile, text);
    this.#saved = text;
  }

  #enqueue<Result>(run: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(run);
    this.#queue = result.catch(() => {});
    return result;
  }
}
