/** Reconfigures the links while the cluster is running. */
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SeededRandom } from '../world/seeded-random.ts';

/** The maximum delay between the first and the last node performing the same step of a link change. */
const SKEW_MS = 100;
const STEP_MS = 300;
/**
 * A link that changes its subnet moves by this many subnet numbers. This exceeds the number of links, so two links
 * never share a subnet.
 */
const SUBNETS_APART = 10;

/**
 * Changes the last link node by node, as an operator would: either moves it to another subnet, or removes it and adds
 * it again. Calls `onDone` when all nodes have their final links. Returns a description for the trace.
 */
export function relink(world: ClusterWorld, random: SeededRandom, onDone: () => void): string {
  const [first] = world.hosts;
  const before = first ? world.settings.subnetsOf(first.id) : [];
  const last = before.at(-1) ?? 0;
  const moved = last >= SUBNETS_APART ? last - SUBNETS_APART : last + SUBNETS_APART;
  const others = before.slice(0, -1);
  const isMove = random.chance(0.6);
  const steps = isMove ? [[...others, moved]] : [others, before];
  for (const [turn, subnets] of steps.entries()) {
    for (const node of world.hosts) {
      world.queue.after(turn * STEP_MS + random.unit() * SKEW_MS, () => world.giveSubnets(node, subnets));
    }
  }
  world.queue.after((steps.length - 1) * STEP_MS + SKEW_MS + 1, onDone);
  return isMove ? `the last link moves from subnet ${last} to ${moved}` : 'the last link is removed and added again';
}
