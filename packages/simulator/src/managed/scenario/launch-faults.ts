/** Makes operations end before their agent runs, as a missing secret or a full `/run` does. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';

/** Injects launch failures at random times. Each lasts for a while, and all have ended at `untilMs`. */
export function injectLaunchFaults(cluster: ManagedCluster, random: SeededRandom, untilMs: number): void {
  const { queue } = cluster;
  queue.after(random.unit() * 10_000, () => {
    if (queue.nowMs >= untilMs) return;
    const host = random.pick(cluster.hosts);
    const running = cluster.hosts.flatMap(({ agents }) => [...(agents?.active ?? [])]);
    const resource = running.length === 0 || random.chance(0.4) ? 'all' : random.pick(running);
    cluster.say(`${host.name} cannot launch the agents of ${resource}`);
    host.unlaunchable.add(resource);
    queue.after(Math.min(random.pick([300, 4000, 20_000]), untilMs - queue.nowMs), () => {
      if (host.unlaunchable.delete(resource)) cluster.say(`${host.name} can launch the agents of ${resource} again`);
    });
    injectLaunchFaults(cluster, random, untilMs);
  });
}
