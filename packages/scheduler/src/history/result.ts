/**
 * Classifies the result of an operation as expected, a probe finding or a failure, and checks whether a failure has
 * expired.
 *
 * `replay/history-replay.ts` derives the resource's role from results, and `record-result.ts` updates the fail counts.
 */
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

/** The fields of a history record that describe the operation's result. */
export type OperationEnd = Pick<
  OperationRecord,
  'operation' | 'intervalMs' | 'status' | 'exitCode' | 'expectedExitCode'
>;

/**
 * The classification of an operation result.
 *
 * - `nothing`: the operation is still pending or was canceled.
 * - `expected`: the operation returned the expected exit code.
 * - `found`: a probe found the resource in a different state than assumed. This is not a failure.
 * - `cannot-run`: a probe reported that the resource's software is not installed on the node.
 * - `failed`: anything else.
 */
export type ResultMeaning = 'nothing' | 'expected' | 'found' | 'cannot-run' | 'failed';

export const isProbe = ({ operation, intervalMs }: Pick<OperationRecord, 'operation' | 'intervalMs'>): boolean =>
  operation === 'monitor' && intervalMs === 0;

const CHANGES_RESOURCE = new Set(['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from']);

/**
 * True if the operation changes the resource's state. Such an operation also ends the resource's recurring monitors.
 */
export const changesResource = (operation: string): boolean => CHANGES_RESOURCE.has(operation);

/** Returns the exit code with the OCF "degraded" codes, which monitors report, mapped to their healthy equivalents. */
export function plainExitCode({ operation, exitCode }: Pick<OperationRecord, 'operation' | 'exitCode'>): number {
  if (exitCode === OCF.degraded && operation === 'monitor') return OCF.ok;
  return exitCode === OCF.degradedPromoted ? OCF.promoted : exitCode;
}

const FOUND_BY_PROBES: readonly number[] = [OCF.ok, OCF.notRunning, OCF.promoted];

export function judgeResult(end: OperationEnd): ResultMeaning {
  const { status, expectedExitCode } = end;
  const exitCode = plainExitCode(end);
  if (status === 'pending' || status === 'cancelled') return 'nothing';
  if (isProbe(end) && (status === 'not-installed' || exitCode === OCF.notInstalled)) return 'cannot-run';
  if (status !== 'done' && status !== 'error') return 'failed';
  if (exitCode === expectedExitCode) return 'expected';
  return isProbe(end) && FOUND_BY_PROBES.includes(exitCode) ? 'found' : 'failed';
}

/** True if a failure at `atMs` is older than the failure timeout. A timeout of 0 means that failures never expire. */
export const hasExpired = (atMs: number, failureTimeoutMs: number, nowMs: number): boolean =>
  failureTimeoutMs > 0 && nowMs > atMs + failureTimeoutMs;

/** Returns the records from earliest to latest. The sort is stable. */
export function sortRecords(records: readonly OperationRecord[]): readonly OperationRecord[] {
  // Notifications say nothing about the resource's state, and their call IDs do not reflect when they ran.
  return records
    .filter(({ operation }) => operation !== 'notify' && operation !== 'meta-data')
    .sort((left, right) => compareRecords(left, right, true));
}

/**
 * Returns a positive number if `left` happened after `right`, a negative one if before, and 0 if the order is unknown.
 */
export function compareRecords(left: OperationRecord, right: OperationRecord, sameNode: boolean): number {
  if (left === right) return 0;
  if (sameNode) {
    if (left.callId === -1 && right.callId === -1) return 0;
    if (left.callId >= 0 && left.callId < right.callId) return -1;
    if (right.callId >= 0 && left.callId > right.callId) return 1;
  }
  if (left.callId >= 0 && right.callId >= 0 && (!sameNode || left.callId === right.callId)) {
    const difference = (left.lastChangeMs ?? -1) - (right.lastChangeMs ?? -1);
    return left.lastChangeMs !== undefined && difference < 0
      ? -1
      : right.lastChangeMs !== undefined && difference > 0
        ? 1
        : 0;
  }
  return comparePending(left, right);
}

/** Compares two records by their transition numbers, as far as possible, when at least one is still pending. */
export function comparePending(left: OperationRecord, right: OperationRecord): number {
  const a = left.transition;
  const b = right.transition;
  if (!a || !b || a.uuid !== b.uuid || a.transition === b.transition) {
    if (right.callId === -1) return -1;
    return left.callId === -1 ? 1 : 0;
  }
  if ((a.transition >= 0 && a.transition < b.transition) || b.transition === -1) return -1;
  return 1;
}
