/** The bounded queue of registry changes that one watcher has not fetched yet. */
import type { RegistryChange, RegistryUpdate, RegistryValue } from '../../registry-contract.ts';

const CHANGES_MAX = 4096;
const CHARACTERS_MAX = 256 * 1024;

export function describeChange(key: string, old: RegistryValue | null, next: RegistryValue | null): RegistryChange {
  return { kind: old === null ? 'added' : next === null ? 'deleted' : 'changed', key, old, new: next };
}

export class ChangeBacklog {
  readonly prefix: string;
  readonly #onFilled: () => void;
  #changes: RegistryChange[] = [];
  #characters = 0;
  #missed = 0;

  /** `onFilled` is called when the backlog stops being empty. */
  constructor(prefix: string, onFilled: () => void) {
    this.prefix = prefix;
    this.#onFilled = onFilled;
  }

  get isEmpty(): boolean {
    return this.#changes.length === 0;
  }

  /** Appends a change. A full backlog is discarded as a whole, because its watcher must list the keys again anyway. */
  push(change: RegistryChange, characters: number): void {
    const wasEmpty = this.isEmpty;
    if (this.#changes.length === CHANGES_MAX || this.#characters + characters > CHARACTERS_MAX) {
      const { missed, changes } = this.take();
      this.#missed = missed + changes.length;
    }
    this.#changes.push(change);
    this.#characters += characters;
    if (wasEmpty) this.#onFilled();
  }

  take(): RegistryUpdate {
    const update = { missed: this.#missed, changes: this.#changes };
    this.#changes = [];
    this.#characters = 0;
    this.#missed = 0;
    return update;
  }
}
