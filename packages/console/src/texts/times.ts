/**
 * Formats times and durations, in the browser's time zone.
 *
 * `Intl` is avoided: its first use loads tables, which takes 100 ms on a phone and would delay the first screen.
 */

import { describeRoundTrip, roundDuration } from '@nyx/foundation/duration';
import { texts } from './index.ts';

/** Formats a rounded duration in the console's language: `235 ms`, `1.8 s`, `4 min`. */
export function duration(ms: number): string {
  const { count, unit } = roundDuration(ms);
  return `${count} ${texts().units[unit]}`;
}

/** Formats an elapsed time like a stopwatch: `0:03.4`. */
export function stopwatch(ms: number): string {
  const tenths = Math.max(0, Math.floor(ms / 100));
  return `${Math.floor(tenths / 600)}:${twoDigits(Math.floor((tenths % 600) / 10))}.${tenths % 10}`;
}

const twoDigits = (value: number): string => String(value).padStart(2, '0');

const minutesOf = (date: Date): string => `${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`;

/** Formats the time of day, with the date unless it is today. */
export function moment(at: string | number, nowMs: number): string {
  const date = new Date(at);
  const time = minutesOf(date);
  const now = new Date(nowMs);
  const [year, month, day] = [date.getFullYear(), date.getMonth() + 1, date.getDate()];
  const isThisYear = year === now.getFullYear();
  if (isThisYear && month === now.getMonth() + 1 && day === now.getDate()) return time;
  return `${texts().date(isThisYear ? null : year, month, day)}, ${time}`;
}

/** Formats a moment that stands next to the cluster's messages, whose times are in UTC. */
export function zonedMoment(at: string, nowMs: number): string {
  const offset = -new Date(at).getTimezoneOffset();
  const [hours, minutes] = [Math.floor(Math.abs(offset) / 60), Math.abs(offset) % 60];
  const zone = offset === 0 ? '' : `${offset > 0 ? '+' : '-'}${hours}${minutes === 0 ? '' : `:${twoDigits(minutes)}`}`;
  return `${moment(at, nowMs)} UTC${zone}`;
}

/** Formats the time of day with seconds: `03:07:09`. */
export function secondsOf(at: string | number): string {
  const date = new Date(at);
  return `${minutesOf(date)}:${twoDigits(date.getSeconds())}`;
}

/** Formats a round-trip time. Returns an empty string for null. */
export const roundTripWords = (us: number | null): string => (us === null ? '' : describeRoundTrip(us));
