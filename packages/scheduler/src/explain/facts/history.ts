/**
 * Lists the facts from the operation history: failures, active and promoted resources, in-flight actions and missing
 * probes.
 */

import { t } from '@nyx/foundation';
import { judgeResult } from '../../history/result.ts';
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { InFlightAction, OperationRecord, ResourceHistory } from '../../model/history.ts';
import type { Schedule } from '../../plan/schedule.ts';
import { allRecordsOf } from '../../state/history-index.ts';
import { stripInstance } from '../../state/names.ts';
import { operationWords, resultWords } from '../words.ts';
import type { Fact } from './fact.ts';

/** Returns the history facts of the model. `plan` supplies the current state of each resource. */
export function historyFacts(model: ClusterModel, plan: Schedule): readonly Fact[] {
  return [
    ...failureFacts(model),
    ...model.inFlight.map(inFlightFact),
    ...parameterFacts(model, plan),
    ...activeFacts(plan),
    ...unknownFacts(plan),
  ];
}

/** True if the operation failed, or if a probe reported that the resource cannot run on the node. */
const hasFailed = (record: OperationRecord): boolean => {
  const verdict = judgeResult(record);
  return verdict === 'failed' || verdict === 'cannot-run';
};

const isOf = (entry: { readonly node: string; readonly resource: string }, node: string, resource: string): boolean =>
  entry.node === node && stripInstance(entry.resource) === resource;

const asExpected = (record: OperationRecord): OperationRecord =>
  hasFailed(record) ? { ...record, status: 'done', exitCode: record.expectedExitCode } : record;

/** Returns one fact per resource and node that covers both its failed operations and its fail counts. */
function failureFacts(model: ClusterModel): readonly Fact[] {
  const pairs = new Map<string, { node: string; resource: string }>();
  const add = (node: string, id: string): void => {
    const resource = stripInstance(id);
    pairs.set(`${resource} on ${node}`, { node, resource });
  };
  for (const entry of model.history) if (entry.operations.some(hasFailed)) add(entry.node, entry.resource);
  for (const entry of model.failCounts) if (entry.count > 0) add(entry.node, entry.resource);
  return [...pairs.entries()].map(([key, { node, resource }]) => ({
    id: `failure of ${key}`,
    kind: 'failure',
    sentence: describeFailure(model, node, resource),
    resources: [resource],
    nodes: [node],
    without: (changed) => ({
      ...changed,
      failCounts: changed.failCounts.filter((entry) => !isOf(entry, node, resource)),
      history: changed.history.map((entry) =>
        isOf(entry, node, resource)
          ? { ...entry, earlierFailures: [], operations: entry.operations.map(asExpected) }
          : entry,
      ),
    }),
  }));
}

function describeFailure(model: ClusterModel, node: string, resource: string): string {
  const failed = model.history
    .filter((entry) => isOf(entry, node, resource))
    .flatMap((entry) => allRecordsOf(entry).filter(hasFailed));
  const count = model.failCounts
    .filter((entry) => isOf(entry, node, resource))
    .reduce((sum, entry) => Math.min(1_000_000, sum + entry.count), 0);
  const sentence = failCountWords(resource, node, count);
  const last = failed.toSorted((left, right) => right.callId - left.callId)[0];
  return last ? `${sentence} (${operationWords(last.operation)}: ${resultWords(last)})` : sentence;
}

function failCountWords(resource: string, node: string, count: number): string {
  if (count === 0) return t`${resource} failed on ${node}`;
  if (count === 1) return t`${resource} failed once on ${node}`;
  return count >= 1_000_000
    ? t`${resource} failed fatally on ${node}`
    : t`${resource} failed ${count} times on ${node}`;
}

