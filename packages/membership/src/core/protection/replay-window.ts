/**
 * Anti-replay window for the datagram counters of one session.
 *
 * Counters may be reordered by less than {@link REPLAY_WINDOW}. Any older counter is treated as a replay. This is the
 * algorithm of RFC 6479 without its wider blocks.
 */

/**
 * Size of the replay window. It is large because one counter serves all peers and links, so each peer sees wide gaps.
 */
export const REPLAY_WINDOW = 4096;

export class ReplayWindow {
  readonly #seen = new Uint32Array(REPLAY_WINDOW / 32);
  #highest: number;

  /** All counters up to `seenUpTo` are treated as already seen. */
  constructor(seenUpTo = 0) {
    this.#highest = seenUpTo;
    if (seenUpTo > 0) this.#seen.fill(0xffff_ffff);
  }

  /** The highest counter that was marked. */
  get highest(): number {
    return this.#highest;
  }

  /** True if `counter` has not been seen and is not older than the window. */
  isFresh(counter: number): boolean {
    if (counter < 1 || counter <= this.#highest - REPLAY_WINDOW) return false;
    if (counter > this.#highest) return true;
    const place = counter % REPLAY_WINDOW;
    return ((this.#seen[place >>> 5] ?? 0) & (1 << (place & 31))) === 0;
  }

  /**
   * Marks a fresh counter as seen. Call this only after authentication, or an attacker could advance the window and
   * block valid datagrams.
   */
  mark(counter: number): void {
    if (counter > this.#highest) this.#advance(counter);
    const place = counter % REPLAY_WINDOW;
    this.#seen[place >>> 5] = (this.#seen[place >>> 5] ?? 0) | (1 << (place & 31));
  }

  #advance(counter: number): void {
    if (counter - this.#highest >= REPLAY_WINDOW) {
      this.#seen.fill(0);
    } else {
      for (let passed = this.#highest + 1; passed <= counter; passed += 1) {
        const place = passed % REPLAY_WINDOW;
        this.#seen[place >>> 5] = (this.#seen[place >>> 5] ?? 0) & ~(1 << (place & 31));
      }
    }
    this.#highest = counter;
  }
}
