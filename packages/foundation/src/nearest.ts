/** "Did you mean" suggestions: finds the known word closest to an unknown one. */

/** The largest edit distance that still counts as a typo. The limit also bounds the cost of a comparison. */
const EDIT_DISTANCE_MAX = 5;

/**
 * Returns the number of insertions, deletions, substitutions and adjacent transpositions that turn one word into the
 * other, or `Infinity` if that exceeds `max`. Only cells within `max` of the matrix diagonal are computed, so the cost
 * is linear in the word length.
 */
const editDistance = (left: string, right: string, max: number): number => {
  const far = Number.POSITIVE_INFINITY;
  let beforePrevious: readonly number[] = [];
  let previous: readonly number[] = Array.from({ length: Math.min(right.length, max) + 1 }, (_, index) => index);
  for (let row = 1; row <= left.length; row++) {
    const current: number[] = [];
    current[0] = row;
    let nearest = row;
    for (let column = Math.max(1, row - max); column <= Math.min(right.length, row + max); column++) {
      const substitution = (previous[column - 1] ?? far) + (left[row - 1] === right[column - 1] ? 0 : 1);
      const exchanged = left[row - 1] === right[column - 2] && left[row - 2] === right[column - 1];
      const exchange = exchanged ? (beforePrevious[column - 2] ?? far) + 1 : far;
      const insertion = Math.min(previous[column] ?? far, current[column - 1] ?? far) + 1;
      const distance = Math.min(substitution, exchange, insertion);
      current[column] = distance;
      nearest = Math.min(nearest, distance);
    }
    if (nearest > max + 1) return far;
    beforePrevious = previous;
    previous = current;
  }
  const distance = previous[right.length] ?? far;
  return distance > max ? far : distance;
};

/**
 * Returns the word in `known` that `word` is most likely a typo of, ignoring case. At most a third of the letters may
 * differ, no more than five, and never all of them. On a tie the first word wins. If no word is that close, returns the
 * only known word that contains `word`, or else `null`.
 */
export function nearestWord(word: string, known: Iterable<string>): string | null {
  const words = [...known];
  return misspelledWord(word, words, EDIT_DISTANCE_MAX) ?? abbreviated(word, words);
}

/** The minimum length of an abbreviation. Shorter strings match too many words. */
const PART_MIN = 3;

function abbreviated(word: string, known: readonly string[]): string | null {
  const [only, ...others] = new Set(known.filter((each) => each.toLowerCase().includes(word.toLowerCase())));
  return word.length < PART_MIN || others.length > 0 ? null : (only ?? null);
}

/** Like {@link nearestWord}, but allows at most `editsMax` edits, and no abbreviation. */
export function misspelledWord(word: string, known: readonly string[], editsMax: number): string | null {
  const distanceMax = Math.min(editsMax, Math.max(1, Math.floor(word.length / 3)));
  const lowered = word.toLowerCase();
  let best: string | null = null;
  let bestDistance = distanceMax + 1;
  for (const candidate of known) {
    if (Math.abs(candidate.length - word.length) > distanceMax) continue;
    const distance = editDistance(lowered, candidate.toLowerCase(), bestDistance - 1);
    if (distance < bestDistance && distance < Math.max(word.length, candidate.length)) {
      best = candidate;
      bestDistance = distance;
    }
    if (bestDistance === 0) break;
  }
  return best;
}
