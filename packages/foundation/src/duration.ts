/**
 * Parses and formats durations, written as a number and a unit: `250ms`, `10s`, `5min`, `2h`, `1d`.
 *
 * A number without a unit is rejected, because different cluster tools read `timeout: 20` as seconds, milliseconds or
 * minutes.
 */
import { t } from './language/message.ts';

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };
const DURATION = /^(\d+(?:\.\d+)?)(ms|s|min|h|d)$/;

/** The units that {@link parseDurationMs} accepts, in the order in which error messages list them. */
export const DURATION_UNITS: readonly string[] = Object.keys(UNIT_MS);

/** Returns the duration in milliseconds as a safe integer, or `null` if `text` is not a valid duration. */
export function parseDurationMs(text: string): number | null {
  const match = DURATION.exec(text);
  if (!match) return null;
  const milliseconds = Math.round(Number(match[1]) * (UNIT_MS[match[2] as string] as number));
  return Number.isSafeInteger(milliseconds) ? milliseconds : null;
}

/** Formats a duration in the largest unit that represents it exactly: 90000 is `90s`, and 60000 is `1min`. */
export function formatDuration(milliseconds: number): string {
  for (const unit of ['d', 'h', 'min', 's'] as const) {
    const size = UNIT_MS[unit] as number;
    if (milliseconds >= size && milliseconds % size === 0) return `${milliseconds / size}${unit}`;
  }
  return `${milliseconds}ms`;
}

/** Like {@link formatDuration}, but in the selected language. Not for a value that an operator is to type. */
export function durationInWords(milliseconds: number): string {
  const [, count = '', unit = ''] = DURATION.exec(formatDuration(milliseconds)) ?? [];
  return { d: t`${count}d`, h: t`${count}h`, min: t`${count}min`, s: t`${count}s` }[unit] ?? t`${milliseconds}ms`;
}
