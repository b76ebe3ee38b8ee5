/**
 * Updates the operation history and fail counts with the result of an operation. The live cluster, which stores them in
 * its replicated state, and the simulator share this code.
 *
 * Only the latest record of each operation and interval is kept. An operation that changes the resource's state ends
 * its recurring monitors and removes their records. The record of a failed monitor survives a demotion, and also
 * survives a stop if its `on-fail` is `stop` or `standby`. A failed stop or a fatal start failure sets the fail count
 * to INFINITY, which bans the resource from the node until the failure is cleared.
 */
import type { FailCount, OperationRecord, ResourceHistory } from '../model/history.ts';
import { ON_FAIL_POLICIES } from '../model/on-fail.ts';
import type { OperationModel, ResourceAgent } from '../model/resource.ts';
import { addScores, INFINITY } from '../model/score.ts';
import { changesResource, judgeResult } from './result-meaning.ts';

/** The operation history and fail counts, as contained in every cluster model. */
export interface OperationHistory {
  readonly history: readonly ResourceHistory[];
  readonly failCounts: readonly FailCount[];
}

/** A finished operation. `resource` is the name under which the history records the resource. */
export interface EndedOperation extends Omit<OperationRecord, 'id' | 'callId' | 'lastChangeMs'> {
  /**
   * The ID of this execution, or of this series of executions of a recurring monitor. Defaults to an ID built from the
   * resource and operation.
   */
  readonly id?: string;
  readonly node: string;
  readonly resource: string;
  readonly agent: ResourceAgent | null;
}

/** The context in which a result is recorded. */
export interface RecordingRules {
  readonly nowMs: number;
  /** The call ID for the new history record. It must be higher than that of every operation that finished earlier. */
  readonly callId: number;
  readonly startFailureIsFatal: boolean;
  /** Whether the resource is managed. Failures of an unmanaged resource do not increase its fail count. */
  readonly managed: boolean;
  /**
   * The resource's configured operations. The failure of a monitor with `on-fail=stop` or `standby` stays in the
   * history after a stop, until it is cleared.
   */
  readonly operations?: readonly OperationModel[];
}

/**
 * Returns `known` with the result recorded as the resource's latest on that node, and with the fail count increased if
 * the operation failed.
 */
export function recordResult<Known extends OperationHistory>(
  known: Known,
  ended: EndedOperation,
  rules: RecordingRules,
): Known {
  const recorded = { ...known, history: withRecord(known.history, ended, rules) };
  return rules.managed && judgeResult(ended) === 'failed' ? countFailure(recorded, ended, rules) : recorded;
}

/**
 * True if the result repeats a monitor failure that is already recorded. A recurring monitor keeps running during
 * recovery and reports the same failure each time. Callers should skip such a result, so that one failure counts only
 * once.
 */
export const isRepeated = (known: OperationHistory, ended: EndedOperation): boolean =>
  ended.intervalMs > 0 &&
  known.history.some(
    (entry) =>
      isOf(entry, ended) &&
      entry.operations.some(
        ({ id, status, exitCode }) =>
          id === ended.id && status === ended.status && exitCode === ended.exitCode && judgeResult(ended) === 'failed',
      ),
  );

const isOf = (
  entry: { readonly node: string; readonly resource: string },
  { node, resource }: { readonly node: string; readonly resource: string },
): boolean => entry.node === node && entry.resource === resource;

