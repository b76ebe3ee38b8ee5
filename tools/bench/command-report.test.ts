import { expect, test } from 'vitest';
import { excessiveGrowth, type Row, tableOf } from './command-report.ts';

const row = (command: string, tool: string, resources: number, wallMs: number): Row => ({
  ...{ command, tool, resources, wallMs },
  ...{ firstMs: 7, cpuMs: 5, peakMiB: 50, daemonCpuMs: 0, daemonPeakMiB: 90 },
});

test.each([
  ['twelvefold at ten times the size is allowed', 100, 120, []],
  ['more is not', 100, 121, ['wallMs of why (rest), from 10 to 100 resources']],
  ['the limit follows the sizes', 20, 25, ['wallMs of why (rest), from 10 to 20 resources']],
])('growth: %s', (_, resources, wallMs, expected) => {
  const rows = [row('why', 'rest', 10, 10), row('why', 'nyxctl', 10, 1), row('why', 'rest', resources, wallMs)];
  expect(excessiveGrowth(rows)).toEqual(expected);
});

test('the table keeps the rows of a command together, and compares each size with the one before', () => {
  const rows = [row('why', 'c', 1, 10), row('stop', 'c', 1, 1), row('why', 'c', 10, 20), row('why', 'c', 100, 60)];
  expect(tableOf(rows).split('\n').slice(2, -1)).toEqual([
    '| why | 1 | c | 7 | 10 | 5 | 50 | 0 |',
    '| why | 10 | c | 7 | 20 (×2.0) | 5 (×1.0) | 50 (×1.0) | 0 (×0.0) |',
    '| why | 100 | c | 7 | 60 (×3.0) | 5 (×1.0) | 50 (×1.0) | 0 (×0.0) |',
    '| stop | 1 | c | 7 | 1 | 5 | 50 | 0 |',
  ]);
});
