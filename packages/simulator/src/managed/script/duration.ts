const DURATION = /^(\d+)(ms|s)$/;

/** Parses a duration such as `250ms` or `10s` into milliseconds. Returns `null` if the word is not a duration. */
export function durationOf(word: string | undefined): number | null {
  const [, count, unit] = DURATION.exec(word ?? '') ?? [];
  return count === undefined ? null : Number(count) * (unit === 's' ? 1000 : 1);
}
