/** A measure over time as a line, with gaps where there was none. */

interface CurveProperties {
  readonly label: string;
  /** The oldest first. */
  readonly values: readonly (number | null)[];
  /** As many as fit in the width; fewer begin at the right. */
  readonly count: number;
  readonly top: number;
}

const HEIGHT = 32;

export function Curve({ label, values, count, top }: CurveProperties) {
  const place = (value: number, index: number): string =>
    `${count - values.length + index} ${(HEIGHT - 1 - (value / Math.max(top, 1)) * (HEIGHT - 2)).toFixed(1)}`;
  const path = values
    .map((value, index) => {
      if (value === null) return '';
      const isBegun = index > 0 && values[index - 1] !== null;
      return `${isBegun ? 'L' : 'M'}${place(value, index)}`;
    })
    .join('');
  return (
    <svg class="curve" viewBox={`0 0 ${count} ${HEIGHT}`} preserveAspectRatio="none" role="img" aria-label={label}>
      <path d={path} />
    </svg>
  );
}
