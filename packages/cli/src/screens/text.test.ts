/** Tests line wrapping and the formatting of lists. */
import { stripVTControlCharacters } from 'node:util';
import { listed, marked, withoutCommandMarks } from '@nyx/foundation';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stylesFor } from '../terminal/terminal.ts';
import { foldMessage, hangingText, wrapText } from './text.ts';

const words = fc.array(fc.stringMatching(/^[g-l]{1,12}$/), { minLength: 1, maxLength: 30 });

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
    marked`Then run: [[drbdadm connect --discard-my-data r0]]`,
    marked`Then run:\n[[drbdadm connect --discard-my-data r0]]`,
  ],
  [
    'breaks a command that is not marked',
    'via nyxctl resource set vip ip=...',
    'via nyxctl resource\n  set vip ip=...',
  ],
  ['keeps a marker below its word', '  7 | a: { b: c, d: e, f: g }\n    |                  ^', null],
])('a folded message %s', (_, message, folded) => {
  expect(foldMessage(message, 20)).toBe(folded ?? message);
});

it.each([
  ['Run: ', 'nyxctl constraint add colocate web with promoted data', '. Then wait for the cluster.'],
  ['Run: ', `nyxctl resource set db password='{ secret: db, a: b }' --reason "Done. Go on"`, ''],
  ['Erase it: ', 'systemctl stop nyxd; rm -rf /etc/nyx/nyx.yaml /var/lib/nyx', ''],
  ['Next: ', 'nyxctl key generate && cp -r out/. /etc/nyx && nyxctl config check', ''],
  ['If it is slow, run ', 'nyxctl fence-device set power ipmitool_timeout=10', ', and test it again.'],
  ['Fix it (see ', 'nyxctl logs web --node alpha', '), then clear the failure.'],
])('no width breaks the command in "%s%s%s", or keeps the rest whole', (before, command, after) => {
  for (let columns = 20; columns <= 120; columns += 1) {
    const text = marked`${before}[[${command}]]${after}`;
    // The terminal folds what a screen has already wrapped and styled.
    const styled = hangingText('  → ', text, columns).map(stylesFor(true).dim).join('\n');
    for (const given of [text, styled]) {
      const folded = stripVTControlCharacters(withoutCommandMarks(foldMessage(given, columns)));
      expect(folded).toContain(command);
      for (const line of folded.split('\n'))
        expect(line.length).toBeLessThanOrEqual(Math.max(columns, command.length + 2));
    }
  }
});

it('counts two columns for a Japanese character', () => {
  expect(wrapText('reason: ディスク交換 today', 21)).toEqual(['reason: ディスク交換', 'today']);
});
