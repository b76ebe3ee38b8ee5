/**
 * Measures stalls of the local event loop and extends the suspicion timeout accordingly.
 *
 * A late timer means that this process did not run, for example because of CPU starvation, garbage collection or
 * SIGSTOP. Such a node cannot judge its peers reliably, so it extends the timeout in proportion to its worst recent
 * delay, up to a published cap. Lost heartbeats extend it too, because they can use up much of the timeout just before
 * a peer stalls briefly.
 */
import type { StallView } from '../../contract.ts';

/** Maximum suspicion timeout, as a multiple of the configured value. */
export const SUSPICION_CAP_FACTOR = 2;
/** Timer lateness up to this value is normal jitter. */
export const ORDINARY_LATENESS_MS = 3;
/** How long a measured stall or heartbeat gap keeps the suspicion timeout extended. */
const MEMORY_MS = 10_000;
const WIDENING_PER_LATENESS = 1.5;
const STALLS_KEPT = 32;
/**
 * Maximum length of the list of recent event loop delays. Without a limit, the list would keep growing if each delay
 * were slightly smaller than the last.
 */
const WORST_KEPT = 16;

export class StallMeter {
  readonly #baseTimeoutMs: number;
  readonly #stallMs: number;
  readonly #stalls: { readonly atMs: number; readonly stallMs: number }[] = [];
  /** Sliding-window maximum of recent delays: each entry is newer and smaller than the one before. */
  #worst: readonly { readonly atMs: number; readonly latenessMs: number }[] = [];

  /** A delay of `stallMs` or more counts as a stall, which restarts the suspicion timers of all peers. */
  constructor(baseTimeoutMs: number, stallMs: number) {
    this.#baseTimeoutMs = baseTimeoutMs;
    this.#stallMs = stallMs;
  }

  get capMs(): number {
    return this.#baseTimeoutMs * SUSPICION_CAP_FACTOR;
  }

  /**
   * True if the timeout outlasts the memory of a delay, as with the profile `vm`. Such a timeout already allows for long
   * pauses, and each extension would make this node late for its fencing turn.
   */
  get isTimeoutLong(): boolean {
    return this.#baseTimeoutMs > MEMORY_MS;
  }

  /** Records and classifies the lateness of a timer that has just fired. */
  observe(latenessMs: number, nowMs: number): 'punctual' | 'late' | 'stalled' {
    if (latenessMs <= ORDINARY_LATENESS_MS) return 'punctual';
    this.widen(latenessMs, nowMs);
    if (latenessMs < this.#stallMs) return 'late';
    this.#stalls.unshift({ atMs: nowMs, stallMs: latenessMs });
    if (this.#stalls.length > STALLS_KEPT) this.#stalls.pop();
    return 'stalled';
  }

  /**
   * Extends the suspicion timeout to allow for a period of `latenessMs` in which this node received nothing from a peer
   * that was alive.
   */
  widen(latenessMs: number, nowMs: number): void {
    const worse = this.#worst.filter((each) => each.latenessMs > latenessMs && nowMs - each.atMs <= MEMORY_MS);
    this.#worst = [...worse.slice(0, WORST_KEPT - 1), { atMs: nowMs, latenessMs }];
  }

  /** Returns the effective suspicion timeout. */
  timeoutMs(nowMs: number): number {
    if (this.isTimeoutLong) return this.#baseTimeoutMs;
    const worst = this.#worst.find(({ atMs }) => nowMs - atMs <= MEMORY_MS);
    return Math.min(this.capMs, this.#baseTimeoutMs + (worst?.latenessMs ?? 0) * WIDENING_PER_LATENESS);
  }

  /** Returns recent stalls, newest first. */
  view(nowMs: number): readonly StallView[] {
    return this.#stalls.map(({ atMs, stallMs }) => ({ agoMs: Math.round(nowMs - atMs), stallMs: Math.round(stallMs) }));
  }
}
