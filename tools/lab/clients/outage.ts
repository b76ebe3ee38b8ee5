/** Computes outages from the times at which a client received responses. Times are milliseconds since the epoch. */

/** A valid HTTP response: when it was received in full, and which node sent it. */
export interface PageAnswer {
  readonly atMs: number;
  readonly node: string;
}

/**
 * Returns the longest gap between consecutive responses that overlaps the window from `fromMs` to `toMs`. `times` must
 * be sorted. The time from the last response to `toMs` also counts as a gap, so an ongoing outage is included.
 */
export function longestGapMs(times: readonly number[], fromMs: number, toMs: number): number {
  let longest = 0;
  let previous: number | null = null;
  for (const time of times) {
    if (previous !== null && time > fromMs && previous < toMs) longest = Math.max(longest, time - previous);
    previous = time;
  }
  const last = previous ?? fromMs;
  return last < toMs ? Math.max(longest, toMs - last) : longest;
}

/** Returns the times in ascending order, as {@link longestGapMs} requires. */
export const inOrder = (times: readonly number[]): readonly number[] => times.toSorted((one, other) => one - other);
