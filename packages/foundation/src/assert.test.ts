import { describe, expect, test } from 'vitest';
import { AssertionFailure, assert, assertNever } from './assert.ts';

describe('assertions', () => {
  test('does nothing if the condition is truthy', () => {
    expect(() => assert(1, 'one is something')).not.toThrow();
  });

  test.each([false, 0, '', null, undefined])('throws with the given message if the condition is %j', (value) => {
    expect(() => assert(value, 'there is a value')).toThrow(new AssertionFailure('there is a value'));
  });

  test('assertNever includes the unexpected value in its message', () => {
    expect(() => assertNever('blue' as never, 'a colour is known')).toThrow('a colour is known: "blue"');
  });
});
