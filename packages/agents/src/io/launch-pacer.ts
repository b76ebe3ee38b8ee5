/**
 * Spreads out a burst of operations, such as the probes or stops of hundreds of resources. Launched together, they would
 * share the processor, and all of them could time out.
 *
 * An agent that has run for a second is waiting for something rather than computing, and no longer holds others back. So
 * the queue advances by at least 16 operations a second, whatever the agents do.
 */

const PLACES = 16;
const PLACE_HELD_MS = 1000;

/** Launches an operation, and returns a promise that resolves when it has ended. */
type Launch = () => Promise<unknown>;

export class LaunchPacer {
  readonly #waiting = new Set<Launch>();
  #freePlaces = PLACES;

  /** Calls `launch` at once if a place is free, and otherwise after those that were added before it. */
  add(launch: Launch): void {
    this.#waiting.add(launch);
    this.#advance();
  }

  /** Has no effect if `launch` has already been called. */
  remove(launch: Launch): void {
    this.#waiting.delete(launch);
  }

  #advance(): void {
    const [launch] = this.#waiting;
    if (launch === undefined || this.#freePlaces === 0) return;
    this.#waiting.delete(launch);
    this.#freePlaces -= 1;
    const { promise: isSlow, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, PLACE_HELD_MS);
    void Promise.race([launch(), isSlow]).finally(() => {
      clearTimeout(timer);
      this.#freePlaces += 1;
      this.#advance();
    });
  }
}
