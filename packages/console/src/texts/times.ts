/**
 * Moments and durations as people read them, in the browser's time zone.
 *
 * Not by `Intl`: its first use loads tables for which a phone needs a tenth of a second, and the first screen would wait for that.
 */
import { texts } from './index.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** `235 ms`, `1.8 s`, `4 min`, `3 h`, `12 d`. Minutes and hours are rounded as in the journal, whose sentences stand beside it. */
export function duration(ms: number): string {
  const { second, minute, hour, day } = texts().units;
  if (ms < SECOND) return `${Math.round(ms)} ms`;
  if (ms < 2 * MINUTE) return `${(ms / SECOND).toFixed(ms < 10 * SECOND ? 1 : 0)} ${second}`;
  if (ms < 2 * HOUR) return `${Math.round(ms / MINUTE)} ${minute}`;
  return ms < 2 * DAY ? `${Math.round(ms / HOUR)} ${hour}` : `${Math.floor(ms / DAY)} ${day}`;
}

/** A stopwatch: `0:03.4`. */
export function stopwatch(ms: number): string {
  const tenths = Math.max(0, Math.floor(ms / 100));
  return `${Math.floor(tenths / 600)}:${twoDigits(Math.floor((tenths % 600) / 10))}.${tenths % 10}`;
}

const twoDigits = (value: number): string => String(value).padStart(2, '0');

const minutesOf = (date: Date): string => `${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`;

/** The time of day, with the date where that is not today. */
export function moment(at: string | number, nowMs: number): string {
  const date = new Date(at);
  const time = minutesOf(date);
  const now = new Date(nowMs);
  const [year, month, day] = [date.getFullYear(), date.getMonth() + 1, date.getDate()];
  const isThisYear = year === now.getFullYear();
  if (isThisYear && month === now.getMonth() + 1 && day === now.getDate()) return time;
  return `${texts().date(isThisYear ? null : year, month, day)}, ${time}`;
}

/** The time of day to the second: `03:07:09`. */
export function secondsOf(at: string | number): string {
  const date = new Date(at);
  return `${minutesOf(date)}:${twoDigits(date.getSeconds())}`;
}

/** `0.4 ms`; nothing where there is none. */
export const roundTripWords = (us: number | null): string => (us === null ? '' : `${(us / 1000).toFixed(1)} ms`);
