import { expect, test } from 'vitest';
import { addDuration, calendarFields, parseMoment } from './calendar.ts';

const at = (date: string): number => Date.parse(`${date}T00:00Z`);

test.each([
  ['a Sunday in January can end the last week of the year before', '2021-01-03', '2020-W53-7', '2021-003'],
  ['a Monday in December can begin the first week of the next year', '2024-12-30', '2025-W01-1', '2024-365'],
  ['dates before 1970 count', '1969-12-28', '1969-W52-7', '1969-362'],
  ['a year below 100 is not in the 20th century', '0001-01-01', '0001-W01-1', '0001-001'],
])('%s', (_rule, date, weekDate, ordinalDate) => {
  expect([date, weekDate, ordinalDate].map(parseMoment)).toEqual([at(date), at(date), at(date)]);
  const { weekYear, week, weekday, year, yearDay } = calendarFields(at(date));
  expect([weekYear, week, weekday]).toEqual(weekDate.split(/-W?/).map(Number));
  expect([year, yearDay]).toEqual(ordinalDate.split('-').map(Number));
});

test.each([
  ['added months end on the last day of a shorter month', '2023-12-31', { months: 2 }, '2024-02-29'],
  ['days are added after months', '2024-02-29', { years: 1, days: 1 }, '2025-03-01'],
])('%s', (_rule, start, duration, end) => {
  expect(addDuration(at(start), duration)).toBe(at(end));
});

test('a duration beyond the range of Date ends in the far future', () => {
  expect(addDuration(0, { years: 999_999 })).toBeGreaterThan(at('9999-12-31'));
});