function withRecord(
  history: readonly ResourceHistory[],
  ended: EndedOperation,
  { callId, nowMs, operations: configured = [] }: RecordingRules,
): readonly ResourceHistory[] {
  const { id, node, resource, agent, ...outcome } = ended;
  const record: OperationRecord = {
    ...outcome,
    id: id ?? `${resource}_${outcome.operation}_${outcome.intervalMs}`,
    callId,
    lastChangeMs: nowMs,
  };
  const index = history.findIndex((entry) => isOf(entry, ended));
  const entry = history[index];
  if (!entry) return [...history, { node, resource, ...(agent === null ? {} : { agent }), operations: [record] }];
  const isLasting = (each: OperationRecord): boolean =>
    ended.operation === 'stop' && judgeResult(each) === 'failed' && outlivesStop(configured, each.intervalMs);
  const before = entry.operations.map((each) =>
    isLasting(each) ? { ...each, id: `${resource}${KEPT_FAILURE}` } : each,
  );
  const operations = [...before.filter((each) => !isReplaced(each, ended)), record];
  return history.with(index, { ...entry, operations });
}

const outlivesStop = (configured: readonly OperationModel[], intervalMs: number): boolean =>
  intervalMs > 0 &&
  configured.some(
    (each) => each.intervalMs === intervalMs && each.onFail && ON_FAIL_POLICIES[each.onFail].survivesStop,
  );

const KEPT_FAILURE = '_last_failure_0';

/**
 * True for Pacemaker's `_last_failure_0` record, a copy of the last failure that later one-time operations do not
 * replace.
 */
export const isKeptFailure = (record: OperationRecord): boolean => record.id.endsWith(KEPT_FAILURE);

/** True for Pacemaker's `_last_0` record, which holds the latest one-time operation. */
const isLatestOneOff = (record: OperationRecord): boolean => record.id.endsWith('_last_0');

function isReplaced(record: OperationRecord, by: EndedOperation): boolean {
  const isSame = record.operation === by.operation && record.intervalMs === by.intervalMs;
  if (isKeptFailure(record)) return isSame && by.intervalMs > 0;
  // An earlier pending operation has either finished by now, or its result will never arrive.
  if (record.status === 'pending' && by.operation !== 'monitor') return true;
  if (isSame) return true;
  if (by.intervalMs === 0 && isLatestOneOff(record)) return true;
  // A demotion does not remove a failed record from the history, because the failed resource must still be stopped.
  if (by.operation === 'demote' && judgeResult(record) === 'failed') return false;
  return changesResource(by.operation) && record.intervalMs > 0;
}

function countFailure<Known extends OperationHistory>(
  known: Known,
  { node, resource, operation, intervalMs }: EndedOperation,
  { nowMs, startFailureIsFatal }: RecordingRules,
): Known {
  const isFatal = operation === 'stop' || (operation === 'start' && startFailureIsFatal);
  const index = known.failCounts.findIndex(
    (count) => isOf(count, { node, resource }) && count.operation === operation && count.intervalMs === intervalMs,
  );
  const before = known.failCounts[index]?.count ?? 0;
  const count = isFatal ? INFINITY : addScores(before, 1);
  const raised: FailCount = { node, resource, operation, intervalMs, count, lastFailureMs: nowMs };
  const failCounts = index === -1 ? [...known.failCounts, raised] : known.failCounts.with(index, raised);
  return { ...known, failCounts };
}

/** Selects failures by resource and node. An omitted field matches everything. */
export interface FailureSelection {
  readonly resource?: string;
  readonly node?: string;
}

/**
 * Returns `known` with the selected fail counts and last-failure records cleared. The records that determine the
 * resource's state are kept even if they failed, because a failed start may have left the resource partly active.
 */
export function forgetFailures<Known extends OperationHistory>(known: Known, selection: FailureSelection): Known {
  const isSelected = (entry: { readonly resource: string; readonly node: string }): boolean =>
    (selection.resource === undefined || entry.resource === selection.resource) &&
    (selection.node === undefined || entry.node === selection.node);
  return {
    ...known,
    failCounts: known.failCounts.filter((count) => !isSelected(count)),
    history: known.history.map((entry) => (isSelected(entry) ? withoutKeptFailures(entry) : entry)),
  };
}

const withoutKeptFailures = ({ earlierFailures: _, ...entry }: ResourceHistory): ResourceHistory => ({
  ...entry,
  operations: entry.operations.filter((record) => !isKeptFailure(record)),
});
