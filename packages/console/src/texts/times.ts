/** Moments and durations as people read them. */
import { language, texts } from './index.ts';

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
  return `${Math.floor(tenths / 600)}:${String(Math.floor((tenths % 600) / 10)).padStart(2, '0')}.${tenths % 10}`;
}

/** The time of day, with the date where that is not today. */
export function moment(at: string | number, nowMs: number): string {
  const date = new Date(at);
  const time = date.toLocaleTimeString(language.value, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
  if (date.toDateString() === new Date(nowMs).toDateString()) return time;
  const isThisYear = date.getFullYear() === new Date(nowMs).getFullYear();
  const year = isThisYear ? {} : ({ year: 'numeric' } as const);
  return `${date.toLocaleDateString(language.value, { day: 'numeric', month: 'short', ...year })}, ${time}`;
}

export const secondsOf = (at: string): string => new Date(at).toLocaleTimeString(language.value, { hourCycle: 'h23' });

/** `0.4 ms`; nothing where there is none. */
export const roundTripWords = (us: number | null): string => (us === null ? '' : `${(us / 1000).toFixed(1)} ms`);
