import { expect, test } from 'vitest';
import { readCondition } from './condition-text.ts';
import { holds } from './evaluate.ts';

function holdsFor(text: string, value: string | null): boolean {
  const read = readCondition(text);
  if (!read.ok) throw new Error(`expected ${read.expected}, found "${read.found}"`);
  const resource = { parameters: { rack: 'r1' }, meta: { rack: 'r2' } };
  return holds(read.condition, { nowMs: 0, nodeAttribute: () => value, ...resource });
}

test.each([
  ['numbers are ordered numerically', '9', '10', ['<', '<=', '!=']],
  ['fractions and signs count', '-0.5', '-1', ['>', '>=', '!=']],
  ['other values are ordered as text', '9', '10a', ['>', '>=', '!=']],
  ['an empty value is not the number 0', '', '0', ['<', '<=', '!=']],
  ['equality compares text', '1.10', '1.1', ['<=', '>=', '!=']],
  ['text ignores case', 'SSD', 'ssd', ['<=', '>=', '=']],
  ['`text` orders numbers as text', '9', 'text 10', ['>', '>=', '!=']],
  ['`number` makes equality numeric', '1.10', 'number 1.1', ['<=', '>=', '=']],
  ['`number` compares other values as text', 'b', 'number 5', ['>', '>=', '!=']],
  ['`integer` drops the fraction', '3.9', 'integer 3.1', ['<=', '>=', '=']],
  ['`version` compares part by part', '6.10', 'version 6.9.5', ['>', '>=', '!=']],
  ['`version` ignores trailing zeros and suffixes', '6.1.0-amd64', 'version 6.1', ['<=', '>=', '=']],
  ['an unset attribute only differs', null, '1', ['!=']],
  ['`parameter` names a parameter', 'r1', 'parameter rack', ['<=', '>=', '=']],
  ['`meta` names a meta attribute', 'r1', 'meta rack', ['<', '<=', '!=']],
  ['an unset parameter only differs', 'r1', 'parameter constructor', ['!=']],
  ['two unset values are not equal', null, 'parameter row', ['!=']],
])('%s', (_rule, value, operand, expected) => {
  const operators = ['<', '>', '<=', '>=', '=', '!='];
  expect(operators.filter((operator) => holdsFor(`a ${operator} ${operand}`, value))).toEqual(expected);
});

test('an empty attribute is defined, and an unset one is not', () => {
  expect([holdsFor('defined a', ''), holdsFor('not defined a', '')]).toEqual([true, false]);
  expect([holdsFor('defined a', null), holdsFor('not defined a', null)]).toEqual([false, true]);
});
