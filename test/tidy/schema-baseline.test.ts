/** The schemas of the safety data and of the messages change only on purpose. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { BASELINE_FILE, currentSchemas, linesOf } from '../other-build/schema-baseline.ts';

// Deliberately not a snapshot, which `vitest -u` would update along with the golden files.
it('has the schemas of the baseline', () => {
  const advice =
    'Read docs/internals/crm/feature-levels.md. If the change is intended, run: pnpm compare build --accept';
  expect(currentSchemas(), advice).toBe(readFileSync(BASELINE_FILE, 'utf8'));
});

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }];
const variant = (name: string, fields = {}) => ({ properties: { type: { const: name }, ...fields } });

it.each([
  ['a new field', { properties: { text } }, { properties: { text, flag } }],
  ['a field that becomes required', { properties: { text } }, { properties: { text }, required: ['text'] }],
  ['another type of item', { items: text }, { items: flag }],
  ['another limit', { ...text, maxLength: 1 }, { ...text, maxLength: 2 }],
  ['a new value', { anyOf: [{ const: 'a' }] }, { anyOf: [{ const: 'a' }, { const: 'b' }] }],
  [
    'a field that moves to another variant',
    { anyOf: [variant('a', { text }), variant('b')] },
    { anyOf: [variant('a'), variant('b', { text })] },
  ],
])('notices %s', (_, before, after) => {
  expect(new Set(linesOf(after, 'state'))).not.toEqual(new Set(linesOf(before, 'state')));
});
