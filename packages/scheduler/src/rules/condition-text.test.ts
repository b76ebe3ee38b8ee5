import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Condition } from '../model/rule.ts';
import { conditionText, readCondition } from './condition-text.ts';

const read = (text: string): Condition => {
  const result = readCondition(text);
  if (!result.ok) throw new Error(`expected ${result.expected}, found "${result.found}"`);
  return result.condition;
};

const name = fc.oneof(
  fc.stringMatching(/^[a-z#][a-z0-9:._-]{0,8}$/),
  fc.constantFrom('and', 'hours', 'a b', '#uname', 'node', '<'),
);
const comparison = fc
  .tuple(name, fc.constantFrom('lt', 'gte', 'eq', 'ne', 'gt', 'lte'), name, fc.constantFrom('integer', 'string', null))
  .map(([attribute, comparison, value, valueType]) => ({
    kind: 'attribute' as const,
    attribute,
    comparison: comparison as 'lt',
    value,
    ...(valueType === null ? {} : { valueType: valueType as 'integer' }),
  }));
const presence = fc.tuple(name, fc.boolean()).map(([attribute, isSet]) => ({
  kind: 'attribute' as const,
  attribute,
  comparison: isSet ? ('defined' as const) : ('notDefined' as const),
}));
const moment = fc.integer({ min: 0, max: 4_000_000_000 }).map((second) => second * 1000);
const date: fc.Arbitrary<Condition> = fc.oneof(
  moment.map((startMs) => ({ kind: 'date' as const, operation: 'gt' as const, startMs })),
  moment.map((endMs) => ({ kind: 'date' as const, operation: 'in-range' as const, endMs })),
  fc
    .tuple(moment, fc.constantFrom(1, 86_400_000))
    .map(([ms, step]): Condition => ({ kind: 'date', operation: 'lt', endMs: ms - (ms % step), isEndLocal: true })),
  fc.constant<Condition>({ kind: 'date', operation: 'lt', endMs: 86_400_000 }),
  fc.tuple(fc.nat({ max: 23 }), fc.nat({ max: 23 })).map((ends) => ({
    kind: 'date' as const,
    operation: 'date-spec' as const,
    spec: { hours: { from: Math.min(...ends), to: Math.max(...ends) } },
  })),
);
const single: fc.Arbitrary<Condition> = fc.oneof(comparison, presence, date);
const all = fc.array(single, { minLength: 2, maxLength: 3 }).map((parts): Condition => ({ kind: 'and', parts }));
const some = fc
  .array(fc.oneof(single, all), { minLength: 2, maxLength: 3 })
  .map((parts): Condition => ({ kind: 'or', parts }));
const condition = fc.oneof(single, all, some);

describe('the text syntax of conditions', () => {
  test('parsing a formatted condition returns the original condition', () => {
    fc.assert(
      fc.property(condition, (given) => {
        expect(read(conditionText(given))).toEqual(given);
      }),
    );
  });

  test('the parser never throws on arbitrary text', () => {
    fc.assert(fc.property(fc.string(), (text) => typeof readCondition(text).ok === 'boolean'));
  });

  test('`and` has higher precedence than `or`, and parentheses override both', () => {
    expect(conditionText(read('a = 1 or b = 2 and (c = 3 or not defined d)'))).toBe(
      'a = 1 or b = 2 and (c = 3 or not defined d)',
    );
  });

  test.each([
    ['', 'the name of an attribute', ''],
    ['pingd', 'one of =, !=, <, <=, >, >=', ''],
    ['pingd < ', 'a value', ''],
    ['pingd < 1 pingd', '`and` or `or`', 'pingd'],
    ['(a = 1', '`)`', ''],
    ['not a = 1', '`defined` after `not`', 'a'],
    ['after noon', 'a date such as 2030-01-31 or 2030-01-31T18:00Z', 'noon'],
    ['hours late', 'a number or a range such as 9-17', 'late'],
    ['hours 22-6', 'an ascending range (for a night, write hours 22-23 or hours 0-5)', '22-6'],
  ])('%s: reports what was expected', (text, expected, found) => {
    expect(readCondition(text)).toEqual({ ok: false, expected, found });
  });
});
