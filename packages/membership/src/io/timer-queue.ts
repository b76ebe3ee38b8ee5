/**
 * Runs the state machines' timers on one Node.js timer, and processes queued datagrams before late timers.
 *
 * A very late timer means that the process stalled, and the peers' replies may be waiting in the sockets. The queue
 * therefore polls until the sockets have been drained once. It does not wait for a completely empty poll, which never
 * happens on a busy ring and would delay this node's heartbeats.
 */
import type { MonotonicClock } from '@nyx/foundation';

/** If a timer is later than this, queued datagrams are processed first. */
const LATE_MS = 4;
export const POLLS_MAX = 64;
/** Node.js reads up to 32 datagrams per socket and poll. If a poll yields fewer in total, all sockets are drained. */
export const POLL_FULL = 32;
/**
 * When the earliest deadline moves later, the Node.js timer is reset only if it would otherwise fire at least this much
 * too early. For smaller differences it fires, finds nothing due and is set again.
 */
const WORTH_PUTTING_OFF_MS = 5;

export interface TimerQueueOptions<Name> {
  readonly clock: MonotonicClock;
  readonly onFired: (timer: Name) => void;
  /** Returns the total number of datagrams received. */
  readonly datagramsTaken: () => number;
}

export class TimerQueue<Name extends string> {
  readonly #options: TimerQueueOptions<Name>;
  readonly #dueMs = new Map<Name, number>();
  #wake: NodeJS.Timeout | null = null;
  #wakeAtMs = Number.POSITIVE_INFINITY;
  #isDraining = false;
  #isClosed = false;

  constructor(options: TimerQueueOptions<Name>) {
    this.#options = options;
  }

  /** Sets the named timer, or cancels it if `atMs` is `null`. */
  set(timer: Name, atMs: number | null): void {
    const isWaker = this.#wake !== null && this.#dueMs.get(timer) === this.#wakeAtMs;
    if (atMs === null) this.#dueMs.delete(timer);
    else this.#dueMs.set(timer, atMs);
    if (atMs !== null && atMs < this.#wakeAtMs) this.#schedule(atMs);
    else if (isWaker) this.#putOff();
  }

  /** Postpones the wake-up after the earliest timer has moved, so that an idle process does not wake needlessly. */
  #putOff(): void {
    const atMs = this.#earliest()?.atMs ?? Number.POSITIVE_INFINITY;
    if (atMs - this.#wakeAtMs >= WORTH_PUTTING_OFF_MS && atMs !== Number.POSITIVE_INFINITY) this.#schedule(atMs);
  }

  close(): void {
    this.#isClosed = true;
    if (this.#wake) clearTimeout(this.#wake);
    this.#dueMs.clear();
  }

  #schedule(atMs: number): void {
    if (this.#isClosed || this.#isDraining) return;
    if (this.#wake) clearTimeout(this.#wake);
    this.#wakeAtMs = atMs;
    const delayMs = Math.max(1, Math.ceil(atMs - this.#options.clock.nowMs()));
    this.#wake = setTimeout(() => this.#onWake(), delayMs);
  }

  #onWake(): void {
    this.#wake = null;
    this.#wakeAtMs = Number.POSITIVE_INFINITY;
    const due = this.#earliest();
    if (due && this.#options.clock.nowMs() - due.atMs > LATE_MS) {
      this.#isDraining = true;
      this.#drain(this.#options.datagramsTaken(), POLLS_MAX);
    } else {
      this.#fireDue();
    }
  }

  #drain(takenBefore: number, pollsLeft: number): void {
    setImmediate(() => {
      if (this.#isClosed) return;
      const taken = this.#options.datagramsTaken();
      if (taken - takenBefore >= POLL_FULL && pollsLeft > 0) {
        this.#drain(taken, pollsLeft - 1);
      } else {
        this.#isDraining = false;
        this.#fireDue();
      }
    });
  }

  #fireDue(): void {
    for (let fired = this.#earliest(); fired && fired.atMs <= this.#options.clock.nowMs(); fired = this.#earliest()) {
      this.#dueMs.delete(fired.timer);
      this.#options.onFired(fired.timer);
      if (this.#isClosed) return;
    }
    const next = this.#earliest();
    if (next) this.#schedule(next.atMs);
  }

  #earliest(): { readonly timer: Name; readonly atMs: number } | null {
    let earliest: { timer: Name; atMs: number } | null = null;
    for (const [timer, atMs] of this.#dueMs) {
      if (earliest === null || atMs < earliest.atMs) earliest = { timer, atMs };
    }
    return earliest;
  }
}
