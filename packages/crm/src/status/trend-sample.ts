/** Counts nodes, resources and failures for the console's charts, from the records alone. */

import { withoutNumber } from '@nyx/config';
import type { TrendSample } from '@nyx/contract';
import { type ClusterState, isInStandby, onlineNames } from '../replicated/state/cluster-state.ts';
import type { Instance } from '../replicated/state/instance.ts';
import { isSuspected } from '../replicated/state/instance-queries.ts';

/** An instance that is being probed again counts as it was last seen. */
const isStarted = (instance: Instance): boolean =>
  ['started', 'promoting', 'promoted', 'demoting'].includes(instance.state) || isSuspected(instance);

/** `isCurrent` is false if `state` is only the last one that this node knew. No node counts as online then. */
export function countsOf(state: ClusterState, isCurrent: boolean): Omit<TrendSample, 'links'> {
  const online = isCurrent ? onlineNames(state) : [];
  const started = state.instances.filter((instance) => online.includes(instance.node) && isStarted(instance));
  return {
    nodesOnline: online.filter((name) => !isInStandby(state, name)).length,
    resourcesStarted: new Set(started.map(({ resource }) => withoutNumber(resource))).size,
    failures: state.instances.reduce((sum, { failures }) => sum + failures.length, 0),
  };
}
