import { expect, test } from 'vitest';
import { readCondition } from './condition-text.ts';
import { holds } from './evaluate.ts';
import { nextChange } from './next-change.ts';
import { isKnownTimeZone } from './time-zone.ts';

/** Follows `nextChange` for two days, and returns the instants at which the result changes. */
function changesOf(text: string, timeZone: string, day: string): string {
  const read = readCondition(text);
  if (!read.ok) throw new Error(`${text} is invalid`);
  const holdsAt = (nowMs: number): boolean => holds(read.condition, { nowMs, timeZone });
  const after = (nowMs: number): number => nextChange(read.condition, { nowMs, timeZone }) ?? Infinity;
  const startMs = Date.parse(day);
  const changes: string[] = [];
  for (let ms = after(startMs); ms < startMs + 2 * 86_400_000; ms = after(ms)) {
    if (holdsAt(ms) !== holdsAt(ms - 1)) changes.push(new Date(ms).toISOString().slice(8, 16));
  }
  return changes.join(' ');
}

// In 2025, Berlin skipped 02:00 to 02:59 on 30 March, and repeated that hour on 26 October.
test.each([
  ['hours 9-16 and weekdays 1-5', 'Asia/Tokyo', '2025-01-09T12:00Z', '10T00:00 10T08:00'],
  ['weekdays 6', 'Asia/Kathmandu', '2025-01-10', '10T18:15 11T18:15'],
  ['hours 9', 'America/St_Johns', '2025-01-10', '10T12:30 10T13:30 11T12:30 11T13:30'],
  ['hours 9', 'Europe/Berlin', '2025-03-29', '29T08:00 29T09:00 30T07:00 30T08:00'],
  ['hours 2', 'Europe/Berlin', '2025-03-29T12:00Z', '31T00:00 31T01:00'],
  ['hours 2', 'Europe/Berlin', '2025-10-25T12:00Z', '26T00:00 26T02:00 27T01:00 27T02:00'],
  ['weekdays 7', 'Europe/Berlin', '2025-03-29', '29T23:00 30T22:00'],
  ['weekdays 7', 'Europe/Berlin', '2025-10-25', '25T22:00 26T23:00'],
  ['hours 2', 'Australia/Lord_Howe', '2025-10-03T18:00Z', '04T15:30 04T16:00 05T15:00 05T16:00'],
  ['from 2025-01-11', 'Asia/Tokyo', '2025-01-10', '10T15:00'],
  ['before 2025-01-11T00:00Z', 'Asia/Tokyo', '2025-01-10', '11T00:00'],
  ['from 2025-03-30T02:30', 'Europe/Berlin', '2025-03-29', '30T01:30'],
  ['from 2025-03-30T12:00', 'Europe/Berlin', '2025-03-29', '30T10:00'],
  ['before 2025-10-26T02:30', 'Europe/Berlin', '2025-10-25', '26T00:30'],
  ['hours 9', 'Europe/Atlantis', '2025-01-10', '10T09:00 10T10:00 11T09:00 11T10:00'],
])('%s in %s, from %s, changes at %s UTC', (text, zone, day, expected) => {
  expect(changesOf(text, zone, day)).toBe(expected);
});

test('only unambiguous names of existing time zones are known', () => {
  const names = ['UTC', 'Etc/GMT+9', 'America/Argentina/Salta', 'BST', '+09:00', 'Asia/Tokio', 'asia/tokyo', ''];
  expect(names.filter(isKnownTimeZone)).toEqual(names.slice(0, 3));
});
