/** Chooses the response to a failed operation. See "Operations and monitors" in `docs/reference/configuration.md`. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import type { NodeModel } from '../model/node.ts';
import type { OnFail } from '../model/on-fail.ts';
import type { OperationModel, PrimitiveModel } from '../model/resource.ts';

type OperationName = Pick<OperationRecord, 'operation' | 'intervalMs'>;

/** Returns the `on-fail` that the configuration gives the operation. */
export function configuredOnFail(
  { operations }: PrimitiveModel,
  { operation, intervalMs = 0 }: Partial<OperationName>,
): OnFail | undefined {
  if (operation === undefined) return undefined;
  const own = operations.find((each) => each.name === operation && each.intervalMs === intervalMs);
  const inherited = operation === 'demote' ? operations.find(lendsPolicyToDemotion)?.onFail : undefined;
  const onFail = own?.onFail ?? inherited;
  return onFail === 'demote' && !isRecoverableByDemotion(own) ? undefined : onFail;
}

const isMonitorOfPromoted = ({ name, role, intervalMs }: OperationModel): boolean =>
  name === 'monitor' && role === 'Promoted' && intervalMs > 0;

const lendsPolicyToDemotion = (each: OperationModel): boolean => isMonitorOfPromoted(each) && each.onFail !== undefined;

const isRecoverableByDemotion = (operation: OperationModel | undefined): boolean =>
  operation !== undefined && (operation.name === 'promote' || isMonitorOfPromoted(operation));

/** Returns the response that takes effect on the node. */
export function effectiveOnFail(
  model: ClusterModel,
  node: NodeModel,
  primitive: PrimitiveModel,
  failed: OperationName,
): OnFail {
  const configured = configuredOnFail(primitive, failed);
  const { fencingEnabled } = model.options;
  if (failed.operation !== 'stop')
    return configured === 'fence' && !fencingEnabled ? 'stop' : (configured ?? 'restart');
  // The other responses begin with the stop that has just failed.
  if (configured === 'ignore' || configured === 'block') return configured;
  return fencingEnabled && !node.blocksOnFailedStop ? 'fence' : 'block';
}
