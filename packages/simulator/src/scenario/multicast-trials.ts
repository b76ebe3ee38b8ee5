/** Timed trials of the multicast transport: fallback, recovery, path MTU, keys, and changes of the setting. */
import type { MulticastState } from '@nyx/membership';
import { DEFAULT_RING_LIMITS } from '@nyx/membership/core/ring/options';
import type { Packet } from '../world/body.ts';
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SimulatedNode } from '../world/simulated-node.ts';
import { runFor } from './convergence.ts';
import { DISTURBED_DELIVERY_MS, type Trial, type TrialContext } from './trial-context.ts';

/** The time limit for a verdict on multicast, in heartbeat intervals. */
const VERDICT_INTERVALS = 30;
/** The time limit for a delivery that needs a retransmission, but must not wait for a fallback. */
const REPAIR_MS = 30;
/** The time after which a datagram size that no longer arrives must have been abandoned. */
const SIZE_EXPIRY_MS = 1700;
/** A message of this size fits into one datagram, and is larger than any heartbeat or token. */
const MESSAGE_BYTES = 300;

/** Waits until multicast to `node` is in `state`, and all other multicast is active. */
function awaitsState(context: TrialContext, node: SimulatedNode, state: MulticastState): void {
  const { world } = context;
  context.within(
    VERDICT_INTERVALS * world.scenario.heartbeatIntervalMs,
    `multicast to node ${node.id} is ${state}`,
    () =>
      world.hosts
        .flatMap((host) => world.linksOf(host))
        .every(
          ({ peer, multicast }) => !multicast || multicast.state === (peer === `node-${node.id}` ? state : 'active'),
        ),
  );
}

/** Checks that a message from another node reaches `node` without a retransmission. Returns the packets to `node`. */
function deliversDirectly(context: TrialContext, node: SimulatedNode, bytes = MESSAGE_BYTES): readonly Packet[] {
  const { world, random } = context;
  const { network } = world;
  const { character } = network;
  const packets: Packet[] = [];
  // With a constant latency the token cannot overtake a message, so only a loss causes a retransmission.
  network.character = { ...character, latencyMs: [0.2, 0.2] };
  runFor(world, REPAIR_MS);
  network.loses = (packet) => {
    if (packet.to === node.id) packets.push(packet);
    return false;
  };
  context.retransmissions = 0;
  const isDelivered = context.sends(random.pick(context.others(node)), bytes, world.hosts);
  context.within(DISTURBED_DELIVERY_MS, `a message reaches node ${node.id}`, isDelivered);
  if (context.retransmissions > 0) context.fail(`a message for node ${node.id} had to be retransmitted`);
  network.loses = () => false;
  network.character = character;
  return packets;
}

function deliversByMulticastOnly(context: TrialContext, node: SimulatedNode): void {
  const carriesMessage = ({ bytes }: Packet): boolean =>
    bytes.length > MESSAGE_BYTES && bytes.length < 2 * MESSAGE_BYTES;
  const copies = deliversDirectly(context, node).filter(carriesMessage);
  if (copies.length === 0 || copies.some(({ isMulticast }) => !isMulticast))
    context.fail(`node ${node.id} got a message by unicast although multicast reaches it`);
}

function isBlocked(context: TrialContext, node: SimulatedNode): void {
  context.world.network.multicastLosses.add(({ to }) => to === node.id);
  context.delivers(context.random.pick(context.others(node)), true, REPAIR_MS);
  awaitsState(context, node, 'failed');
  deliversDirectly(context, node);
}

function hasSmallMtu(context: TrialContext, node: SimulatedNode): void {
  const { world } = context;
  world.network.multicastLosses.add(({ to, bytes }) => to === node.id && bytes.length > 1440);
  for (const sender of context.others(node)) context.sends(sender, 3000, world.hosts);
  runFor(world, SIZE_EXPIRY_MS);
  awaitsState(context, node, 'active');
  deliversDirectly(context, node, 3000);
}

function lacksPreferredKey(context: TrialContext, node: SimulatedNode): void {
  const { world } = context;
  const keys = world.settings.keysOf(node.id);
  for (const other of context.others(node)) world.giveKeys(other, ['a new key', ...keys]);
  deliversByMulticastOnly(context, node);
  for (const other of context.others(node)) world.giveKeys(other, keys);
}

function usesUnicast(context: TrialContext, node: SimulatedNode): void {
  context.world.setMulticast(node, false);
  context.delivers(context.anyNode, true, REPAIR_MS);
  awaitsState(context, node, 'disabled-on-peer');
  deliversDirectly(context, node);
  context.world.setMulticast(node, true);
}

const isPossible = ({ settings, scenario }: ClusterWorld): boolean =>
  settings.multicasting.size > 0 && scenario.limits.ringFramesMax === DEFAULT_RING_LIMITS.ringFramesMax;

/** Returns a trial in which `disturb` must not change the ring, and multicast must be in use again afterward. */
const trial = (name: string, disturb: (context: TrialContext, node: SimulatedNode) => void): Trial => ({
  name,
  isPossible,
  run: (context) => {
    const node = context.anyNode;
    context.awaitsEveryLink();
    awaitsState(context, node, 'active');
    context.undisturbed(0, name, () => {
      disturb(context, node);
      context.world.network.multicastLosses.clear();
      awaitsState(context, node, 'active');
      deliversByMulticastOnly(context, node);
    });
  },
});

export const MULTICAST_TRIALS: readonly Trial[] = [
  trial('blocked multicast', isBlocked),
  trial('small multicast MTU', hasSmallMtu),
  trial('multicast to a node without the new key', lacksPreferredKey),
  trial('change of transport', usesUnicast),
];
