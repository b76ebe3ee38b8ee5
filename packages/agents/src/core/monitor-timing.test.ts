import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { alignedWaitMs } from './monitor-timing.ts';

test('an aligned monitor runs at the first whole interval from its origin that is not too early', () => {
  const time = fc.integer({ min: 1, max: 86_400_000 });
  fc.assert(
    fc.property(time, time, time, time, (intervalMs, intervalOriginMs, nowMs, earliestMs) => {
      const waitMs = alignedWaitMs({ intervalMs, intervalOriginMs }, nowMs, earliestMs);
      expect(Math.abs(nowMs + waitMs - intervalOriginMs) % intervalMs).toBe(0);
      expect(Math.floor((waitMs - earliestMs) / intervalMs)).toBe(0);
    }),
  );
});
