/** Timed trials of the link layer: key rotation and late replies. */
import { areOneRing, hasConverged, runFor } from './convergence.ts';
import { comeBack, FORMATION_MS, SETTLED_MS, survive, type Trial, type TrialContext } from './trial-context.ts';

/** The time for all nodes to start using a new key. */
const KEY_MS = 50;

/** A node that was down during a key rotation must be able to rejoin with the old key that the others still accept. */
function missesAChangeOfKeys(context: TrialContext): void {
  const { world } = context;
  const node = context.anyNode;
  const [old = ''] = world.settings.keysOf(node.id);
  const fresh = `${old} and after`;
  world.crash(node, true);
  survive(context, node, context.detectionMs + FORMATION_MS, `the death of node ${node.id} leads to a new ring`);
  for (const keys of [
    [old, fresh],
    [fresh, old],
  ]) {
    for (const other of context.others(node)) world.giveKeys(other, keys);
    runFor(world, KEY_MS);
  }
  comeBack(context, node);
  context.undisturbed(KEY_MS, 'completing a key rotation', () => {
    for (const keys of [[old, fresh], [fresh, old], [old]]) {
      for (const each of world.hosts) world.giveKeys(each, keys);
      runFor(world, KEY_MS);
    }
  });
}

/**
 * Replies that arrive after the suspicion timeout must not keep a link up, so every node must end up in its own ring.
 */
function answersTooLate(context: TrialContext): void {
  const { world } = context;
  const { character } = world.network;
  const { suspicionCapMs } = world;
  world.network.character = { ...character, latencyMs: [0.6 * suspicionCapMs, 0.65 * suspicionCapMs] };
  context.within(2 * suspicionCapMs + FORMATION_MS, 'every node forms its own ring when all replies are late', () =>
    world.hosts.every((host) => areOneRing(world, [host])),
  );
  world.network.character = character;
  context.within(SETTLED_MS, 'the nodes form one ring when replies are timely again', () => hasConverged(world));
}

const hasLinks = ({ scenario }: TrialContext['world']): boolean => scenario.linkCount > 0;

export const LINK_TRIALS: readonly Trial[] = [
  { name: 'key rotation while a node is down', isPossible: hasLinks, run: missesAChangeOfKeys },
  { name: 'late answers', isPossible: hasLinks, run: answersTooLate },
];
