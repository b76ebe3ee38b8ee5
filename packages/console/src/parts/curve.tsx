/** A small area chart of a time series, with axes, gaps for missing values, and the value under the pointer. */
import { useState } from 'preact/hooks';
import { nodeMs } from '../live.ts';
import { texts } from '../texts/index.ts';
import { duration, secondsOf } from '../texts/times.ts';

interface CurveProperties {
  readonly label: string;
  /** The samples, oldest first, ending now. They are stretched to fill the width. */
  readonly values: readonly (number | null)[];
  /** The upper end of the value axis, above 0. */
  readonly top: number;
  readonly format?: (value: number) => string;
}

/** The interval between the samples that the API returns. */
export const TREND_STEP_MS = 10_000;
const HEIGHT = 48;

export function Curve({ label, values, top, format = String }: CurveProperties) {
  const t = texts().health;
  const [pointed, setPointed] = useState<number | null>(null);
  const last = values.length - 1;
  const heightOf = (value: number): string => (HEIGHT * (1 - value / top)).toFixed(1);
  // Each sample is a step of its own, so that a single sample between two gaps is visible.
  const stretches = values.flatMap((value, index) =>
    value === null ? [] : [{ index, path: `M${index} ${heightOf(values[index - 1] ?? value)}V${heightOf(value)}h1` }],
  );
  const index = Math.min(last, Math.max(0, pointed ?? last));
  const value = values[index] ?? null;
  const reading = `${secondsOf(nodeMs.peek() - (last - index) * TREND_STEP_MS)} · ${value === null ? t.down : format(value)}`;
  const point = ({ currentTarget, clientX }: { currentTarget: Element; clientX: number }): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    setPointed(Math.floor(((clientX - left) / width) * values.length));
  };
  return (
    <div class="chart">
      <p class="scale">
        <span>{format(top)}</span>
        <span>0</span>
      </p>
      <div
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-valuemin={0}
        aria-valuemax={last}
        aria-valuenow={index}
        aria-valuetext={reading}
        onPointerDown={point}
        onPointerMove={point}
        onPointerLeave={({ pointerType }) => pointerType === 'mouse' && setPointed(null)}
        onBlur={() => setPointed(null)}
        onKeyDown={({ key }) => setPointed(index + Number(key === 'ArrowRight') - Number(key === 'ArrowLeft'))}
      >
        <svg class="curve" viewBox={`0 0 ${values.length} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
          <path class="wash" d={stretches.map((each) => `${each.path}V${HEIGHT}H${each.index}Z`).join('')} />
          <path d={stretches.map(({ path }) => path).join('')} />
          {pointed === null ? null : <path class="cursor" d={`M${index + 0.5} 0V${HEIGHT}`} />}
        </svg>
      </div>
      <p class="times">
        {pointed === null ? (
          <>
            <span>{t.ago(duration(values.length * TREND_STEP_MS))}</span>
            <span>{t.now}</span>
          </>
        ) : (
          <b>{reading}</b>
        )}
      </p>
    </div>
  );
}
