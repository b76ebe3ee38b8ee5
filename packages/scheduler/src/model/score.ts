/**
 * Arithmetic, parsing and formatting of scores, which express how strongly a resource prefers or avoids a node.
 *
 * A score is an integer from -{@link INFINITY} to {@link INFINITY}. INFINITY means "must" and -INFINITY means "must
 * not", which takes precedence.
 */

/** The largest score. Sums are clamped to the range from `-INFINITY` to `INFINITY`. */
export const INFINITY = 1_000_000;

/** Adds two scores. The sum saturates at either infinity, and -INFINITY overrides INFINITY. */
export function addScores(left: number, right: number): number {
  if (left <= -INFINITY || right <= -INFINITY) return -INFINITY;
  if (left >= INFINITY || right >= INFINITY) return INFINITY;
  return clampScore(left + right);
}

export const clampScore = (score: number): number => Math.max(-INFINITY, Math.min(INFINITY, score));

const SYMBOLIC = new Map<string, number>(
  Object.entries({
    INFINITY,
    '+INFINITY': INFINITY,
    '-INFINITY': -INFINITY,
    infinity: INFINITY,
    '+infinity': INFINITY,
    '-infinity': -INFINITY,
  }),
);

/** Parses `INFINITY`, `-INFINITY` or an integer as a score. Returns `null` if the text is not a score. */
export function parseScore(text: string): number | null {
  const trimmed = text.trim();
  const symbolic = SYMBOLIC.get(trimmed);
  if (symbolic !== undefined) return symbolic;
  const match = /^[+-]?\d+/.exec(trimmed);
  return match ? clampScore(Number(match[0])) : null;
}

/** Formats a score as an integer, `INFINITY` or `-INFINITY`. */
export function formatScore(score: number): string {
  if (score >= INFINITY) return 'INFINITY';
  if (score <= -INFINITY) return '-INFINITY';
  return String(score);
}
