import { expect, test } from 'vitest';
import { StallMeter } from './stall-meter.ts';

test('each stall extends the timeout for its own lifetime, even after a worse one expires', () => {
  const meter = new StallMeter(100, 10);
  meter.observe(60, 0);
  expect(meter.timeoutMs(1)).toBe(190);
  meter.observe(20, 8000);
  expect(meter.timeoutMs(8001)).toBe(190);
  expect(meter.timeoutMs(10_001)).toBe(130);
  expect(meter.timeoutMs(18_001)).toBe(100);
});

test('a worse stall takes effect immediately, and the timeout never exceeds the cap', () => {
  const meter = new StallMeter(100, 10);
  meter.observe(20, 0);
  meter.observe(40, 1);
  expect(meter.timeoutMs(2)).toBe(160);
  meter.observe(5000, 3);
  expect(meter.timeoutMs(4)).toBe(meter.capMs);
});
