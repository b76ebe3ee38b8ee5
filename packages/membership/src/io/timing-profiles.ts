/**
 * Timing profiles, and the limits for individual timing settings.
 *
 * `default` detects a dead peer in about 300 ms and tolerates a 200 ms stall. `fast` detects it in about 100 ms and
 * needs spare CPU capacity. `wide-area` tolerates round-trip times of half a second. `vm` tolerates a host that is
 * paused for 30 s.
 */
import { NyxError, t } from '@nyx/foundation';
import type { TimingView } from '../contract.ts';
import { shortestRingWatchdogMs } from '../core/guard/guard-terms.ts';
import type { RingTiming } from '../core/ring/options.ts';

export type TimingProfile = 'fast' | 'default' | 'wide-area' | 'vm';

const profile = (name: TimingProfile, values: Omit<TimingView, 'profile'>): TimingView => ({
  profile: name,
  ...values,
});

/** The timing settings of each timing profile. */
export const TIMING_PROFILES: Readonly<Record<TimingProfile, TimingView>> = {
  fast: profile('fast', {
    heartbeatIntervalMs: 12,
    suspicionTimeoutMs: 96,
    tokenTimeoutMs: 400,
    tokenRetransmitMs: 60,
    joinTimeoutMs: 20,
    consensusTimeoutMs: 480,
    mergeIntervalMs: 100,
  }),
  default: profile('default', {
    heartbeatIntervalMs: 100,
    suspicionTimeoutMs: 350,
    tokenTimeoutMs: 1000,
    tokenRetransmitMs: 240,
    joinTimeoutMs: 50,
    consensusTimeoutMs: 1200,
    mergeIntervalMs: 200,
  }),
  'wide-area': profile('wide-area', {
    heartbeatIntervalMs: 300,
    suspicionTimeoutMs: 3000,
    tokenTimeoutMs: 8000,
    tokenRetransmitMs: 1200,
    joinTimeoutMs: 500,
    consensusTimeoutMs: 9600,
    mergeIntervalMs: 1500,
  }),
  vm: profile('vm', {
    heartbeatIntervalMs: 300,
    suspicionTimeoutMs: 35_000,
    tokenTimeoutMs: 38_000,
    tokenRetransmitMs: 240,
    joinTimeoutMs: 200,
    consensusTimeoutMs: 40_000,
    mergeIntervalMs: 500,
  }),
};

const SMALLEST_MS = 5;
const LARGEST_MS = 600_000;
const BEATS_IN_SUSPICION = 3;

/**
 * The idle token is held for this fraction of the token timeout, which leaves time for two consecutive token losses.
 */
const HOLD_SHARE = 0.33;
/** A pause of the holder adds to the hold, so a long hold would use up a token timeout that was chosen for pauses. */
const HOLD_MAX_MS = 3000;
/**
 * How long a two-node ring holds the token for a client's reply. A member that needs the token meanwhile requests it.
 */
const LINGER_MS = 2;
const COEFFICIENT_SHARE = 0.2;

/** Derives the ring's internal timing values from the configured ones. */
export function ringTimingOf(timing: TimingView): RingTiming {
  return {
    tokenTimeoutMs: timing.tokenTimeoutMs,
    tokenRetransmitMs: timing.tokenRetransmitMs,
    joinTimeoutMs: timing.joinTimeoutMs,
    consensusTimeoutMs: timing.consensusTimeoutMs,
    mergeIntervalMs: timing.mergeIntervalMs,
    tokenCoefficientMs: Math.round(timing.tokenTimeoutMs * COEFFICIENT_SHARE),
    tokenHoldMs: Math.max(SMALLEST_MS, Math.min(HOLD_MAX_MS, Math.round(timing.tokenTimeoutMs * HOLD_SHARE))),
    tokenLingerMs: LINGER_MS,
  };
}

/**
 * Throws `NYX_RING_TIMING_INVALID`, naming the setting, if the timing is invalid or too slow for a watchdog timeout of
 * `watchdogTimeoutMs`.
 */
export function checkTiming(timing: TimingView, watchdogTimeoutMs: number | null = null): void {
  const refuse = (words: string): never => {
    throw new NyxError('NYX_RING_TIMING_INVALID', `Invalid timing: ${words}.`, {
      data: { profile: timing.profile, reason: words },
    });
  };
  const { profile: _, ...values } = timing;
  for (const [name, value] of Object.entries(values)) {
    if (!Number.isFinite(value) || value < SMALLEST_MS || value > LARGEST_MS) {
      refuse(t`${name} is ${value}; it must be from ${SMALLEST_MS} to ${LARGEST_MS}`);
    }
  }
  // The names are values, because the configuration check replaces them with its keys.
  if (timing.suspicionTimeoutMs < timing.heartbeatIntervalMs * BEATS_IN_SUSPICION) {
    refuse(
      t`${'suspicionTimeoutMs'} is ${timing.suspicionTimeoutMs}, but must be at least ${BEATS_IN_SUSPICION} heartbeat intervals of ${timing.heartbeatIntervalMs}`,
    );
  }
  if (timing.tokenRetransmitMs * 3 > timing.tokenTimeoutMs) {
    refuse(
      t`${'tokenRetransmitMs'} is ${timing.tokenRetransmitMs}, but must be at most a third of ${'tokenTimeoutMs'}, ${timing.tokenTimeoutMs}`,
    );
  }
  if (timing.joinTimeoutMs >= timing.consensusTimeoutMs) {
    refuse(
      t`${'joinTimeoutMs'} is ${timing.joinTimeoutMs}, but must be below ${'consensusTimeoutMs'}, ${timing.consensusTimeoutMs}`,
    );
  }
  const watchdogMsMin = shortestRingWatchdogMs(timing);
  if (watchdogTimeoutMs !== null && watchdogTimeoutMs < watchdogMsMin) {
    refuse(
      t`the watchdog timeout of ${watchdogTimeoutMs} ms could expire while a new ring is forming; with these timings it must be at least ${watchdogMsMin} ms`,
    );
  }
}
