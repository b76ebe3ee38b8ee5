/**
 * Resolves the effective settings of a resource's operation: interval, timeout, role and failure handling (`on-fail`).
 */
import type { ClusterModel } from '../model/cluster-model.ts';
import { isOnFail, ON_FAIL_POLICIES, type OnFail } from '../model/on-fail.ts';
import type { OperationModel, PrimitiveModel, ResourceAgent } from '../model/resource.ts';
import { holds } from '../rules/evaluate.ts';
import { type Cluster, type Resource, ROLE, type RoleRank } from './cluster.ts';
import { rankOf } from './meta.ts';

/** The ways to handle a failure, from least to most severe. */
export const HANDLING = {
  ignore: 0,
  demote: 1,
  restart: 2,
  ban: 3,
  block: 4,
  stop: 5,
  standby: 6,
  fence: 7,
} as const;
export type Handling = (typeof HANDLING)[keyof typeof HANDLING];

const HANDLING_OF: Readonly<Record<OnFail, Handling>> = {
  ignore: HANDLING.ignore,
  block: HANDLING.block,
  demote: HANDLING.demote,
  stop: HANDLING.stop,
  restart: HANDLING.restart,
  standby: HANDLING.standby,
  fence: HANDLING.fence,
};

/** True if a failure that is handled this way stays in effect when the resource is probed again. */
export const survivesProbe = (handling: Handling): boolean =>
  Object.entries(HANDLING_OF).some(
    ([policy, its]) => its === handling && isOnFail(policy) && ON_FAIL_POLICIES[policy].survivesProbe,
  );

export interface FailureHandling {
  readonly handling: Handling;
  readonly roleAfter: RoleRank;
}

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

function configuredOnFail(cluster: Cluster, resource: Resource, name: string, intervalMs: number): OnFail | undefined {
  // The `on-fail` setting still applies to a recorded failure after the operation has been disabled.
  const operation = resource.model?.operations.find((each) => each.name === name && each.intervalMs === intervalMs);
  let onFail = operation?.onFail ?? defaultOnFail(cluster.model, resource.model?.agent, name, intervalMs);
  if (name === 'stop' && (onFail === 'standby' || onFail === 'demote' || onFail === 'stop')) onFail = undefined;
  if (name === 'demote' && operation?.onFail === undefined) {
    const monitor = resource.model?.operations.find(
      (each) =>
        each.name === 'monitor' &&
        each.enabled !== false &&
        each.role === 'Promoted' &&
        each.intervalMs > 0 &&
        each.onFail &&
        !each.onFailInMeta,
    );
    if (monitor?.onFail !== undefined && monitor.onFail !== 'demote') onFail = monitor.onFail;
  }
  if (onFail === 'demote') {
    const promotedMonitor = name === 'monitor' && intervalMs !== 0 && operation?.role === 'Promoted';
    if (!(operation && name === 'promote') && !promotedMonitor) onFail = undefined;
  }
  return onFail;
}

/** Returns how a failure of the operation is handled, and the resource's role afterward. */
export function failureHandling(
  cluster: Cluster,
  resource: Resource,
  name: string,
  intervalMs: number,
): FailureHandling {
  const handling = handlingOf(cluster, resource, name, intervalMs);
  return { handling, roleAfter: roleAfterFailure(resource, name, handling) };
}

function handlingOf(cluster: Cluster, resource: Resource, name: string, intervalMs: number): Handling {
  const { fencingEnabled } = cluster.model.options;
  const onFail = configuredOnFail(cluster, resource, name, intervalMs);
  if (onFail === 'fence' && !fencingEnabled) return HANDLING.stop;
  if (onFail !== undefined) return HANDLING_OF[onFail];
  if (name === 'stop') return fencingEnabled ? HANDLING.fence : HANDLING.block;
  return HANDLING.restart;
}

function roleAfterFailure(resource: Resource, name: string, handling: Handling): RoleRank {
  if (handling === HANDLING.stop) return ROLE.stopped;
  const operation = resource.model?.operations.find((each) => each.name === name);
  const configured = rankOf(operation?.meta?.['role-after-failure'] ?? operation?.meta?.role_after_failure);
  if (configured !== ROLE.unknown) return configured;
  return name === 'promote' ? ROLE.unpromoted : ROLE.started;
}
