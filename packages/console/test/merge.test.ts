import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mergeDraft } from '../src/model/merge.ts';

/** Each `|` stands for a line break. */
const file = (text: string): string => text.replaceAll('|', '\n');
const merge = (draft: string, base: string, current: string) => mergeDraft(file(draft), file(base), file(current));

it.each([
  ['distant lines', 'a: 2|b: 1|c: 1|', 'a: 1|b: 1|c: 1|', 'a: 1|b: 1|c: 2|', 'a: 2|b: 1|c: 2|'],
  ['neighboring lines', 'a: 2|b: 1|', 'a: 1|b: 1|', 'a: 1|b: 2|', 'a: 2|b: 2|'],
  ['the same edit', 'a: 2|b: 1|c: 2|', 'a: 1|b: 1|c: 1|', 'a: 2|b: 1|c: 1|', 'a: 2|b: 1|c: 2|'],
  ['two new entries, one half typed', 'r:|  a: 1|  we', 'r:|  a: 1|', 'r:|  a: 1|  b: 1|', 'r:|  a: 1|  b: 1|  we'],
  [
    'a new setting and a new entry',
    'a:|  x: 1|  y: 1|',
    'a:|  x: 1|',
    'a:|  x: 1|b:|  x: 1|',
    'a:|  x: 1|  y: 1|b:|  x: 1|',
  ],
  ['a new item and a new section', 'l:|- a|- b|', 'l:|- a|', 'l:|- a|m: 1|', 'l:|- a|- b|m: 1|'],
  ['a new entry after an edited one', 'a: 1|b: 1|', 'a: 1|', 'a: 2|', 'a: 2|b: 1|'],
  ['a new entry after a deleted one', 'a: 1|b: 1|c: 1|', 'a: 1|b: 1|', 'a: 1|', 'a: 1|c: 1|'],
])('keeps both changes of %s', (_, draft, base, current, expected) => {
  expect(merge(draft, base, current)).toEqual({ text: file(expected), conflicts: [] });
});

it.each([
  ['one line', 'a: 2|', 'a: 1|', 'a: 3|', ['a: 3'], false],
  ['an edit and a deletion', 'a: 1|b: 2|', 'a: 1|b: 1|', 'a: 1|', ['b: 1'], true],
  ['a deletion and an edit', 'a: 1|', 'a: 1|b: 1|', 'a: 1|b: 2|', ['b: 2'], false],
  ['a new setting of a deleted entry', 'a:|b:|  x: 1|  y: 1|', 'a:|b:|  x: 1|', 'a:|', ['b:', '  x: 1'], true],
  ['a new setting of a renamed entry', 'a:|  x: 1|  y: 1|', 'a:|  x: 1|', 'b:|  x: 1|', ['b:', '  x: 1'], false],
])('keeps the draft and reports the conflict of %s', (_, draft, base, current, lines, isDeletion) => {
  expect(merge(draft, base, current)).toEqual({ text: file(draft), conflicts: [{ lines, isDeletion }] });
});

it('takes the changes outside a conflict', () => {
  expect(merge('a: 2|b: 1|c: 1|', 'a: 1|b: 1|c: 1|', 'a: 3|b: 1|c: 3|').text).toBe(file('a: 2|b: 1|c: 3|'));
});

it('never loses a change of a resource, or passes it to another one, without reporting a conflict', () => {
  const SETTINGS = ['agent: Dummy', 'priority: 1', 'stickiness: 1'];
  const entry = fc.option(fc.subarray(SETTINGS), { freq: 3 });
  const editor = fc.constantFrom('none', 'draft', 'current');
  const resources = fc.array(fc.record({ before: entry, after: entry, editor }), { minLength: 1, maxLength: 6 });
  const property = fc.property(resources, (all) => {
    const textAfter = (...editors: string[]): string =>
      all
        .flatMap(({ before, after, editor }, index) => {
          const settings = editors.includes(editor) ? after : before;
          return settings ? `  r${index}:\n${settings.map((each) => `    ${each}\n`).join('')}` : [];
        })
        .reduce((text, block) => text + block, 'resources:\n');
    const { text, conflicts } = mergeDraft(textAfter('draft'), textAfter(), textAfter('current'));
    const blocksOf = (merged: string): string[] => merged.split(/^(?= {2}r)/m).toSorted();
    if (conflicts.length === 0) expect(blocksOf(text)).toEqual(blocksOf(textAfter('draft', 'current')));
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
});
