/** Calendar arithmetic in UTC, and parsing of ISO 8601 timestamps and durations. Does not read the clock. */

const DAY_MS = 86_400_000;

/** With an argument, `Date` does not read the clock. */
const dateAt = (epochMs: number) => new Date(epochMs);

export interface CalendarFields {
  readonly year: number;
  readonly month: number;
  readonly day: number;
  readonly hours: number;
  readonly minutes: number;
  readonly seconds: number;
  readonly yearDay: number;
  /** The day of the week; 1 is Monday. */
  readonly weekday: number;
  readonly week: number;
  readonly weekYear: number;
}

/** Returns the days from 1970-01-01 to a date. A month or day that is out of range carries over. */
function daysUntil(year: number, month: number, day: number): number {
  // Date.UTC would read the years 0 to 99 as 1900 to 1999.
  return dateAt(0).setUTCFullYear(year, month - 1, day) / DAY_MS;
}

const weekdayOf = (days: number): number => dateAt(days * DAY_MS).getUTCDay() || 7;

/** Returns the Monday of the year's first ISO week, in days since 1970-01-01. */
function firstWeekStart(year: number): number {
  const fourth = daysUntil(year, 1, 4);
  return fourth - (weekdayOf(fourth) - 1);
}

export function calendarFields(epochMs: number): CalendarFields {
  const date = dateAt(Math.floor(epochMs));
  const year = date.getUTCFullYear();
  const days = Math.floor(epochMs / DAY_MS);
  const weekday = weekdayOf(days);
  // An ISO week belongs to the year of its Thursday.
  const weekYear = dateAt((days - weekday + 4) * DAY_MS).getUTCFullYear();
  return {
    year,
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
    hours: date.getUTCHours(),
    minutes: date.getUTCMinutes(),
    seconds: date.getUTCSeconds(),
    yearDay: days - daysUntil(year, 1, 1) + 1,
    weekday,
    week: Math.floor((days - firstWeekStart(weekYear)) / 7) + 1,
    weekYear,
  };
}

const DATE = /^(-?\d{4})(?:-?(\d{2})-?(\d{2})|-?W(\d{2})(?:-?(\d))?|-?(\d{3}))?$/;
const TIME = /^(\d{2}):?(\d{2})(?::?(\d{2})(?:[.,]\d+)?)?\s*(Z|[+-]\d{2}(?::?\d{2})?)?$/;

function parseDateDays(text: string): number | null {
  const match = DATE.exec(text);
  if (!match) return null;
  const year = Number(match[1]);
  if (match[2] !== undefined) return daysUntil(year, Number(match[2]), Number(match[3]));
  if (match[4] !== undefined) return firstWeekStart(year) + (Number(match[4]) - 1) * 7 + Number(match[5] ?? 1) - 1;
  return daysUntil(year, 1, 1) + Number(match[6] ?? 1) - 1;
}

/** Returns the time of day as written, and by how much it is ahead of UTC. */
function parseTime(text: string): { readonly ms: number; readonly offsetMs: number } | null {
  if (text === '') return { ms: 0, offsetMs: 0 };
  const match = TIME.exec(text);
  if (!match) return null;
  const offset = match[4];
  let offsetMinutes = 0;
  if (offset !== undefined && offset !== 'Z') {
    const digits = offset.slice(1).replace(':', '');
    offsetMinutes = Number(digits.slice(0, 2)) * 60 + Number(digits.slice(2) || 0);
    if (offset.startsWith('-')) offsetMinutes = -offsetMinutes;
  }
  const seconds = Number(match[1]) * 3600 + Number(match[2]) * 60 + Number(match[3] ?? 0);
  return { ms: seconds * 1000, offsetMs: offsetMinutes * 60_000 };
}

export interface WrittenDate {
  /** Milliseconds since the Unix epoch, if a text without an offset is read as UTC. */
  readonly ms: number;
  readonly hasTime: boolean;
  readonly hasOffset: boolean;
  /** By how much the written time is ahead of UTC. */
  readonly offsetMs: number;
}

/** Parses an ISO 8601 calendar, ordinal or week date, with optional time and offset. Returns `null` if it is invalid. */
export function parseDate(text: string): WrittenDate | null {
  const trimmed = text.trim();
  if (trimmed === 'epoch') return { ms: 0, hasTime: true, hasOffset: true, offsetMs: 0 };
  const [, date = '', time = ''] = /^(\S+?)(?:[T\s]+(.+))?$/.exec(trimmed) ?? [];
  const days = parseDateDays(date);
  const clock = parseTime(time);
  if (days === null || clock === null) return null;
  const { ms, offsetMs } = clock;
  return { ms: days * DAY_MS + ms - offsetMs, hasTime: time !== '', hasOffset: /[Z+-]/.test(time), offsetMs };
}

/** Like {@link parseDate}, but returns only the milliseconds. */
export const parseMoment = (text: string): number | null => parseDate(text)?.ms ?? null;

export interface CalendarDuration {
  readonly years?: number;
  readonly months?: number;
  readonly weeks?: number;
  readonly days?: number;
  readonly hours?: number;
  readonly minutes?: number;
  readonly seconds?: number;
}

/** `Date` ends in the year 275760, and a CIB may express "forever" with more years than that. */
const MONTHS_MAX = 100_000 * 12;

/**
 * Adds a duration to a timestamp. Adding months keeps the day of the month, limited to the last day of the resulting
 * month.
 */
export function addDuration(epochMs: number, duration: CalendarDuration): number {
  const { year, month, day } = calendarFields(epochMs);
  const months = (duration.years ?? 0) * 12 + (duration.months ?? 0);
  const endMonth = month + Math.max(-MONTHS_MAX, Math.min(months, MONTHS_MAX));
  // Day 0 is the last day of the month before.
  const days = Math.min(daysUntil(year, endMonth, day), daysUntil(year, endMonth + 1, 0));
  const timeMs = ((epochMs % DAY_MS) + DAY_MS) % DAY_MS;
  const seconds =
    (((duration.weeks ?? 0) * 7 + (duration.days ?? 0)) * 24 + (duration.hours ?? 0)) * 3600 +
    (duration.minutes ?? 0) * 60 +
    (duration.seconds ?? 0);
  return days * DAY_MS + timeMs + seconds * 1000;
}

const ISO_DURATION = /^P(?:(\d+)Y)?(?:(\d+)M)?(?:(\d+)W)?(?:(\d+)D)?(?:T?(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?)?$/;

/**
 * Parses a duration in Pacemaker's syntax (`10`, `10s`, `500ms`, `2min`, `1h`, `PT30S`). Returns milliseconds, or
 * `null` if the text is invalid.
 */
export function parseIntervalMs(text: string): number | null {
  const trimmed = text.trim();
  const iso = ISO_DURATION.exec(trimmed);
  if (iso) {
    const part = (index: number): number => Number(iso[index] ?? 0);
    const days = part(1) * 365 + part(2) * 30 + part(3) * 7 + part(4);
    return ((days * 24 + part(5)) * 3600 + part(6) * 60 + part(7)) * 1000;
  }
  const match = /^([+-]?\d+)\s*([A-Za-z]*)$/.exec(trimmed);
  if (!match) return null;
  const unit = UNITS[(match[2] as string).toLowerCase()];
  return unit === undefined ? null : Math.floor(Number(match[1]) * unit);
}

const UNITS: Readonly<Record<string, number>> = {
  '': 1000,
  s: 1000,
  sec: 1000,
  ms: 1,
  msec: 1,
  us: 0.001,
  usec: 0.001,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
  hr: 3_600_000,
  d: 86_400_000,
};
