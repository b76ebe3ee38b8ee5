import { expect, test } from 'vitest';
import { RecentResults } from './recent-results.ts';

test('drops the result that was used longest ago', () => {
  const recent = new RecentResults<string>(2);
  recent.keep('a', 'A');
  recent.keep('b', 'B');
  recent.get('a');
  recent.keep('c', 'C');
  expect(['a', 'b', 'c'].map((key) => recent.get(key))).toEqual(['A', undefined, 'C']);
});
