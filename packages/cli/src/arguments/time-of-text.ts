/** Parses the times that `--since` and `--until` accept. */
import { parseDurationMs } from '@nyx/foundation';
import type { GivenOptions } from '../command.ts';
import { UsageError } from './usage-error.ts';

/** The time zone in which a command prints times. A time without a zone is read in the same one. */
type Zone = 'UTC' | 'local';

const TIME = /^(\d{4}-\d\d-\d\d)?(?:(?:^|[ T])(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/;

/** Returns milliseconds since the Unix epoch, or NaN. A time without a date means today, and a date alone its start. */
function timeOfText(text: string, zone: Zone, nowMs: number): number {
  const [matched, date, time = '00:00', offset = zone === 'UTC' ? 'Z' : ''] = TIME.exec(text) ?? [];
  const shiftMs = offset === 'Z' ? 0 : new Date(nowMs).getTimezoneOffset() * 60_000;
  const day = date ?? new Date(nowMs - shiftMs).toISOString().slice(0, 10);
  // `Date.parse` reads February 30 as a day in March.
  const exists = new Date(day).getUTCDate() === Number(day.slice(8));
  return matched && exists ? Date.parse(`${day}T${time}${offset}`) : Number.NaN;
}

/** Parses an option that is a time or a duration before `nowMs`. Returns `null` if it was not given. */
export function timeOption(options: GivenOptions, name: string, zone: Zone = 'UTC', nowMs = Date.now()): number | null {
  const text = options.value(name);
  if (text === null) return null;
  const agoMs = parseDurationMs(text);
  const epochMs = agoMs === null ? timeOfText(text, zone, nowMs) : nowMs - agoMs;
  if (!Number.isNaN(epochMs)) return Math.max(0, epochMs);
  throw new UsageError(
    `Invalid value for --${name}: ${text}.`,
    `Use a duration (5min, 2h), or ${zone === 'UTC' ? 'a time in UTC' : 'a local time'} (03:00, "2026-12-24 03:00").`,
  );
}
