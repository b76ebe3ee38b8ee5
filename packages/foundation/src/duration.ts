/**
 * Parses and formats durations, written as a number and a unit: `250ms`, `10s`, `5min`, `2h`, `1d`.
 *
 * A number without a unit is rejected, because different cluster tools read `timeout: 20` as seconds, milliseconds or
 * minutes.
 *
 * A setting is shown exactly. A measured or computed time is rounded, here only, so that it reads the same in an alert,
 * in `nyxctl` and in the console. The console bundles this module, so it must stay small and free of side effects.
 */
import { t } from './language/message.ts';

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };
const DURATION = /^(\d+(?:\.\d+)?)(ms|s|min|h|d)$/;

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

interface RoundedDuration {
  readonly count: number;
  readonly unit: 'ms' | 's' | 'min' | 'h' | 'd';
}

/** Rounds a duration to one unit. Minutes, hours and days start at two, because `1 min` would hide too much. */
export function roundDuration(milliseconds: number): RoundedDuration {
  const countOf = (unit: RoundedDuration['unit']): number => milliseconds / (UNIT_MS[unit] as number);
  if (Math.round(milliseconds) < 1000) return { count: Math.round(milliseconds), unit: 'ms' };
  const unit = (['d', 'h', 'min'] as const).find((each) => countOf(each) >= 2) ?? 's';
  const hasTenths = unit !== 'min' && countOf(unit) < 10;
  return { count: Number(countOf(unit).toFixed(hasTenths ? 1 : 0)), unit };
}

/** Formats a rounded duration in the selected language: `235 ms`, `1.8 s`, `90 s`, `4 min`, `2.5 h`, `12 d`. */
export function describeDuration(milliseconds: number): string {
  const { count, unit } = roundDuration(milliseconds);
  return { ms: t`${count} ms`, s: t`${count} s`, min: t`${count} min`, h: t`${count} h`, d: t`${count} d` }[unit];
}

/** Formats the round-trip time of a link: `182 µs`, `1.24 ms`. */
export const describeRoundTrip = (microseconds: number): string =>
  microseconds < 1000 ? `${Math.round(microseconds)} µs` : `${(microseconds / 1000).toFixed(2)} ms`;
