/**
 * What waits while resources are stopped that the configuration has no more. Their groups and constraints are gone with them, so a plan has them all stop at
 * once: a disk below a file system that is in use would fail to, and its node be isolated for that.
 *
 * Only what is under way or can begin is waited for, so each wait ends with an operation.
 */
import type { GraphAction } from '@nyx/scheduler';
import { type ClusterConfiguration, primitiveOf, withoutNumber } from '../../configuration/index.ts';
import { findInstance } from '../instances/instance.ts';
import { mayBePromotedAt, operationsInFlight, removedInstances, startParametersOf } from '../instances/queries.ts';
import { type ClusterState, counts, findNode } from '../state/cluster-state.ts';

const isEnding = ({ kind }: Pick<GraphAction, 'kind'>): boolean => kind === 'stop' || kind === 'demote';

/**
 * Those of `ready` that need not wait. What is gone stops after what stopped before it by its last configuration. What is new is looked for once all
 * that is gone and has its agent has stopped on that node: it may be the same under another name, and would be found running just before its end.
 */
export function inOrderOfRemoval(
  state: ClusterState,
  configuration: ClusterConfiguration,
  ready: readonly GraphAction[],
): readonly GraphAction[] {
  const removed = removedInstances(state, configuration);
  if (removed.length === 0) return ready;
  const underWay = operationsInFlight(state).filter(({ node }) => {
    const record = findNode(state, node);
    return record !== undefined && counts(record);
  });
  const ending = [
    ...underWay.filter(isEnding),
    ...ready
      .filter(isEnding)
      .map(({ kind, recordedAs, node }) => ({ kind, resource: recordedAs ?? '', node: node ?? '' })),
  ];
  const endingIds = new Set(ending.map(({ resource }) => withoutNumber(resource)));
  const going = removed.filter((start) =>
    ending.some(({ resource, node }) => resource === start.resource && node === start.node),
  );
  // To a plan all instances of what is gone are one resource: it has them all demoted for as long as one is promoted.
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
    const isNew = kind === 'probe' && start === null;
    return !isNew || !going.some((each) => each.node === node && each.startedWith?.agent === agent);
  });
}
