/** Tests line wrapping and the formatting of lists. */
import { listed } from '@nyx/foundation';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { foldMessage, hangingText, wrapText } from './text.ts';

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

it.each([
  ['breaks between words', 'the list is incomplete today\n', 'the list is\n  incomplete today\n'],
  [
    'keeps a command whole',
    'Then run: drbdadm connect --discard-my-data r0',
    'Then run:\ndrbdadm connect --discard-my-data r0',
  ],
  ['keeps a marker below its word', '  7 | a: { b: c, d: e, f: g }\n    |                  ^', null],
])('a folded message %s', (_, message, folded) => {
  expect(foldMessage(message, 20)).toBe(folded ?? message);
});
