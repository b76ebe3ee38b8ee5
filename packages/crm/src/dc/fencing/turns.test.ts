import fc from 'fast-check';
import { expect, test } from 'vitest';
import { nextAttemptMs, windowEndMs } from './turns.ts';

test("no order is sent while an order from the peer's turn can still take effect", () => {
  const side = fc.record({ offMs: fc.integer({ min: 1, max: 20_000 }), readyMs: fc.nat({ max: 200_000 }) });
  fc.assert(
    fc.property(side, side, (first, second) => {
      const window = { windowMs: 3000, responseMs: 700 };
      const roundMs = 2 * window.windowMs + first.offMs + second.offMs;
      const spanOf = ({ offMs, readyMs }: typeof first, firstMs: number) => {
        const turns = { ...window, roundMs, firstMs };
        const fromMs = nextAttemptMs(turns, readyMs);
        expect(fromMs).toBeGreaterThanOrEqual(readyMs);
        return { fromMs, untilMs: windowEndMs(turns, fromMs) + offMs };
      };
      const [one, other] = [spanOf(first, 0), spanOf(second, window.windowMs + first.offMs)];
      expect(one.untilMs <= other.fromMs || other.untilMs <= one.fromMs).toBe(true);
    }),
  );
});
