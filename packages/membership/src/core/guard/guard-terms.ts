/** Computes the shortest timeout of a node's watchdog, and how long its peers must wait before treating it as reset. */
import type { GuardTerms, TimingView } from '../../contract.ts';

/** The watchdog must outlast the time without quorum even if a third of its timeout has already elapsed. */
const TIMEOUT_PER_QUORUM_LOSS = 1.5;

/**
 * Returns the shortest permitted watchdog timeout in milliseconds. It outlasts the detection of a failure and the
 * forming of a new ring, even if one consensus round times out.
 */
export function shortestRingWatchdogMs(timing: Pick<TimingView, 'suspicionTimeoutMs' | 'consensusTimeoutMs'>): number {
  return TIMEOUT_PER_QUORUM_LOSS * (timing.suspicionTimeoutMs + timing.consensusTimeoutMs);
}

/** Allowance for inaccurate watchdog timers, as a fraction of the timeout. */
const TIMER_INEXACTNESS = 0.1;
const MARGIN_MS_MIN = 1000;

/** Returns the safety margin that is added before a node counts as reset by its watchdog. */
export const marginMs = (terms: GuardTerms): number =>
  Math.max(MARGIN_MS_MIN, Math.ceil(terms.watchdogTimeoutMs * TIMER_INEXACTNESS));

/**
 * Some devices, such as Intel's `iTCO_wdt`, count down twice before they reset the host but report only one timeout.
 */
const TIMEOUTS_PER_COUNTDOWN = 2;

/**
 * How often the watchdog can still be fed after the node's last decision to feed it. There are two such feeds: the one
 * just decided, which a stall can delay, and the one that Linux performs on closing the device when the process dies.
 * `WatchdogCore` prevents a third.
 */
const LATE_FEEDS_MAX = 2;

/** How long after the last decision to feed the device can still be fed, if only its own countdown limits that. */
export const lateFeedsMs = (timeoutMs: number): number => LATE_FEEDS_MAX * TIMEOUTS_PER_COUNTDOWN * timeoutMs;

/**
 * Returns the time in milliseconds from the last heartbeat received from a partitioned node until its watchdog has
 * certainly reset it.
 *
 * The node last decides to feed at most `detectionMs` after that heartbeat. A stalled process can still feed later, and
 * no clock check prevents that. However, a feed only takes effect before the current countdown ends, so each late feed
 * adds at most one countdown, however long the stall is. See `docs/internals/membership/watchdog.md` for the proof and
 * its assumptions.
 */
export function resetWithinMs(terms: GuardTerms): number {
  const countdownMs = TIMEOUTS_PER_COUNTDOWN * terms.watchdogTimeoutMs;
  return terms.detectionMs + lateFeedsMs(terms.watchdogTimeoutMs) + countdownMs + marginMs(terms);
}

/** Explains why self-fencing is unsafe in a two-node cluster. */
export const TWO_NODE_SELF_FENCING_PROBLEM =
  'with the two-node option, each node stays quorate on its own, so neither watchdog resets its node when the nodes lose contact';
