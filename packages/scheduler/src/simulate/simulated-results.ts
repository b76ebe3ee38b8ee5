/** Records simulated operation results in a model, using the model's own time, and simulates cleanups. */
import { type EndedOperation, type FailureSelection, forgetFailures, recordResult } from '../history/record-result.ts';
import { judgeResult } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import { findPrimitive } from './model-names.ts';

/**
 * Returns the model with the result recorded as the resource's latest on that node, and with the fail count increased
 * if the operation failed.
 */
export const endOperation = (model: ClusterModel, ended: EndedOperation): ClusterModel =>
  recordResult(model, ended, {
    nowMs: model.nowMs,
    callId: nextCallId(model),
    startFailureIsFatal: model.options.startFailureIsFatal,
    managed: true,
    operations: findPrimitive(model, ended.resource)?.primitive.operations ?? [],
  });

/** Returns a call ID higher than any in the history, so that a new record sorts after all existing ones. */
const nextCallId = (model: ClusterModel): number =>
  model.history.reduce(
    (highest, entry) => entry.operations.reduce((most, { callId }) => Math.max(most, callId), highest),
    0,
  ) + 1;

/**
 * Returns the model with every pending operation recorded as successful. A pending operation without a call ID gets a
 * new one, which makes it the latest record on its node.
 */
export function endPending(model: ClusterModel): ClusterModel {
  const isPending = ({ status }: OperationRecord): boolean => status === 'pending';
  if (!model.history.some(({ operations }) => operations.some(isPending))) return model;
  const latest = nextCallId(model);
  const end = (record: OperationRecord): OperationRecord =>
    isPending(record)
      ? {
          ...record,
          callId: record.callId === -1 ? latest : record.callId,
          status: 'done',
          exitCode: record.expectedExitCode,
          lastChangeMs: model.nowMs,
        }
      : record;
  return {
    ...model,
    history: model.history.map((entry) =>
      entry.operations.some(isPending) ? { ...entry, operations: entry.operations.map(end) } : entry,
    ),
  };
}

/**
 * Returns the model after a cleanup of the resource. A live cluster would probe the resource again. A simulation
 * cannot, so it drops the failed records and falls back to the state before them.
 */
export function cleanUp(model: ClusterModel, failures: FailureSelection & { readonly resource: string }): ClusterModel {
  const forgotten = forgetFailures(model, failures);
  return {
    ...forgotten,
    history: forgotten.history.map((entry) =>
      entry.resource === failures.resource && (failures.node === undefined || entry.node === failures.node)
        ? { ...entry, operations: entry.operations.filter((record) => judgeResult(record) !== 'failed') }
        : entry,
    ),
  };
}
