/** Parses the times that `--since` and `--until` accept. */
import { parseDurationMs } from '@nyx/foundation';
import type { GivenOptions } from './command.ts';
import { UsageError } from './usage-error.ts';

/** Returns milliseconds since the Unix epoch, or `null`. Times are in UTC, and a time without a date means today. */
export function timeOfText(text: string): number | null {
  const [, day = new Date().toISOString().slice(0, 10), time] =
    /^(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)Z?$/.exec(text) ?? [];
  const epochMs = Date.parse(`${day}T${time}Z`);
  return Number.isNaN(epochMs) ? null : epochMs;
}

/** Parses an option that is a time or a duration ago. Returns `null` if it was not given. */
export function timeOption(options: GivenOptions, name: string): number | null {
  const text = options.value(name);
  if (text === null) return null;
  const agoMs = parseDurationMs(text);
  const epochMs = agoMs === null ? timeOfText(text) : Date.now() - agoMs;
  if (epochMs !== null) return Math.max(0, epochMs);
  throw new UsageError(
    `Invalid value for --${name}: ${text}.`,
    'Use a duration (2h), or a time in UTC (03:00, "2026-12-24 03:00").',
  );
}
