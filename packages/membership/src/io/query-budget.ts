/**
 * Limits the time that the ring process spends on registry and status requests, for all clients together.
 *
 * The token waits while a request is served, and the kernel kills a real-time process that never sleeps. So requests
 * fill a leaky bucket with the time that they take, and wait in order while the bucket is full.
 */
import type { MonotonicClock } from '@nyx/foundation';

/** The share of elapsed time that queries may use. */
const SHARE = 0.2;
/** No query starts while the bucket holds this much. */
const BURST_MS = 2;
/** Charged for reading, decoding and answering a request, which happen outside the measured work. */
const OVERHEAD_MS = 0.05;
/** A query that seems to take longer was interrupted, for example by a pause of the virtual machine. */
const CHARGE_MS_MAX = 100;

export class QueryBudget {
  readonly #clock: MonotonicClock;
  readonly #waiting = new Map<() => void, (() => void) | undefined>();
  /** The time at which the bucket will be empty. */
  #emptyAtMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | null = null;

  constructor(clock: MonotonicClock) {
    this.#clock = clock;
  }

  /** Runs `work` now and returns true, unless the budget is used up or other work is waiting. */
  tryRun(work: () => void): boolean {
    if (this.#waiting.size > 0 || this.#isUsedUp()) return false;
    this.#run(work);
    return true;
  }

  /** Runs `work` later, in its turn, and then `onDone` free of charge. Work that is already waiting runs only once. */
  enqueue(work: () => void, onDone?: () => void): void {
    this.#waiting.set(work, onDone);
    this.#schedule();
  }

  /** Discards the waiting work. */
  close(): void {
    this.#waiting.clear();
  }

  #isUsedUp(): boolean {
    return (this.#emptyAtMs - this.#clock.nowMs()) * SHARE >= BURST_MS;
  }

  #run(work: () => void): void {
    const startMs = this.#clock.nowMs();
    work();
    const chargeMs = Math.min(CHARGE_MS_MAX, this.#clock.nowMs() - startMs + OVERHEAD_MS);
    this.#emptyAtMs = Math.max(this.#emptyAtMs, startMs) + chargeMs / SHARE;
  }

  #schedule(): void {
    if (this.#timer !== null || this.#waiting.size === 0) return;
    this.#timer = setTimeout(() => this.#drain(), Math.max(1, Math.ceil(this.#emptyAtMs - this.#clock.nowMs())));
  }

  #drain(): void {
    // The bucket leaks during `onDone`, so only a deadline guarantees that this loop ends.
    const deadlineMs = this.#clock.nowMs() + BURST_MS;
    for (const [work, onDone] of this.#waiting) {
      if (this.#isUsedUp() || this.#clock.nowMs() > deadlineMs) break;
      this.#waiting.delete(work);
      this.#run(work);
      onDone?.();
    }
    this.#timer = null;
    this.#schedule();
  }
}
