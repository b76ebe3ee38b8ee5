import { afterEach, expect, test, vi } from 'vitest';
import { QueryBudget } from './query-budget.ts';

afterEach(() => void vi.useRealTimers());

test.each([0.1, 1, 30])('endless queries of %d ms get a fifth of the time, in turns', (costMs) => {
  vi.useFakeTimers({ now: 0 });
  let busyMs = 0;
  const nowMs = (): number => Date.now() + busyMs;
  const budget = new QueryBudget({ nowMs });
  const served: number[] = [];
  const flood = (client: number): void => {
    const work = (): void => {
      busyMs += costMs;
      served.push(client);
    };
    if (budget.tryRun(work)) flood(client);
    else budget.enqueue(work, () => flood(client));
  };
  for (const client of [1, 2, 3]) flood(client);
  vi.advanceTimersByTime(5000);
  expect(busyMs / nowMs()).toBeGreaterThan(0.1);
  expect(busyMs / nowMs()).toBeLessThan(0.21);
  expect(served.slice(-6).sort()).toEqual([1, 1, 2, 2, 3, 3]);
});
