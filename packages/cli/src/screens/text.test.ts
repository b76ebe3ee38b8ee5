/** Tests line wrapping and the formatting of durations and lists. */
import { listed } from '@nyx/foundation';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hangingText, spokenDuration, spokenRoundTrip, wrapText } from './text.ts';

const words = fc.array(fc.stringMatching(/^[a-z]{1,12}$/), { minLength: 1, maxLength: 30 });

describe('wrapping', () => {
  it('keeps every word, in order, and every line within its width', () => {
    fc.assert(
      fc.property(words, fc.integer({ min: 12, max: 80 }), (text, width) => {
        const lines = wrapText(text.join(' '), width);
        expect(lines.join(' ').split(' ')).toEqual(text);
        for (const line of lines) expect(line.length).toBeLessThanOrEqual(width);
      }),
    );
  });

  it('breaks a line only when the next word does not fit', () => {
    fc.assert(
      fc.property(words, fc.integer({ min: 12, max: 80 }), (text, width) => {
        const lines = wrapText(text.join(' '), width);
        for (const [index, line] of lines.slice(1).entries()) {
          expect(`${lines[index]} ${line.split(' ')[0]}`.length).toBeGreaterThan(width);
        }
      }),
    );
  });

  it('aligns continuation lines with the text of the first line', () => {
    expect(hangingText('DC    ', 'one two three four five six seven', 26)).toEqual([
      'DC    one two three four',
      '      five six seven',
    ]);
  });
});

describe('formatting', () => {
  it.each([
    [0, '0 ms'],
    [999, '999 ms'],
    [2150, '2.15 s'],
    [9990, '9.99 s'],
    [12_400, '12 s'],
    [60_000, '1 min'],
    [7_380_000, '2 h 3 min'],
    [7_200_000, '2 h'],
    [400_000_000, '4 d'],
  ])('formats %d ms as %s', (milliseconds, text) => {
    expect(spokenDuration(milliseconds)).toBe(text);
  });

  it.each([
    [182.4, '182 µs'],
    [1240, '1.24 ms'],
  ])('formats a round trip of %d µs as %s', (microseconds, text) => {
    expect(spokenRoundTrip(microseconds)).toBe(text);
  });

  it.each([
    [[], ''],
    [['a'], 'a'],
    [['a', 'b', 'c'], 'a, b and c'],
  ])('formats the list %j as %s', (names, text) => {
    expect(listed(names)).toBe(text);
  });
});

it('does not break a line between a number and its unit', () => {
  expect(wrapText('it gets 1.5 s to pass', 11)).toEqual(['it gets', '1.5 s to', 'pass']);
});
