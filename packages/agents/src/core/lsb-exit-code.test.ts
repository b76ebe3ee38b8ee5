import { expect, test } from 'vitest';
import { lsbExitCode } from './lsb-exit-code.ts';

test.each([
  [0, 0],
  [1, 7],
  [2, 7],
  [3, 7],
  [4, 1],
  [5, 1],
  [150, 1],
])('maps LSB status code %i to OCF monitor exit code %i', (status, expected) => {
  expect(lsbExitCode('monitor', status)).toBe(expected);
});

test('treats "not running" as success for a stop but not for a start', () => {
  expect(lsbExitCode('stop', 7)).toBe(0);
  expect(lsbExitCode('start', 7)).toBe(7);
});

test('passes all other exit codes of start and stop through unchanged', () => {
  for (const action of ['start', 'stop']) {
    for (const code of [0, 1, 2, 3, 4, 5, 6]) expect(lsbExitCode(action, code)).toBe(code);
  }
});
