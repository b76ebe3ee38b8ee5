/**
 * Timed trials of messages that span many frames. They must arrive intact despite fragmentation, loss and ring changes.
 */
import { OPEN_BYTES_MAX } from '@nyx/membership/core/links/reassembler';
import type { SimulatedNode } from '../world/simulated-node.ts';
import { runFor } from './convergence.ts';
import { bytesOfVisits } from './scenario.ts';
import {
  comeBack,
  DISTURBED_DELIVERY_MS,
  FLOOD_MS,
  FORMATION_MS,
  survive,
  type Trial,
  type TrialContext,
} from './trial-context.ts';

/** How many token visits a long message takes, and the maximum delay from its start until a member crashes. */
const LONG_VISITS = 12;
const LONG_LEAD_MS = 3;
const FOLLOWING_MESSAGES = 4;
/** The loss rate of packets larger than a token, for a member with a lossy connection. */
const DEAF_LOSS = 0.6;
const TOKEN_BYTES = 300;
/** Datagrams larger than this carry fragments of long frames. */
const PART_BYTES = 400;
const PART_LOSS = 0.1;
/** The time for the link layer to stop using a datagram size that no longer arrives. */
const LENGTH_GIVEN_UP_MS = 2000;
/**
 * Parameters of the shrinking-MTU test: the reduced path MTU, the message size, and how long messages are sent before
 * the MTU shrinks.
 */
const NARROW_BYTES = 1300;
const LONG_BYTES = 10_000;
const WIDE_MS = 1200;
const STREAM_BYTES = 30_000;

/**
 * Crashes a node in the middle of another node's long message. The sender must restart the message on the new ring, and
 * the survivors must receive it whole.
 */
function diesInALongMessage(context: TrialContext): void {
  const { world, random } = context;
  const node = context.anyNode;
  const survivors = context.others(node);
  const boundMs = context.detectionMs + FORMATION_MS + FLOOD_MS;
  const isDelivered = context.sends(random.pick(survivors), bytesOfVisits(world.scenario, LONG_VISITS), survivors);
  runFor(world, random.unit() * LONG_LEAD_MS);
  world.crash(node, true);
  survive(context, node, boundMs, `the death of node ${node.id} leads to a new ring`);
  context.within(FLOOD_MS, 'a message interrupted by a ring change is delivered', isDelivered);
  comeBack(context, node);
}

/**
 * Restarts a node twice and sends a long message each time while fragments are lost. Leftover fragments of the previous
 * incarnation must not mix with new ones.
 */
function repeatsItself(context: TrialContext): void {
  const { world, random } = context;
  const node = context.anyNode;
  for (let turn = 0; turn < 2; turn++) {
    world.crash(node, false);
    comeBack(context, node);
    world.network.loses = ({ bytes }) => bytes.length > PART_BYTES && random.chance(PART_LOSS);
    const isDelivered = context.sends(node, bytesOfVisits(world.scenario, LONG_VISITS), world.hosts);
    context.within(
      2 * FLOOD_MS,
      `a long message from node ${node.id} is delivered despite lost fragments`,
      isDelivered,
    );
    world.network.loses = () => false;
  }
}

/** Shrinks the path MTU to a node while long messages are being sent. */
function findsAPathNarrower(context: TrialContext): void {
  const { world } = context;
  const [node, other] = context.random.shuffled(world.hosts);
  if (node === undefined || other === undefined) return;
  for (const startMs = world.queue.nowMs; world.queue.nowMs < startMs + WIDE_MS; runFor(world, 100))
    world.clients.multicast(other, LONG_BYTES, false);
  world.network.swallow(node.id, NARROW_BYTES);
  runFor(world, LENGTH_GIVEN_UP_MS);
  const isDelivered = context.sends(other, LONG_BYTES, world.hosts);
  const words = `a long message reaches node ${node.id} after the path MTU shrinks`;
  context.within(DISTURBED_DELIVERY_MS, words, isDelivered);
  const { openBytesMax } = world.scenario;
  if (openBytesMax < OPEN_BYTES_MAX) goesOnInParts(context, other, 2 * openBytesMax);
  world.network.swallow(node.id, null);
}

