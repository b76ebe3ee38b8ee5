import type { LinkView } from '@nyx/membership/client';
import { afterEach, expect, it, vi } from 'vitest';
import { watchAbsentKernels } from '../../src/io/absent-kernels.ts';

afterEach(() => void vi.useRealTimers());

it('reports each change of the absent peers whose kernels answer, but not on a loopback link', async () => {
  vi.useFakeTimers();
  const addresses = { beta: '10.0.1.2', gamma: '10.0.1.3', delta: '127.0.0.4' };
  const links = Object.entries(addresses).map(([peer, peerAddress]) => ({ peer, peerAddress }) as LinkView);
  let alive = [addresses.beta, addresses.delta];
  const reports: (readonly string[])[] = [];
  const stop = watchAbsentKernels(
    { kernelAnswer: async (asked) => (asked.some((address) => alive.includes(address)) ? 'answers' : 'unknown') },
    () => links,
    (answering) => reports.push(answering),
  );
  await vi.advanceTimersByTimeAsync(10_000);
  alive = [];
  await vi.advanceTimersByTimeAsync(10_000);
  stop();
  expect(reports).toEqual([['beta'], []]);
});
