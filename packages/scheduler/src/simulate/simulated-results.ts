/**
 * Ends operations in a model that stands for the live cluster, at the model's own time, and forgets their failures.
 */
import { type EndedOperation, type FailureSelection, forgetFailures, recordResult } from '../history/record-result.ts';
import { judgeResult } from '../history/result.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import { findPrimitive } from './model-names.ts';

/** The model with the operation's result as the latest of its resource there, and its failure counted. */
export const endOperation = (model: ClusterModel, ended: EndedOperation): ClusterModel =>
  recordResult(model, ended, {
    nowMs: model.nowMs,
    callId: nextCallId(model),
    startFailureIsFatal: model.options.startFailureIsFatal,
    managed: true,
    operations: findPrimitive(model, ended.resource)?.primitive.operations ?? [],
  });

/** One more than the latest call on any node, so that what is recorded now is later than all before. */
const nextCallId = (model: ClusterModel): number =>
  model.history.reduce(
    (highest, entry) => entry.operations.reduce((most, { callId }) => Math.max(most, callId), highest),
    0,
  ) + 1;

/** The model with every pending operation ended as expected: where nothing overtook it, as the latest of its node. */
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
 * The model after a cleanup of the resource. The live cluster asks its agents anew; here nobody can be asked, so what was
 * known before the failures holds again.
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
