/**
 * Checks whether the history of a resource on a node confirms that it is stopped.
 *
 * It is stricter than `observe/resource-activity.ts`, where the configuration can make a failure ignored or expired. Only a
 * successful stop, or a probe that found the resource inactive, counts as confirmation. A recurring monitor that
 * returns "not running" is not enough, because parts of the resource may remain active until it is stopped.
 */
import type { OperationRecord } from '../model/history.ts';
import { changesResource, isProbe, judgeResult, OCF, plainExitCode, sortRecords } from './result-meaning.ts';

/**
 * Returns the latest record that gives information about the resource's state. Skips `role=Stopped` monitors that found
 * it stopped as expected.
 */
const latestOf = (records: readonly OperationRecord[]): OperationRecord | undefined =>
  sortRecords(records).findLast(
    (record) =>
      record.status !== 'cancelled' &&
      (changesResource(record.operation) || (record.operation === 'monitor' && !confirmsAbsence(record))),
  );

const confirmsAbsence = ({ intervalMs, expectedExitCode, exitCode, status }: OperationRecord): boolean =>
  intervalMs > 0 && expectedExitCode === OCF.notRunning && exitCode === OCF.notRunning && status === 'done';

/** True if the records of one resource on one node confirm that it is stopped. False if there are no records. */
export function hasSurelyStopped(records: readonly OperationRecord[]): boolean {
  const latest = latestOf(records);
  if (latest === undefined) return false;
  if (isProbe(latest)) {
    return (
      judgeResult(latest) === 'cannot-run' || (latest.status === 'done' && plainExitCode(latest) === OCF.notRunning)
    );
  }
  return latest.operation === 'stop' && latest.status === 'done' && latest.exitCode === OCF.ok;
}
