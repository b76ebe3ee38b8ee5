/** Tests how many operations of a burst run at once. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LaunchPacer } from './launch-pacer.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function burst(count: number) {
  const pacer = new LaunchPacer();
  const begun: number[] = [];
  const ends: (() => void)[] = [];
  const launches = Array.from({ length: count }, (_, index) => () => {
    begun.push(index);
    return new Promise<void>((end) => ends.push(end));
  });
  for (const launch of launches) pacer.add(launch);
  return { pacer, begun, ends, launches };
}

test('an operation that ends makes room for the oldest one that still waits', async () => {
  const { pacer, begun, ends, launches } = burst(20);
  expect(begun).toHaveLength(16);
  for (const launch of launches.slice(16, 17)) pacer.remove(launch);
  ends[3]?.();
  await vi.advanceTimersByTimeAsync(0);
  expect(begun.slice(16)).toEqual([17]);
});

test('hung operations make room after a second, and not again when they end', async () => {
  const { begun, ends } = burst(100);
  await vi.advanceTimersByTimeAsync(1000);
  expect(begun).toHaveLength(32);
  for (const end of ends.slice(0, 16)) end();
  await vi.advanceTimersByTimeAsync(0);
  expect(begun).toHaveLength(32);
});
