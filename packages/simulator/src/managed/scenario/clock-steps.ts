/** Steps the hosts' wall clocks, as a time server or an operator does. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';

/** Until `untilMs`, sets random clocks forward or back within the cluster's largest skew. They stay wrong afterward. */
export function stepClocks(cluster: ManagedCluster, random: SeededRandom, untilMs: number): void {
  const { queue, terms } = cluster;
  if (terms.clockSkewMaxMs === 0) return;
  queue.after(random.unit() * 20_000, () => {
    if (queue.nowMs >= untilMs) return;
    const host = random.pick(cluster.hosts);
    const stepMs = random.unit() * terms.clockSkewMaxMs - host.clockSkewMs;
    host.clockSkewMs += stepMs;
    cluster.say(`the wall clock of ${host.name} steps by ${Math.round(stepMs)} ms`);
    stepClocks(cluster, random, untilMs);
  });
}
