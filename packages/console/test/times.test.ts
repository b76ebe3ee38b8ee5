import { describe, expect, it } from 'vitest';
import { moment, secondsOf } from '../src/texts/times.ts';

const now = new Date(2031, 2, 4, 12).getTime();

describe('formatting a time', () => {
  it.each([
    [new Date(2031, 2, 4, 0, 7), '00:07'],
    [new Date(2031, 2, 3, 23, 59), 'Mar 3, 23:59'],
    [new Date(2031, 0, 4, 3, 0), 'Jan 4, 03:00'],
    [new Date(2030, 2, 4, 3, 0), 'Mar 4, 2030, 03:00'],
  ])('includes only as much of the date as is needed: %s', (date, words) => {
    expect(moment(date.toISOString(), now)).toBe(words);
  });

  it('shows seconds on a 24-hour clock', () => {
    expect(secondsOf(new Date(2031, 2, 4, 15, 7, 9).getTime())).toBe('15:07:09');
  });
});
