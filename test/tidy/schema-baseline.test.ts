/** The schemas of the safety data and of the messages only grow, and only on purpose. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ADDITIONS_FILE, changesSinceRelease, compareSchemas, linesOf } from '../other-build/schema-baseline.ts';

it('accepts all data that the latest release stores and sends', () => {
  expect(changesSinceRelease().breaks).toEqual([]);
});

// Deliberately not a snapshot, which `vitest -u` would update along with the golden files.
it('has only the listed additions', () => {
  const advice =
    'Read docs/internals/crm/feature-levels.md. If a new feature level guards the addition, run: pnpm compare build --accept';
  expect(changesSinceRelease().additions, advice).toBe(readFileSync(ADDITIONS_FILE, 'utf8'));
});

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }];
const variant = (name: string, fields = {}) => ({ properties: { type: { const: name }, ...fields } });

const compare = (before: object, after: object) => compareSchemas(linesOf(before, 'state'), linesOf(after, 'state'));
const inField = (...anyOf: object[]) => ({ properties: { field: { anyOf } }, required: ['field'] });
const requiredText = { properties: { text }, required: ['text'] };

it.each([
  ['an optional field', { properties: { text } }, { properties: { text, flag } }],
  ['an optional object with a required field', { properties: {} }, { properties: { inner: requiredText } }],
  ['a value', inField({ const: 'a' }), inField({ const: 'a' }, { const: 'b' })],
  ['a variant', inField(variant('a')), inField(variant('a'), { ...variant('b', { text }), required: ['text'] })],
])('counts %s as an addition', (_, before, after) => {
  expect(compare(before, after)).toEqual({ breaks: [], additions: expect.stringContaining('state.') });
});

it.each([
  ['a removed field', { properties: { text, flag } }, { properties: { text } }],
  ['a new required field', { properties: {} }, requiredText],
  [
    'a new required field of a variant',
    inField(variant('a')),
    inField({ ...variant('a', { text }), required: ['text'] }),
  ],
  ['a field that becomes required', { properties: { text } }, requiredText],
  ['another type of item', { items: text }, { items: flag }],
  ['another limit', { ...text, maxLength: 1 }, { ...text, maxLength: 2 }],
  [
    'a field that moves to another variant',
    { anyOf: [variant('a', { text }), variant('b')] },
    { anyOf: [variant('a'), variant('b', { text })] },
  ],
])('counts %s as a break', (_, before, after) => {
  expect(compare(before, after).breaks).not.toEqual([]);
});
