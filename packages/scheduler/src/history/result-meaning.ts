/** Says what the result of one operation means, by the exit codes of the OCF resource agent API. */

import type { OperationRecord } from '../model/history.ts';

/** OCF exit codes by name. */
export const OCF = {
  ok: 0,
  error: 1,
  invalidParameter: 2,
  unimplemented: 3,
  insufficientPrivileges: 4,
  notInstalled: 5,
  notConfigured: 6,
  notRunning: 7,
  promoted: 8,
  failedPromoted: 9,
  degraded: 190,
  degradedPromoted: 191,
} as const;

/** The exit code with which the driver of a database asks for a new copy of its data. A cleanup alone would fail again. */
export const NEEDS_COPY = 90;

type Outcome = Pick<OperationRecord, 'operation' | 'intervalMs' | 'status' | 'exitCode' | 'expectedExitCode'>;

/**
 * - `nothing`: the operation is pending or was canceled.
 * - `expected`: the agent returned the expected exit code.
 * - `found`: a probe found a healthy state other than the assumed one.
 * - `cannot-run`: a probe found that the resource's software is not installed.
 * - `failed`: anything else.
 */
export type ResultMeaning = 'nothing' | 'expected' | 'found' | 'cannot-run' | 'failed';

export const isProbe = ({ operation, intervalMs }: Pick<Outcome, 'operation' | 'intervalMs'>): boolean =>
  operation === 'monitor' && intervalMs === 0;

const CHANGING: ReadonlySet<string> = new Set(['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from']);

/** True if the operation changes the resource's state, and thereby ends its recurring monitors. */
export const changesResource = (operation: string): boolean => CHANGING.has(operation);

const WITHOUT_DEGRADATION: ReadonlyMap<number, number> = new Map([
  [OCF.degraded, OCF.ok],
  [OCF.degradedPromoted, OCF.promoted],
]);

/** Returns the exit code. A monitor that reports a degraded resource gets the code of the healthy one. */
export const plainExitCode = ({ operation, exitCode }: Pick<Outcome, 'operation' | 'exitCode'>): number =>
  operation === 'monitor' ? (WITHOUT_DEGRADATION.get(exitCode) ?? exitCode) : exitCode;

const HEALTHY_STATES: readonly number[] = [OCF.ok, OCF.notRunning, OCF.promoted];

export function judgeResult(outcome: Outcome): ResultMeaning {
  const { status, expectedExitCode } = outcome;
  if (status === 'pending' || status === 'cancelled') return 'nothing';
  const exitCode = plainExitCode(outcome);
  const isMissing = status === 'not-installed' || (status === 'done' && exitCode === OCF.notInstalled);
  if (isProbe(outcome) && isMissing) return 'cannot-run';
  if (status !== 'done') return 'failed';
  if (exitCode === expectedExitCode) return 'expected';
  return isProbe(outcome) && HEALTHY_STATES.includes(exitCode) ? 'found' : 'failed';
}

/** True if the result says that the agent cannot work on its node, so that another attempt there is futile. */
export const isHardError = ({ status, exitCode }: Outcome): boolean =>
  status === 'done' ? exitCode >= OCF.invalidParameter && exitCode <= OCF.notConfigured : status === 'not-installed';

/** A record without a call ID belongs to an operation that has not finished, so it is the latest. */
const positionOf = ({ callId }: OperationRecord): number => (callId < 0 ? Number.MAX_SAFE_INTEGER : callId);

/** Returns the records of one node from earliest to latest. The results of a recurring monitor can share a call ID. */
export const sortRecords = (records: readonly OperationRecord[]): readonly OperationRecord[] =>
  records.length < 2
    ? records
    : records.toSorted(
        (left, right) => positionOf(left) - positionOf(right) || (left.lastChangeMs ?? 0) - (right.lastChangeMs ?? 0),
      );
