/** Minimum, median and maximum of a series of measurements. */
export interface Spread {
  readonly min: number;
  readonly median: number;
  readonly max: number;
}

/**
 * Returns the spread of `values`, which must not be empty. For an even count, the median is the rounded mean of the two
 * middle values.
 */
export function spreadOf(values: readonly number[]): Spread {
  const ordered = values.toSorted((one, other) => one - other);
  const at = (index: number): number => ordered[index] ?? Number.NaN;
  const middle = (ordered.length - 1) / 2;
  return {
    min: at(0),
    median: Math.round((at(Math.floor(middle)) + at(Math.ceil(middle))) / 2),
    max: at(ordered.length - 1),
  };
}
