import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { describeDuration, describeRoundTrip, formatDuration, parseDurationMs } from './duration.ts';

describe('durations', () => {
  test.each([
    ['0ms', 0],
    ['250ms', 250],
    ['10s', 10_000],
    ['1.5s', 1500],
    ['5min', 300_000],
    ['2h', 7_200_000],
    ['1d', 86_400_000],
    ['0.0004s', 0],
  ])('%s is %d milliseconds', (text, milliseconds) => {
    expect(parseDurationMs(text)).toBe(milliseconds);
  });

  test.each(['', '10', '10 s', '-1s', 's', '1m', '1sec', '1e3s', '.5s', '1.s', '10S', ' 10s', '10s ', '1h30min'])(
    'rejects %j',
    (text) => {
      expect(parseDurationMs(text)).toBeNull();
    },
  );

  test('rejects a duration whose milliseconds exceed the safe integer range', () => {
    expect(parseDurationMs(`${Number.MAX_SAFE_INTEGER}ms`)).toBe(Number.MAX_SAFE_INTEGER);
    expect(parseDurationMs(`${Number.MAX_SAFE_INTEGER}s`)).toBeNull();
    expect(parseDurationMs(`${'9'.repeat(400)}d`)).toBeNull();
  });

  test.each([
    [0, '0ms'],
    [90_000, '90s'],
    [60_000, '1min'],
    [3_600_000, '1h'],
    [86_400_000, '1d'],
    [86_400_001, '86400001ms'],
  ])('formats %d milliseconds as %s', (milliseconds, text) => {
    expect(formatDuration(milliseconds)).toBe(text);
  });

  test.each([
    [0, '0 ms'],
    [999, '999 ms'],
    [999.6, '1 s'],
    [2140, '2.1 s'],
    [9990, '10 s'],
    [12_400, '12 s'],
    [119_000, '119 s'],
    [170_000, '3 min'],
    [7_200_000, '2 h'],
    [9_000_000, '2.5 h'],
    [100_000_000, '28 h'],
    [400_000_000, '4.6 d'],
  ])('rounds %d milliseconds to %s', (milliseconds, text) => {
    expect(describeDuration(milliseconds)).toBe(text);
  });

  test.each([
    [182.4, '182 µs'],
    [1240, '1.24 ms'],
  ])('formats a round trip of %d µs as %s', (microseconds, text) => {
    expect(describeRoundTrip(microseconds)).toBe(text);
  });

  test('parsing a formatted duration returns the original value', () => {
    fc.assert(
      fc.property(fc.nat(), fc.constantFrom(1, 1000, 60_000, 3_600_000), (count, unitMs) => {
        const milliseconds = count * unitMs;
        expect(parseDurationMs(formatDuration(milliseconds))).toBe(milliseconds);
      }),
    );
  });
});
