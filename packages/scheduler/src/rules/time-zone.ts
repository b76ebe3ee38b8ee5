/**
 * Converts between instants and local time, with the time zone data of the runtime (`Intl`).
 *
 * That data can differ between releases, so replicated code must pass a fixed offset instead of a name.
 */

/** An IANA name such as `Asia/Tokyo`, or a fixed offset in milliseconds east of UTC. */
export type TimeZone = string | number;

/** The time at which conditions are evaluated. */
export interface Clock {
  /** Milliseconds since the Unix epoch. */
  readonly nowMs: number;
  /** The time zone of calendar fields and of dates without an offset. Defaults to UTC. */
  readonly timeZone?: TimeZone | undefined;
}

const DAY_MS = 86_400_000;
/** `Intl` throws for times that are much further from 1970, which a duration in a CIB can produce. */
const TIME_MAX_MS = 8e15;

/**
 * True if the text has the form of an IANA name, whether or not that zone exists. Abbreviations are excluded because
 * they are ambiguous: the runtime reads `BST` as Bangladesh.
 */
export const isTimeZoneName = (text: string): boolean => /^(UTC|[A-Z][A-Za-z]+(\/[A-Z][\w+-]*){1,2})$/.test(text);

/** True if the text is the name of a time zone that this release knows. */
export const isKnownTimeZone = (text: string): boolean => isTimeZoneName(text) && formatOf(text) !== null;

/** Creating a format is slow, and a cluster has one time zone. */
let latest: { readonly name: string; readonly format: Intl.DateTimeFormat | null } | undefined;

function formatOf(name: string): Intl.DateTimeFormat | null {
  if (latest?.name === name) return latest.format;
  try {
    latest = { name, format: new Intl.DateTimeFormat('en-US', { timeZone: name, timeZoneName: 'longOffset' }) };
  } catch {
    latest = { name, format: null };
  }
  return latest.format;
}

/**
 * Returns the milliseconds by which local time is ahead of UTC at an instant. An unknown name counts as UTC: during an
 * upgrade, a DC with older data must still be able to plan a failover.
 */
export function utcOffsetMs(epochMs: number, zone: TimeZone = 0): number {
  if (typeof zone === 'number') return zone;
  const text = Math.abs(epochMs) < TIME_MAX_MS ? formatOf(zone)?.format(epochMs) : undefined;
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT([+-])(\d+):(\d+)(?::(\d+))?$/.exec(text ?? '') ?? [];
  return (sign === '-' ? -1000 : 1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
}

/**
 * Returns the instant of a local time, which is given as milliseconds since 1970-01-01 00:00 local time. A time that is
 * repeated or skipped by a change of the offset is read with the offset before the change, as in RFC 5545.
 */
export function instantOf(localMs: number, zone?: TimeZone): number {
  const before = utcOffsetMs(localMs - DAY_MS, zone);
  const after = utcOffsetMs(localMs + DAY_MS, zone);
  return localMs - ([before, after].find((offset) => utcOffsetMs(localMs - offset, zone) === offset) ?? before);
}

/**
 * Returns the first instant after `fromMs` at which the offset changes, or `untilMs` if that is earlier. The two must be
 * at most a day apart, so that there is at most one change between them.
 */
export function offsetLastsUntil(fromMs: number, untilMs: number, zone?: TimeZone): number {
  const offset = utcOffsetMs(fromMs, zone);
  if (utcOffsetMs(untilMs, zone) === offset) return untilMs;
  let [unchanged, changed] = [Math.floor(fromMs), untilMs];
  while (changed - unchanged > 1) {
    const middle = Math.floor((unchanged + changed) / 2);
    if (utcOffsetMs(middle, zone) === offset) unchanged = middle;
    else changed = middle;
  }
  return changed;
}
