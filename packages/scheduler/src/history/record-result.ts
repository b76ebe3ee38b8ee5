/**
 * What the result of an operation does to the records and to the fail counts: the same in the live cluster, which keeps
 * them in its replicated state, and in a simulated one.
 *
 * Kept is the latest record of each operation and interval. An operation that changes the resource ends its recurring
 * monitors, so their records go with it; that of a failed one outlives a demotion, and a stop too where its `on-fail` asks for more
 * than a recovery. A failed start or stop counts so much that the node may not run the resource again before the failure is forgotten.
 */
import type { FailCount, OperationRecord, ResourceHistory } from '../model/history.ts';
import type { OperationModel, ResourceAgent } from '../model/resource.ts';
import { addScores, INFINITY } from '../model/score.ts';
import { changesResource, judgeResult } from './result.ts';

/** What is on record of operations. Every cluster model has it. */
export interface OperationHistory {
  readonly history: readonly ResourceHistory[];
  readonly failCounts: readonly FailCount[];
}

/** One operation that has ended, with the name under which history knows the resource. */
export interface EndedOperation extends Omit<OperationRecord, 'id' | 'callId' | 'lastChangeMs'> {
  /** The name of this run, or of this series of runs of a recurring monitor. Made from resource and operation where absent. */
  readonly id?: string;
  readonly node: string;
  readonly resource: string;
  readonly agent: ResourceAgent | null;
}

/** What holds when a result is recorded. */
export interface RecordingRules {
  readonly nowMs: number;
  /** Higher than that of all operations that ended before. */
  readonly callId: number;
  readonly startFailureIsFatal: boolean;
  /** Whether the resource is managed. Nobody was asked to keep an unmanaged one alive, so its failures do not count. */
  readonly managed: boolean;
  /** The resource's operations. No stop makes good the failure of a monitor with `on-fail` stop or standby: it stays on record until it is forgotten. */
  readonly operations?: readonly OperationModel[];
}

/** `known` with the operation's result as the latest of its resource there, and its failure counted. */
export function recordResult<Known extends OperationHistory>(
  known: Known,
  ended: EndedOperation,
  rules: RecordingRules,
): Known {
  const recorded = { ...known, history: withRecord(known.history, ended, rules) };
  return rules.managed && judgeResult(ended) === 'failed' ? countFailure(recorded, ended, rules) : recorded;
}

/**
 * Whether the result says again what is on record: a recurring monitor goes on while its resource is being recovered, and
 * finds the same failure each time. Such a result is to be passed over: one failure counts once.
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
  configured.some((each) => each.intervalMs === intervalMs && (each.onFail === 'stop' || each.onFail === 'standby'));

const KEPT_FAILURE = '_last_failure_0';

/** Whether the record is Pacemaker's duplicate of the last failure, which outlives what is run once afterwards. */
const isKeptFailure = (record: OperationRecord): boolean => record.id.endsWith(KEPT_FAILURE);

/** Whether the record is Pacemaker's single place for the latest one-off operation. */
const isLatestOneOff = (record: OperationRecord): boolean => record.id.endsWith('_last_0');

function isReplaced(record: OperationRecord, by: EndedOperation): boolean {
  const isSame = record.operation === by.operation && record.intervalMs === by.intervalMs;
  if (isKeptFailure(record)) return isSame && by.intervalMs > 0;
  // What was begun before has ended, or its end will not be heard of any more.
  if (record.status === 'pending' && by.operation !== 'monitor') return true;
  if (isSame) return true;
  if (by.intervalMs === 0 && isLatestOneOff(record)) return true;
  // A demotion makes no failure good: the resource has yet to be stopped for it.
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

/** Which failures are meant: those of one resource or of all, on one node or everywhere. */
export interface FailureSelection {
  readonly resource?: string;
  readonly node?: string;
}

/**
 * `known` without the selected failures: they count no more. The records that tell where the resource is stay, failed or not,
 * because what a failed start has left behind is still there.
 */
export function forgetFailures<Known extends OperationHistory>(known: Known, selection: FailureSelection): Known {
  const isSelected = (entry: { readonly resource: string; readonly node: string }): boolean =>
    (selection.resource === undefined || entry.resource === selection.resource) &&
    (selection.node === undefined || entry.node === selection.node);
  return {
    ...known,
    failCounts: known.failCounts.filter((count) => !isSelected(count)),
    history: known.history.map((entry) =>
      isSelected(entry) && entry.operations.some(isKeptFailure)
        ? { ...entry, operations: entry.operations.filter((record) => !isKeptFailure(record)) }
        : entry,
    ),
  };
}
