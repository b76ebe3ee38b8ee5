/** Damages the replica of a running manager, as a bug in Nyx would. */
import type { ClusterState } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';

/** From now on, a manager that finds a fault is not a violation. Applies to managers that start later, too. */
export function tolerateFaults(cluster: ManagedCluster): void {
  const onStep = ({ manager }: ManagedHost): void => {
    if (manager) manager.toleratesFaults = true;
  };
  for (const host of cluster.hosts) onStep(host);
  cluster.addChecker({ property: 'no property: this checker only tolerates faults', evaluations: 0, onStep });
}

/** `counter` makes the replica differ in a way that no invariant detects. `lineage` breaks an invariant. */
export function corrupt(cluster: ManagedCluster, { manager }: ManagedHost, part: string): void {
  assert(manager && (part === 'counter' || part === 'lineage'), 'a running manager and a known part are corrupted');
  tolerateFaults(cluster);
  const state = manager.core.state as ClusterState;
  if (part === 'lineage') state.committed.lineage = [];
  else state.callId += 1;
}
