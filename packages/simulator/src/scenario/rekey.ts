/** Rotates the cluster key while the cluster is running. */
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SeededRandom } from '../world/seeded-random.ts';

/** The maximum delay between the first and the last node performing the same step of a key rotation. */
const SKEW_MS = 250;
const STEP_MS = 400;

/**
 * Rotates the key as an operator would: all nodes add the new key, then encrypt with it, then remove the old key. Calls
 * `onDone` when no node has the old key. Returns a description for the trace.
 */
export function rekey(world: ClusterWorld, random: SeededRandom, onDone: () => void): string {
  const [host] = world.hosts;
  const [old = ''] = host ? world.settings.keysOf(host.id) : [];
  const fresh = `key ${Number(old.slice(old.lastIndexOf(' ') + 1)) + 1}`;
  const steps = [[old, fresh], [fresh, old], [fresh]];
  for (const [turn, keys] of steps.entries()) {
    for (const node of world.hosts) {
      world.queue.after(turn * STEP_MS + random.unit() * SKEW_MS, () => world.giveKeys(node, keys));
    }
  }
  world.queue.after((steps.length - 1) * STEP_MS + SKEW_MS + 1, onDone);
  return `all nodes rotate from ${old} to ${fresh}`;
}
