/**
 * The registry's keys, limits and watches. `Registry` in `registry-contract.ts` documents the operations and errors.
 *
 * Read-only keys are computed when they are read. A copy is kept only while a watch needs their old values.
 */
import { NyxError } from '@nyx/foundation';
import type { RegistryEntry, RegistryValue } from '../../registry-contract.ts';
import { ChangeBacklog, describeChange } from './change-backlog.ts';
import { flattenTree, prefixesOverlap, READ_ONLY_ROOTS, type ReadOnlyRoot } from './read-only-keys.ts';
import { checkRegistryKey, checkRegistryPrefix, incremented, valueLength } from './values.ts';

const KEYS_MAX = 4096;
/** The limit for all written keys and values together. */
const CHARACTERS_MAX = 1024 * 1024;
const WATCHES_MAX = 128;
/** All API users share one client, and must leave watches for local programs. */
const CLIENT_WATCHES_MAX = WATCHES_MAX / 2;
const PAGE_CHARACTERS = 32 * 1024;

/** Returns the current tree of each read-only root. */
export type ReadOnlySources = Readonly<Record<ReadOnlyRoot, () => object>>;

const rootsUnder = (prefix: string) => READ_ONLY_ROOTS.filter((root) => prefixesOverlap(`${root}.`, prefix));
const rootOf = (key: string) => READ_ONLY_ROOTS.find((root) => key.startsWith(`${root}.`));
const sizeOf = (key: string, value: RegistryValue | null): number => (value ? key.length + valueLength(value) : 0);
const full = (message: string): NyxError => new NyxError('NYX_RING_REGISTRY_FULL', message);

function checkWritable(key: string): void {
  if (rootOf(checkRegistryKey(key)) === undefined) return;
  throw new NyxError('NYX_RING_REGISTRY_READ_ONLY', `The registry key ${key} is read-only.`);
}

export class RegistryCore {
  readonly #sources: ReadOnlySources;
  readonly #written = new Map<string, RegistryValue>();
  #characters = 0;
  /** The backlog of each watch, with the number of its client. */
  readonly #watches = new Map<ChangeBacklog, number>();
  /** The values that watchers last saw, for each root that is being watched. */
  readonly #published = new Map<ReadOnlyRoot, ReadonlyMap<string, RegistryValue>>();

  constructor(sources: ReadOnlySources) {
    this.#sources = sources;
  }

  get(key: string): RegistryEntry {
    const root = rootOf(checkRegistryKey(key));
    const value = (root ? this.#read(root, key) : this.#written).get(key);
    if (!value) throw new NyxError('NYX_RING_REGISTRY_UNKNOWN_KEY', `The registry has no key ${key}.`);
    return { key, ...value };
  }

  /** Whether a written key has this type and value. */
  hasValue(key: string, { type, value }: RegistryValue): boolean {
    const old = this.#written.get(key);
    return old?.type === type && old.value === value;
  }

  set(key: string, value: RegistryValue): RegistryEntry {
    checkWritable(key);
    this.#write(key, value);
    return { key, ...value };
  }

  increment(key: string, by: number): RegistryEntry {
    checkWritable(key);
    return this.set(key, incremented(key, this.get(key), by));
  }

  /** Returns the entry that was deleted. */
  delete(key: string): RegistryEntry {
    checkWritable(key);
    const entry = this.get(key);
    this.#write(key, null);
    return entry;
  }

  /** Returns one page of the keys that start with `prefix` and sort after `after`. */
  list(prefix: string, after: string): { readonly entries: readonly RegistryEntry[]; readonly hasMore: boolean } {
    const sorted = [this.#written, ...rootsUnder(checkRegistryPrefix(prefix)).map((root) => this.#read(root, prefix))]
      .flatMap((values) => [...values].filter(([key]) => key > after && key.startsWith(prefix)))
      .sort((one, other) => (one[0] < other[0] ? -1 : 1));
    const entries: RegistryEntry[] = [];
    let characters = 0;
    for (const [key, value] of sorted) {
      if (characters >= PAGE_CHARACTERS) break;
      entries.push({ key, ...value });
      characters += sizeOf(key, value);
    }
    return { entries, hasMore: entries.length < sorted.length };
  }

  /** Starts collecting changes. `onFilled` is called in the middle of a change, so it must not use the registry. */
  watch(client: number, prefix: string, onFilled: () => void): ChangeBacklog {
    checkRegistryPrefix(prefix);
    const own = [...this.#watches.values()].filter((owner) => owner === client).length;
    if (own >= CLIENT_WATCHES_MAX || this.#watches.size >= WATCHES_MAX) {
      throw full(`The registry allows ${CLIENT_WATCHES_MAX} watches per connection and ${WATCHES_MAX} in total.`);
    }
    for (const root of rootsUnder(prefix)) {
      if (!this.isWatched(root)) this.#published.set(root, this.#read(root, ''));
    }
    const backlog = new ChangeBacklog(prefix, onFilled);
    this.#watches.set(backlog, client);
    return backlog;
  }

  unwatch(backlog: ChangeBacklog): void {
    this.#watches.delete(backlog);
    for (const root of this.#published.keys()) {
      if (![...this.#watches.keys()].some(({ prefix }) => prefixesOverlap(`${root}.`, prefix)))
        this.#published.delete(root);
    }
  }

  isWatched(root: ReadOnlyRoot): boolean {
    return this.#published.has(root);
  }

  /** Notifies watchers of the changes under `root` since the previous call. Calls `source` only if there are any watchers. */
  publish(root: ReadOnlyRoot, source = this.#sources[root]): void {
    const before = this.#published.get(root);
    if (!before) return;
    const after = flattenTree(root, source());
    this.#published.set(root, after);
    for (const [key, value] of before) if (!after.has(key)) this.#notify(key, value, null);
    for (const [key, value] of after) this.#notify(key, before.get(key) ?? null, value);
  }

  #read(root: ReadOnlyRoot, prefix: string): ReadonlyMap<string, RegistryValue> {
    return flattenTree(root, this.#sources[root](), prefix);
  }

  #write(key: string, value: RegistryValue | null): void {
    const old = this.#written.get(key) ?? null;
    const characters = this.#characters - sizeOf(key, old) + sizeOf(key, value);
    if (characters > CHARACTERS_MAX || (old === null && this.#written.size >= KEYS_MAX)) {
      throw full(`The registry has no room for ${key}. It holds ${KEYS_MAX} keys or ${CHARACTERS_MAX} characters.`);
    }
    this.#characters = characters;
    if (value === null) this.#written.delete(key);
    else this.#written.set(key, value);
    this.#notify(key, old, value);
  }

  #notify(key: string, old: RegistryValue | null, value: RegistryValue | null): void {
    if (old?.type === value?.type && old?.value === value?.value) return;
    const change = describeChange(key, old, value);
    const characters = key.length + valueLength(old) + valueLength(value);
    for (const backlog of this.#watches.keys()) if (key.startsWith(backlog.prefix)) backlog.push(change, characters);
  }
}
