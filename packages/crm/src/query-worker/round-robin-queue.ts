/** A round-robin queue: a caller with many queries delays each other caller by at most one query. */

/** The maximum number of queued queries per caller. */
const WAITING_MAX = 4;

export class RoundRobinQueue<Item> {
  /** The queue of each caller, in the order in which the callers are served. */
  readonly #waiting = new Map<string, readonly Item[]>();

  /** Queues an item. Returns false if the caller's queue is full. */
  add(caller: string, item: Item): boolean {
    const own = this.#waiting.get(caller) ?? [];
    if (own.length === WAITING_MAX) return false;
    this.#waiting.set(caller, [...own, item]);
    return true;
  }

  /** Removes the next item and moves its caller to the back of the queue. */
  take(): Item | null {
    for (const [caller, [first, ...rest]] of this.#waiting) {
      this.#waiting.delete(caller);
      if (rest.length > 0) this.#waiting.set(caller, rest);
      if (first !== undefined) return first;
    }
    return null;
  }
}
