/** What a watchdog promises of the node that it guards, and what the others may conclude from that. */
import type { GuardTerms } from '../../contract.ts';

/** Timers of watchdogs are inexact: so much longer than promised they may take, in parts of their timeout. */
const TIMER_INEXACTNESS = 0.1;
const MARGIN_MS_MIN = 1000;

/** Added to what a guarded node promises before it counts as reset. */
export const marginMs = (terms: GuardTerms): number =>
  Math.max(MARGIN_MS_MIN, Math.ceil(terms.watchdogTimeoutMs * TIMER_INEXACTNESS));

/** Some devices count their timeout down twice before they reset the host, and report the single timeout (Intel's `iTCO_wdt`). */
const TIMEOUTS_PER_COUNTDOWN = 2;

/**
 * The feeds that can follow a node's last permission to feed: the permitted one, which a stall can delay, and the one that Linux
 * performs when the process dies and the device is closed. `WatchdogCore` allows no third one.
 */
const LATE_FEEDS_MAX = 2;

/**
 * Milliseconds from the last heartbeat heard of a partitioned node until its watchdog has certainly reset it.
 *
 * The node's last permission to feed is at most `detectionMs` after that heartbeat. No check of the clock can keep a stalled process from
 * feeding later, but the device can: a feed takes effect only before the running countdown ends. Each late feed therefore adds one
 * countdown at most, however long the stall is. The proof and its assumptions are in `docs/internals/membership/watchdog.md`.
 */
export function resetWithinMs(terms: GuardTerms): number {
  const countdownMs = TIMEOUTS_PER_COUNTDOWN * terms.watchdogTimeoutMs;
  const latenessMs = LATE_FEEDS_MAX * countdownMs;
  return terms.detectionMs + latenessMs + countdownMs + marginMs(terms);
}

/** Why self-fencing cannot be relied upon in a cluster with two nodes. */
export const TWO_NODE_REFUSAL =
  'with two-node each of the two is quorate by itself, so neither is reset by its watchdog when they lose each other';
