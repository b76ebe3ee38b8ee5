/**
 * Orders the stops of resources that were removed from the configuration. Their groups and constraints are gone, so a
 * plan stops them all at once. A disk under a mounted file system would then fail to stop, and its node would be
 * fenced.
 *
 * An action waits only for operations that are ready or in flight, so every wait ends.
 */

import { type ClusterConfiguration, primitiveOf, withoutNumber } from '@nyx/config';
import type { ClusterModel, GraphAction } from '@nyx/scheduler';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { findInstance } from '../../replicated/state/instance.ts';
import {
  mayBePromotedAt,
  operationsOnOnlineNodes,
  removedInstances,
  startParametersOf,
} from '../../replicated/state/instance-queries.ts';

const isEnding = ({ kind }: Pick<GraphAction, 'kind'>): boolean => kind === 'stop' || kind === 'demote';

/**
 * Returns the actions of `ready` that need not wait. Removed resources stop in the order of their last configuration,
 * and before their prerequisites that are still configured. A new resource is probed after the removed resources with the
 * same agent have stopped on that node: it may be one of them under a new name, and would be found running just before
 * it is stopped.
 */
export function inOrderOfRemoval(
  state: ClusterState,
  configuration: ClusterConfiguration,
  { inFlight }: ClusterModel,
  ready: readonly GraphAction[],
): readonly GraphAction[] {
  const removed = removedInstances(state, configuration);
  if (removed.length === 0) return ready;
  // The stop of a removed resource is not ready while another of its operations is in flight, but it follows that one.
  const busy = inFlight.flatMap(({ kind, resource, node }) =>
    kind !== 'monitor' && resource !== undefined && !primitiveOf(configuration, resource)
      ? [{ kind, resource, node }]
      : [],
  );
  const ending = [
    ...busy,
    ...operationsOnOnlineNodes(state).filter(isEnding),
    ...ready
      .filter(isEnding)
      .map(({ kind, recordedAs, node }) => ({ kind, resource: recordedAs ?? '', node: node ?? '' })),
  ];
  const endingIds = new Set(ending.map(({ resource }) => withoutNumber(resource)));
  const stopping = removed.filter((start) =>
    ending.some(({ resource, node }) => resource === start.resource && node === start.node),
  );
  const prerequisites = new Set(stopping.flatMap(({ startedWith }) => startedWith?.removal?.stopsBefore ?? []));
  // The plan treats all instances of a removed clone as one resource, and demotes them all while one is promoted.
  const demotions = ending.filter(
    ({ kind, resource, node }) => kind === 'demote' && mayBePromotedAt(state, resource, node),
  );
  const isNeedless = (resource: string, node: string): boolean =>
    !mayBePromotedAt(state, resource, node) && demotions.some((each) => each.resource === resource);
  return ready.filter((action) => {
    const { kind, recordedAs: resource, node } = action;
    if (resource === null || node === null) return true;
    const agent = primitiveOf(configuration, resource)?.primitive.agent;
    const start = startParametersOf(findInstance(state, resource, node));
    if (agent === undefined && kind === 'demote' && isNeedless(resource, node)) return false;
    if (agent === undefined) return !isEnding(action) || !start?.removal?.stopsAfter.some((id) => endingIds.has(id));
    if (isEnding(action)) return !prerequisites.has(withoutNumber(resource));
    const isNew = kind === 'probe' && start === null;
    return !isNew || !stopping.some((each) => each.node === node && each.startedWith?.agent === agent);
  });
}
