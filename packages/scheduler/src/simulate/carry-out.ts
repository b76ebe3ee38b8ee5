/** Simulates the effect of a single action on the model. */
import { type EndedOperation, forgetFailures, isKeptFailure } from '../history/record-result.ts';
import { judgeResult } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { NodeModel } from '../model/node.ts';
import type { GraphAction } from '../plan/schedule.ts';
import { withoutNodeState } from './forget-node.ts';
import type { OperationOutcome } from './injection.ts';
import { findPrimitive } from './model-names.ts';
import { endOperation } from './simulated-results.ts';

export interface Carried {
  readonly model: ClusterModel;
  readonly failed: boolean;
  /** The injected result that the simulation used instead of the operation's expected result, if any. */
  readonly given?: OperationOutcome;
}

interface Assumptions {
  readonly failures?: readonly OperationOutcome[];
  readonly fencingFails?: readonly string[];
  readonly aftermath?: boolean;
}

/** Returns the model after the action, and whether the action failed. */
export function carryOut(model: ClusterModel, action: GraphAction, assumptions: Assumptions): Carried {
  switch (action.kind) {
    case 'pseudo':
    case 'notify':
      return { model, failed: false };
    case 'fence':
      return fence(model, action, assumptions.fencingFails ?? []);
    case 'shutdown':
      return { model: assumptions.aftermath === false ? model : leave(model, action.node), failed: false };
    case 'clearFailCount':
      return { model: withoutFailures(model, action), failed: false };
    case 'deleteHistory':
      return { model: withoutHistory(model, action), failed: false };
    case 'cancel':
      return { model: withoutRecurring(model, action), failed: false };
    default:
      return operate(model, action, assumptions.failures ?? []);
  }
}

const withNode = (model: ClusterModel, name: string, change: (node: NodeModel) => NodeModel): ClusterModel => ({
  ...model,
  nodes: model.nodes.map((node) => (node.name === name ? change(node) : node)),
});

function fence(model: ClusterModel, { node: target, operation }: GraphAction, failing: readonly string[]): Carried {
  if (target === null || failing.includes(target)) return { model, failed: true };
  if (operation === 'on') {
    const unfencedAt = Math.floor(model.nowMs / 1000);
    return { model: withNode(model, target, (node) => ({ ...node, unfencedAt })), failed: false };
  }
  return { model: leave(model, target), failed: false };
}

/** Marks the node as cleanly down, after a shutdown or successful fencing, and clears its state. */
function leave(model: ClusterModel, name: string | null): ClusterModel {
  if (name === null) return model;
  return withNode(withoutNodeState(model, name), name, (node) => {
    const { fenceRequested: _request, ...rest } = node;
    return { ...rest, presence: 'left', shutdownRequested: false };
  });
}

const isOfAction = (entry: { readonly node: string; readonly resource: string }, action: GraphAction): boolean =>
  entry.node === action.node && entry.resource === action.recordedAs;

const withoutFailures = (model: ClusterModel, { recordedAs, node }: GraphAction): ClusterModel =>
  recordedAs === null ? model : forgetFailures(model, { resource: recordedAs, ...(node === null ? {} : { node }) });

const withoutHistory = (model: ClusterModel, action: GraphAction): ClusterModel => ({
  ...model,
  history: model.history.filter((entry) => !isOfAction(entry, action)),
});

/** The last failure stays, because it may be the only evidence that an unmanaged resource has crashed. */
const withoutRecurring = (model: ClusterModel, action: GraphAction): ClusterModel => ({
  ...model,
  history: model.history.map((entry) =>
    isOfAction(entry, action)
      ? {
          ...entry,
          operations: entry.operations.filter(
            (record) =>
              isKeptFailure(record) || record.operation !== action.operation || record.intervalMs !== action.intervalMs,
          ),
        }
      : entry,
  ),
});

function operate(model: ClusterModel, action: GraphAction, failures: readonly OperationOutcome[]): Carried {
  const { node, resource, recordedAs, intervalMs, operation } = action;
  if (node === null || resource === null || recordedAs === null) return { model, failed: false };
  const base = stripInstance(resource);
  const given = failures.find(
    (outcome) =>
      (outcome.resource === resource || outcome.resource === base) &&
      outcome.node === node &&
      outcome.operation === operation &&
      outcome.intervalMs === intervalMs,
  );
  const ended: EndedOperation = {
    node,
    resource: recordedAs,
    agent: findPrimitive(model, resource)?.primitive.agent ?? null,
    operation,
    intervalMs,
    status: given?.status ?? 'done',
    exitCode: given?.exitCode ?? action.expectedExitCode,
    expectedExitCode: action.expectedExitCode,
    ...(action.digests === null ? {} : { digests: action.digests }),
    ...(action.migrateSource === null ? {} : { migrateSource: action.migrateSource }),
    ...(action.migrateTarget === null ? {} : { migrateTarget: action.migrateTarget }),
  };
  // An unexpected probe result is not a resource failure, but it invalidates the actions that depend on the probe.
  return { model: endOperation(model, ended), failed: judgeResult(ended) !== 'expected', ...(given ? { given } : {}) };
}
