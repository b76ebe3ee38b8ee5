import { expect, test } from 'vitest';
import type { OperationRequest, OperationResult, OperationStatus } from '../contract.ts';
import { isRecurringFailure, recurringReportCause } from './recurring-report.ts';

const request = (expectedExitCodes?: readonly number[]): OperationRequest => ({
  operationId: 'one',
  resource: 'res',
  agent: 'ocf:t:T',
  action: 'monitor',
  intervalMs: 10,
  timeoutMs: 10,
  parameters: {},
  node: { name: 'alpha', id: 1 },
  ...(expectedExitCodes ? { expectedExitCodes } : {}),
});
const result = (status: OperationStatus, exitCode: number): OperationResult => ({
  operationId: 'one',
  resource: 'res',
  action: 'monitor',
  intervalMs: 10,
  status,
  exitCode,
  exitReason: '',
  stdoutTail: '',
  stderrTail: '',
  durationMs: 0,
});

test.each<[string, OperationResult | null, OperationResult, number[] | undefined, string | null]>([
  ['a first success is reported', null, result('done', 0), undefined, 'first'],
  ['a first failure is reported as the first result', null, result('done', 7), undefined, 'first'],
  ['a repeated success is not reported', result('done', 0), result('done', 0), undefined, null],
  ['a new exit code is a change', result('done', 0), result('done', 7), undefined, 'changed'],
  ['a repeated failure is reported again', result('done', 7), result('done', 7), undefined, 'failed'],
  ['a new status alone is a change', result('done', 1), result('timed-out', 1), undefined, 'changed'],
  ['a repeated timeout is a failure', result('timed-out', 1), result('timed-out', 1), undefined, 'failed'],
  ['a recovery is a change', result('done', 7), result('done', 0), undefined, 'changed'],
  ['becoming degraded is a change', result('done', 0), result('done', 190), undefined, 'changed'],
  ['staying degraded is not a failure', result('done', 190), result('done', 190), undefined, null],
  ['an expected exit code is a success', result('done', 8), result('done', 8), [8], null],
  ['an unexpected 0 is a failure', result('done', 0), result('done', 0), [8], 'failed'],
  ['a canceled first run is not reported', null, result('cancelled', 1), undefined, null],
  ['a cancellation is not a change', result('done', 0), result('cancelled', 1), undefined, null],
])('%s', (_, previous, next, expected, cause) => {
  expect(recurringReportCause(request(expected), previous, next)).toBe(cause);
});

test('a degraded result is not a failure, but a missing agent is', () => {
  expect(isRecurringFailure(request(), result('done', 190))).toBe(false);
  expect(isRecurringFailure(request([8]), result('done', 191))).toBe(false);
  expect(isRecurringFailure(request(), result('not-installed', 5))).toBe(true);
});
