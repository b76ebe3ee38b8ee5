/**
 * Formats times and durations, in the browser's time zone.
 *
 * `Intl` is avoided: its first use loads tables, which takes 100 ms on a phone and would delay the first screen.
 */
import { texts } from './index.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * Formats a duration: `235 ms`, `1.8 s`, `4 min`, `3 h`, `12 d`. Minutes and hours are rounded as in event messages,
 * which appear alongside.
 */
export function duration(ms: number): string {
  const { second, minute, hour, day } = texts().units;
  if (ms < SECOND) return `${Math.round(ms)} ms`;
  if (ms < 2 * MINUTE) return `${(ms / SECOND).toFixed(ms < 10 * SECOND ? 1 : 0)} ${second}`;
  if (ms < 2 * HOUR) return `${Math.round(ms / MINUTE)} ${minute}`;
  return ms < 2 * DAY ? `${Math.round(ms / HOUR)} ${hour}` : `${Math.floor(ms / DAY)} ${day}`;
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

/** Formats the time of day with seconds: `03:07:09`. */
export function secondsOf(at: string | number): string {
  const date = new Date(at);
  return `${minutesOf(date)}:${twoDigits(date.getSeconds())}`;
}

/** Formats a round-trip time as `0.4 ms`. Returns an empty string for null. */
export const roundTripWords = (us: number | null): string => (us === null ? '' : `${(us / 1000).toFixed(1)} ms`);