function inFlightFact(action: InFlightAction, index: number): Fact {
  const what = action.resource === undefined ? 'fencing' : `${action.kind} of ${action.resource}`;
  const same = (other: InFlightAction): boolean => JSON.stringify(other) === JSON.stringify(action);
  return {
    id: `in-flight ${index} ${what} on ${action.node}`,
    kind: 'in-flight',
    sentence:
      action.resource === undefined
        ? t`fencing of ${action.node} is in progress`
        : t`${operationWords(action.kind)} of ${action.resource} on ${action.node} is in progress`,
    resources: action.resource === undefined ? [] : [stripInstance(action.resource)],
    nodes: [action.node],
    without: (model) => ({ ...model, inFlight: model.inFlight.filter((each) => !same(each)) }),
  };
}

/**
 * Returns, for each resource that the plan changes, a fact that stands for its recorded parameter digests. With that
 * fact removed, the scheduler no longer detects a parameter change.
 */
function parameterFacts(model: ClusterModel, plan: Schedule): readonly Fact[] {
  const changing = new Set(
    plan.summary.flatMap((entry) => (entry.resource === null ? [] : [stripInstance(entry.resource)])),
  );
  return model.history
    .filter((entry) => changing.has(stripInstance(entry.resource)))
    .filter((entry) => entry.operations.some((record) => record.digests !== undefined))
    .map(({ node, resource }) => ({
      id: `parameters of ${resource} on ${node}`,
      kind: 'parameters' as const,
      sentence: t`${resource} was started on ${node} with parameters that may differ from the current ones`,
      resources: [stripInstance(resource)],
      nodes: [node],
      without: (changed: ClusterModel) => withoutDigests(changed, node, resource),
    }));
}

function withoutDigests(model: ClusterModel, node: string, resource: string): ClusterModel {
  const changed = ({ startDigests: _start, ...entry }: ResourceHistory): ResourceHistory => ({
    ...entry,
    operations: entry.operations.map(({ digests: _, ...record }) => record),
  });
  return {
    ...model,
    history: model.history.map((entry) =>
      entry.node === node && entry.resource === resource ? changed(entry) : entry,
    ),
  };
}

const ended = (operation: string, callId: number, exitCode: number): OperationRecord => ({
  id: `${operation}-${callId}`,
  operation,
  intervalMs: 0,
  callId,
  status: 'done',
  exitCode,
  expectedExitCode: exitCode,
});

/** The history of a resource that was probed, found stopped and never started. */
const FOUND_STOPPED = [ended('monitor', 1, 7)];
const STARTED = [ended('monitor', 1, 7), ended('start', 2, 0)];

function activeFacts(plan: Schedule): readonly Fact[] {
  return plan.assignment.resources.flatMap(({ resource, currentNodes, currentRole }) =>
    currentNodes.flatMap((node) => {
      const base = stripInstance(resource);
      const leave = (kind: 'active' | 'promoted', sentence: string, records: readonly OperationRecord[]): Fact => ({
        id: `${kind} ${base} on ${node}`,
        kind,
        sentence,
        resources: [base],
        nodes: [node],
        without: (model) => ({
          ...model,
          history: model.history.map((entry) => (isOf(entry, node, base) ? { ...entry, operations: records } : entry)),
        }),
      });
      return [
        ...(currentRole === 'Promoted' ? [leave('promoted', t`${base} is promoted on ${node}`, STARTED)] : []),
        leave('active', t`${base} is active on ${node}`, FOUND_STOPPED),
      ];
    }),
  );
}

/** Returns a fact for each resource and node that has not been probed yet. */
function unknownFacts(plan: Schedule): readonly Fact[] {
  return plan.graph.actions.flatMap(({ kind, resource, node }) => {
    if (kind !== 'probe' || resource === null || node === null) return [];
    return [
      {
        id: `unknown-state ${resource} on ${node}`,
        kind: 'unknown-state' as const,
        sentence: t`${resource} has not been probed on ${node} yet`,
        resources: [stripInstance(resource)],
        nodes: [node],
        without: (model: ClusterModel) => ({
          ...model,
          history: [
            ...model.history.filter((entry) => entry.node !== node || entry.resource !== resource),
            { node, resource, operations: FOUND_STOPPED },
          ],
        }),
      },
    ];
  });
}
