/**
 * Resolves the effective settings of a resource's operation: interval, timeout, role and failure handling (`on-fail`).
 */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OnFail } from '../model/on-fail.ts';
import type { OperationModel, PrimitiveModel, ResourceAgent } from '../model/resource.ts';
import { holds } from '../rules/evaluate.ts';

/** Returns the enabled operation with the given name and interval, or `null`. */
export function findOperation(primitive: PrimitiveModel, name: string, intervalMs: number): OperationModel | null {
  return (
    primitive.operations.find(
      (operation) => operation.name === name && operation.intervalMs === intervalMs && operation.enabled !== false,
    ) ?? null
  );
}

/**
 * Returns the configured operation. A probe that is not configured falls back to the recurring monitor with the
 * shortest interval.
 */
export function settingsOf(primitive: PrimitiveModel, name: string, intervalMs: number): OperationModel | null {
  const exact = findOperation(primitive, name, intervalMs);
  if (exact || name !== 'monitor' || intervalMs !== 0) return exact;
  let shortest: OperationModel | null = null;
  for (const operation of primitive.operations) {
    if (operation.name !== 'monitor' || operation.enabled === false || operation.intervalMs <= 0) continue;
    if (!shortest || operation.intervalMs < shortest.intervalMs) shortest = operation;
  }
  return shortest;
}

/** Returns the `on-fail` that the operation defaults give an operation of the agent. */
export function defaultOnFail(
  model: ClusterModel,
  agent: ResourceAgent | undefined,
  name: string,
  intervalMs: number,
): OnFail | undefined {
  const { conditionalOnFail, operationDefaults, nowMs, timeZone } = model;
  if (!conditionalOnFail) return operationDefaults?.onFail;
  const context = { nowMs, timeZone, ...(agent ? { agent } : {}), operation: { name, intervalMs } };
  return conditionalOnFail.find(({ condition }) => condition === null || holds(condition, context))?.onFail;
}