/** Sends more fragmented data than the reassembly buffer holds, as happens in any long session. */
function goesOnInParts(context: TrialContext, sender: SimulatedNode, bytes: number): void {
  const { world } = context;
  for (let sent = 0; sent < bytes; sent += STREAM_BYTES) {
    const isDelivered = context.sends(sender, STREAM_BYTES, world.hosts);
    const isOver = (): boolean => isDelivered() && !world.clients.isHeldBack(sender);
    context.within(FLOOD_MS, `fragmented messages are still delivered after ${sent} bytes`, isOver);
  }
}

/**
 * Loses the first of several messages and then crashes its sender. The sender's later messages must not be delivered,
 * because they may depend on the lost one. A survivor's later message must be delivered.
 */
function diesWithItsMessage(context: TrialContext): void {
  const { world } = context;
  const [node, other] = context.random.shuffled(world.hosts);
  if (node === undefined || other === undefined) return;
  const survivors = context.others(node);
  let lostSeq = 0;
  let otherSeq = 0;
  world.losesFrame = (frame, from) => {
    if (frame.type !== 'message') return false;
    if (from === other.id && lostSeq > 0) otherSeq = frame.seq;
    if (from === node.id) lostSeq ||= frame.seq;
    return from === node.id && frame.seq === lostSeq;
  };
  // Alternate between agreed and safe delivery, so that no two messages are packed into the same frame.
  for (let turn = 0; turn < FOLLOWING_MESSAGES; turn++) world.clients.multicast(node, 100, turn % 2 === 1);
  const untilMs = world.queue.nowMs + DISTURBED_DELIVERY_MS;
  while (lostSeq === 0 && world.queue.runNext(untilMs));
  const isDelivered = context.sends(other, 100, survivors);
  while (otherSeq === 0 && world.queue.runNext(untilMs));
  world.crash(node, true);
  world.losesFrame = null;
  const boundMs = context.detectionMs + FORMATION_MS;
  survive(context, node, boundMs, `the death of node ${node.id} leads to a new ring`);
  context.within(FLOOD_MS, 'a message that a survivor sent after a lost message is delivered', isDelivered);
  comeBack(context, node);
}

/** Crashes a node while another member is missing part of a message. The survivors must retransmit the missing part. */
function diesWhileAnotherLacksMessages(context: TrialContext): void {
  const { world, random } = context;
  const [node, sender, deaf] = random.shuffled(world.hosts);
  if (node === undefined || sender === undefined || deaf === undefined) return;
  const survivors = context.others(node);
  const boundMs = context.detectionMs + FORMATION_MS;
  const isDelivered = context.sends(sender, bytesOfVisits(world.scenario, LONG_VISITS), survivors);
  world.network.loses = ({ to, bytes }) => to === deaf.id && bytes.length > TOKEN_BYTES && random.chance(DEAF_LOSS);
  runFor(world, random.unit() * 2 * LONG_LEAD_MS);
  world.crash(node, true);
  world.network.loses = () => false;
  survive(context, node, boundMs, `the death of node ${node.id} leads to a new ring`);
  context.within(FLOOD_MS, 'a message that a member partly missed is delivered', isDelivered);
  comeBack(context, node);
}

const hasParts = ({ scenario }: TrialContext['world']): boolean =>
  scenario.linkCount > 0 && scenario.limits.frameBytesMax > NARROW_BYTES;

export const LONG_MESSAGE_TRIALS: readonly Trial[] = [
  { name: 'death in a long message', isPossible: () => true, run: diesInALongMessage },
  { name: 'message lost with its sender', isPossible: ({ hosts }) => hosts.length > 2, run: diesWithItsMessage },
  {
    name: 'death while another lacks messages',
    isPossible: ({ hosts }) => hosts.length > 2,
    run: diesWhileAnotherLacksMessages,
  },
  { name: 'restart in long messages', isPossible: hasParts, run: repeatsItself },
  { name: 'narrower path', isPossible: hasParts, run: findsAPathNarrower },
];
