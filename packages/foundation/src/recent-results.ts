/** Remembers the results for the texts that a process is working on, such as the old and the new configuration. */

/** A cache that drops the least recently used result when it has more than `capacity`. */
export class RecentResults<Result extends object | string> {
  readonly #capacity: number;
  readonly #results = new Map<string, Result>();
  #newest = '';

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get(key: string): Result | undefined {
    const result = this.#results.get(key);
    return result && key !== this.#newest ? this.keep(key, result) : result;
  }

  /** Stores `result` and returns it. */
  keep(key: string, result: Result): Result {
    this.#results.delete(key);
    this.#results.set(key, result);
    this.#newest = key;
    if (this.#results.size > this.#capacity) this.#results.delete(this.#results.keys().next().value ?? key);
    return result;
  }
}
