/** A small area chart of a time series, with gaps for missing values. */

interface CurveProperties {
  readonly label: string;
  /** The samples, oldest first. They are stretched to fill the width. */
  readonly values: readonly (number | null)[];
  readonly top: number;
}

const HEIGHT = 48;

export function Curve({ label, values, top }: CurveProperties) {
  const heightOf = (value: number): string => (HEIGHT - (value / Math.max(top, 1)) * (HEIGHT - 4)).toFixed(1);
  // Draw a separate segment for each sample, so that a single sample between two gaps is visible.
  const stretches = values.flatMap((value, index) =>
    value === null
      ? []
      : [{ index, path: `M${index} ${heightOf(values[index - 1] ?? value)}L${index + 1} ${heightOf(value)}` }],
  );
  return (
    <svg
      class="curve"
      viewBox={`0 0 ${values.length} ${HEIGHT}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
    >
      <path class="wash" d={stretches.map(({ index, path }) => `${path}V${HEIGHT}H${index}Z`).join('')} />
      <path d={stretches.map(({ path }) => path).join('')} />
    </svg>
  );
}
