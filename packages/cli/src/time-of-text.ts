/** Parses the times that `--since` and `--until` accept. */

/** Returns milliseconds since the Unix epoch, or `null`. Times are in UTC, and a time without a date means today. */
export function timeOfText(text: string): number | null {
  const [, day = new Date().toISOString().slice(0, 10), time] =
    /^(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)Z?$/.exec(text) ?? [];
  const epochMs = Date.parse(`${day}T${time}Z`);
  return Number.isNaN(epochMs) ? null : epochMs;
}
