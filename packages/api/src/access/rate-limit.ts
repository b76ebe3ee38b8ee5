/** Limits how often something may happen in a sliding window. */
import type { MonotonicClock } from '@nyx/foundation';

/**
 * Returns a function that counts an occurrence for a key and returns 0. After `max` occurrences in `windowMs`, it returns the
 * milliseconds to wait instead. Keys are never forgotten, so a client must not be able to choose them.
 */
export function rateLimit(clock: MonotonicClock, max: number, windowMs: number): (key: string) => number {
  const occurrences = new Map<string, readonly number[]>();
  return (key) => {
    const nowMs = clock.nowMs();
    const recent = (occurrences.get(key) ?? []).filter((atMs) => atMs > nowMs - windowMs);
    if (recent.length >= max) return Math.min(...recent) + windowMs - nowMs;
    occurrences.set(key, [...recent, nowMs]);
    return 0;
  };
}
