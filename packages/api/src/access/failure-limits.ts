/**
 * Limits the rate of wrong tokens and wrong passwords.
 *
 * An address that keeps sending wrong tokens is rate limited, but its valid tokens are still accepted, and requests
 * without a token do not count. Passwords can be guessed, so an address that keeps sending wrong passwords is blocked
 * even for correct ones, and there is also a limit across addresses. Sign-in codes cannot be guessed and are never
 * blocked, so an attacker cannot lock the operator out.
 */
import { type MonotonicClock, NyxError, t } from '@nyx/foundation';
import { clientNetworkOf } from '@nyx/foundation/connections';

const FAILURES_MAX = 10;
/**
 * The limit of wrong passwords per minute across addresses. Addresses with an earlier successful sign-in share one such
 * limit, and all other addresses share another.
 */
const CROWD_FAILURES_MAX = 30;
const HOLD_OFF_MS = 60_000;
/**
 * The maximum number of client addresses that the rate limiter tracks, which bounds its memory. The oldest address is
 * dropped first.
 */
const ADDRESSES_MAX = 1024;

/**
 * Counts wrong tokens or passwords per address. After `failuresMax` failures within a minute, the address is blocked
 * for the rest of that minute.
 */
export class FailureLimit {
  readonly #clock: MonotonicClock;
  readonly #counted: string;
  readonly #failuresMax: number;
  readonly #failures = new Map<string, { count: number; untilMs: number }>();

  constructor(clock: MonotonicClock, counted: 'tokens' | 'passwords', failuresMax = FAILURES_MAX) {
    this.#counted = counted;
    this.#failuresMax = failuresMax;
    this.#clock = clock;
  }

  /** Returns the milliseconds for which `address` is still blocked, or 0. */
  waitMs(address: string): number {
    const entry = this.#failures.get(address);
    if (entry === undefined || entry.count < this.#failuresMax) return 0;
    return Math.max(0, entry.untilMs - this.#clock.nowMs());
  }

  /** Throws `NYX_API_TOO_MANY_FAILURES` while `address` is blocked. */
  throwIfBlocked(address: string): void {
    const retryAfterS = Math.ceil(this.waitMs(address) / 1000);
    if (retryAfterS === 0) return;
    const detail = t`Too many wrong ${this.#counted} from ${address}. Try again in ${retryAfterS} s.`;
    throw new NyxError('NYX_API_TOO_MANY_FAILURES', detail, { data: { retryAfterS } });
  }

  countFailure(address: string): void {
    const nowMs = this.#clock.nowMs();
    const entry = this.#failures.get(address);
    const goesOn = entry !== undefined && entry.untilMs > nowMs;
    this.#failures.delete(address);
    this.#failures.set(
      address,
      goesOn ? { count: entry.count + 1, untilMs: entry.untilMs } : { count: 1, untilMs: nowMs + HOLD_OFF_MS },
    );
    const [oldest] = this.#failures.keys();
    if (this.#failures.size > ADDRESSES_MAX && oldest !== undefined) this.#failures.delete(oldest);
  }

  /** Undoes the last counted failure. If it was the only one, the one-minute window is reset too. */
  takeBack(address: string): void {
    const entry = this.#failures.get(address);
    if (entry !== undefined && entry.count > 1) entry.count -= 1;
    else this.#failures.delete(address);
  }
}

/** Limits password guessing. The limit across addresses holds even if the listener reports false addresses. */
export class PasswordLimit {
  readonly #byNetwork: FailureLimit;
  readonly #byCrowd: FailureLimit;
  /**
   * The client networks from which a user has signed in successfully, most recent last. They share a separate limit on
   * wrong passwords, which attackers at other addresses cannot use up.
   */
  readonly #familiar = new Set<string>();

  constructor(clock: MonotonicClock) {
    this.#byNetwork = new FailureLimit(clock, 'passwords');
    this.#byCrowd = new FailureLimit(clock, 'passwords', CROWD_FAILURES_MAX);
  }

  /**
   * Runs `isCorrect` and returns its result, or rejects with `NYX_API_TOO_MANY_FAILURES`. `address` is `null` for root's
   * socket, which has no limit.
   */
  async check(address: string | null, isCorrect: () => Promise<boolean>): Promise<boolean> {
    if (address === null) return isCorrect();
    const network = clientNetworkOf(address);
    const crowd = this.#familiar.has(network) ? t`addresses where users have signed in` : t`unknown addresses`;
    this.#byNetwork.throwIfBlocked(network);
    this.#byCrowd.throwIfBlocked(crowd);
    // Count the failure in advance, so that parallel requests cannot exceed the limit.
    this.#byNetwork.countFailure(network);
    this.#byCrowd.countFailure(crowd);
    let isWrong = false;
    try {
      isWrong = !(await isCorrect());
      return !isWrong;
    } finally {
      if (!isWrong) {
        this.#byNetwork.takeBack(network);
        this.#byCrowd.takeBack(crowd);
      }
    }
  }

  noteSignIn(address: string | null): void {
    if (address === null) return;
    const network = clientNetworkOf(address);
    this.#familiar.delete(network);
    this.#familiar.add(network);
    const [oldest] = this.#familiar;
    if (this.#familiar.size > ADDRESSES_MAX && oldest !== undefined) this.#familiar.delete(oldest);
  }
}
