/** Faults of the multicast transport. They run beside the other faults, and draw from their own random stream. */
import type { Packet } from '../world/body.ts';
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SeededRandom } from '../world/seeded-random.ts';

/** Starts a fault. Returns its description, and a function that ends it. */
function inject(world: ClusterWorld, random: SeededRandom): readonly [string, () => void] {
  const node = random.pick(world.hosts);
  if (random.chance(0.2)) {
    world.setMulticast(node, false);
    return [`node ${node.id} is configured for unicast`, () => world.setMulticast(node, true)];
  }
  const receivers = random.shuffled(world.nodes).slice(0, random.between(1, world.nodes.length));
  const link = random.below(world.scenario.linkCount);
  const [words, isAffected] = random.pick<readonly [string, (packet: Packet) => boolean]>([
    ['all multicast', () => true],
    ['half of the multicast', () => random.chance(0.5)],
    [`multicast from node ${node.id}`, ({ from }) => from === node.id],
    [`multicast on link ${link}`, (packet) => packet.link === link],
    ['multicast above 1300 bytes', ({ bytes }) => bytes.length > 1300],
  ]);
  const loses = (packet: Packet): boolean => receivers.includes(packet.to) && isAffected(packet);
  world.network.multicastLosses.add(loses);
  return [`nodes ${receivers.join(' ')} lose ${words}`, () => world.network.multicastLosses.delete(loses)];
}

/** Configures all nodes for multicast, and schedules faults that all end with the fault phase. */
export function useMulticast(world: ClusterWorld, random: SeededRandom, onFault: (words: string) => void): void {
  const { queue, scenario } = world;
  for (const node of world.hosts) world.setMulticast(node, true);
  for (let atMs = random.between(0, 1000); atMs < scenario.faultPhaseMs; atMs += random.between(100, 1500)) {
    const durationMs = Math.min(random.between(20, 1500), scenario.faultPhaseMs - atMs);
    queue.after(atMs, () => {
      const [words, end] = inject(world, random);
      onFault(`${words} for ${durationMs} ms`);
      queue.after(durationMs, end);
    });
  }
}
