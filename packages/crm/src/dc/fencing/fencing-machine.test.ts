import { expect, test } from 'vitest';
import { backOffMs } from './fencing-machine.ts';

test('the backoff between fencing attempts grows up to 30 seconds', () => {
  const pauses = [1, 2, 3, 4, 10, 1000].map(backOffMs);
  expect(pauses).toEqual([...pauses].sort((left, right) => left - right));
  expect(Math.max(...pauses)).toBe(30_000);
});
