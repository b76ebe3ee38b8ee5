/** A measure over time as a line above a wash, with gaps where there was none. */

interface CurveProperties {
  readonly label: string;
  /** The oldest first. They fill the width. */
  readonly values: readonly (number | null)[];
  readonly top: number;
}

const HEIGHT = 48;

export function Curve({ label, values, top }: CurveProperties) {
  const heightOf = (value: number): string => (HEIGHT - (value / Math.max(top, 1)) * (HEIGHT - 4)).toFixed(1);
  // Each value has a stretch of its own, so that one between two gaps is seen too.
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
