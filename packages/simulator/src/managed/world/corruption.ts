/** Damages the replica of a running manager, as a bug in Nyx would. */
import type { ClusterState, ReportingData } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import type { SeededRandom } from '../../world/seeded-random.ts';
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

export function tolerateDamagedReporting(cluster: ManagedCluster): void {
  const onStep = ({ manager }: ManagedHost): void => {
    if (manager) manager.toleratesDamagedReporting = true;
  };
  for (const host of cluster.hosts) onStep(host);
  cluster.addChecker({ property: 'no property: this checker only tolerates damage', evaluations: 0, onStep });
}

const eachField = (data: ReportingData, value: () => unknown) =>
  Object.fromEntries(Object.keys(data).map((key) => [key, value()]));

/** Each returns the fields to overwrite. The first three leave valid data; the others make reporting code throw. */
export const REPORTING_DAMAGE: Readonly<Record<string, (data: ReportingData) => object>> = {
  'lacks its last event': ({ journal, lastSeq }) => ({
    journal: journal?.slice?.(0, -1),
    lastSeq: Math.max(0, lastSeq - 1),
  }),
  'has skipped event numbers': ({ lastSeq }) => ({ lastSeq: lastSeq + 7 }),
  'has forgotten everything': () => ({ journal: [], bookmarks: {}, incidents: [], pendingAlerts: [] }),
  'has null in each field': (data) => eachField(data, () => null),
  'has a list with null in each field': (data) => eachField(data, () => [null]),
  'has a text in each field': (data) => eachField(data, () => 'damaged'),
};

export function damageReporting({ manager }: ManagedHost, damage: string): void {
  if (manager) Object.assign(manager.reporting, REPORTING_DAMAGE[damage]?.(manager.reporting));
}

/** Damages the reporting part of one host until `endMs`, about once in twenty of its steps. */
export function keepDamagingReporting(cluster: ManagedCluster, random: SeededRandom, endMs: number): void {
  tolerateDamagedReporting(cluster);
  const victim = random.pick(cluster.hosts);
  const kinds = Object.keys(REPORTING_DAMAGE);
  const onStep = (host: ManagedHost): void => {
    if (host === victim && cluster.queue.nowMs < endMs && random.chance(0.05))
      damageReporting(host, random.pick(kinds));
  };
  cluster.addChecker({ property: 'no property: this checker only damages a member', evaluations: 0, onStep });
}
