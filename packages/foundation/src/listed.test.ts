import { expect, it } from 'vitest';
import { listed, listedInFull } from './listed.ts';

it.each([
  ['', '', ''],
  ['ab', 'a and b', 'a and b'],
  ['abc', 'a, b and c', 'a, b and c'],
  ['abcde', 'a, b, c and 2 more', 'a, b, c, d and e'],
])('names at most three of "%s", unless the full list is requested', (names, brief, full) => {
  expect([listed([...names]), listedInFull([...names])]).toEqual([brief, full]);
});
