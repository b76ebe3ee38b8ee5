/** Public types of the registry, a node's in-memory database of typed keys. See docs/reference/registry.md. */

/**
 * A typed value. The type names are those of `corosync-cmapctl`, plus `bool`. Every value survives JSON unchanged, so
 * 64-bit integers are decimal strings and `bin` is base64.
 */
export type RegistryValue =
  | { readonly type: 'i8' | 'u8' | 'i16' | 'u16' | 'i32' | 'u32' | 'flt' | 'dbl'; readonly value: number }
  | { readonly type: 'i64' | 'u64' | 'str' | 'bin'; readonly value: string }
  | { readonly type: 'bool'; readonly value: boolean };

export type RegistryType = RegistryValue['type'];

export type RegistryEntry = { readonly key: string } & RegistryValue;

/** One change of a key. `old` is `null` if the key was added, and `new` is `null` if it was deleted. */
export interface RegistryChange {
  readonly kind: 'added' | 'changed' | 'deleted';
  readonly key: string;
  readonly old: RegistryValue | null;
  readonly new: RegistryValue | null;
}

/** The changes since a watcher's previous update, oldest first. */
export interface RegistryUpdate {
  /** The number of changes before `changes` that were discarded because the watcher was slow. If not 0, list again. */
  readonly missed: number;
  readonly changes: readonly RegistryChange[];
}

/** A watch for one `for await` reader. Leaving the loop closes the watch. The loop throws if the connection is lost. */
export interface RegistryWatch extends AsyncIterable<RegistryUpdate> {
  /** Ends the watch and its reader's loop. */
  close(): void;
}

/**
 * The registry of one node. It is not replicated, and written keys are lost when the ring process exits.
 *
 * Calls reject with `NYX_RING_REGISTRY_INVALID` for an invalid key or value, `NYX_RING_REGISTRY_UNKNOWN_KEY` for a
 * missing key, `NYX_RING_REGISTRY_READ_ONLY` for a write under `config.`, `runtime.` or `stats.`, and
 * `NYX_RING_REGISTRY_FULL` at a limit. A call that is rejected with one of these errors changes nothing.
 */
export interface Registry {
  get(key: string): Promise<RegistryEntry>;
  /** Creates the key, or replaces its type and value. A value of any type may be given as text. */
  set(
    key: string,
    type: RegistryType,
    value: RegistryValue['value'] | bigint,
  ): Promise<RegistryEntry & { readonly changed: boolean }>;
  /** Atomically adds `by` (default 1, may be negative) to an existing integer key. Rejects instead of overflowing. */
  increment(key: string, by?: number): Promise<RegistryEntry>;
  delete(key: string): Promise<void>;
  /**
   * Returns the keys that start with `prefix`, sorted. A long list is read in pages and is not a snapshot, but it
   * contains each key that exists throughout the call exactly once.
   */
  list(prefix?: string): Promise<readonly RegistryEntry[]>;
  /**
   * Watches the keys that start with `prefix`. Every change after this call has resolved is delivered or counted as
   * missed. Keys under `stats.` are sampled once a second.
   */
  watch(prefix?: string): Promise<RegistryWatch>;
}
