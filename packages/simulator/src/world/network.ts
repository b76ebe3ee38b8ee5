/** The simulated network, which delays, drops, duplicates and replays packets. */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { OutgoingPacket, Packet } from './body.ts';
import type { EventQueue } from './event-queue.ts';
import { addressOf } from './node-settings.ts';
import type { SeededRandom } from './seeded-random.ts';

/** How the network treats packets on links that are not cut. Probabilities are per packet. */
export interface NetworkCharacter {
  readonly latencyMs: readonly [low: number, high: number];
  readonly dropProbability: number;
  readonly duplicateProbability: number;
  /** The probability that a packet gets an extra delay of up to `delayMaxMs`, which reorders packets. */
  readonly delayProbability: number;
  readonly delayMaxMs: number;
}

export const PERFECT_NETWORK: NetworkCharacter = {
  latencyMs: [0.05, 0.3],
  dropProbability: 0,
  duplicateProbability: 0,
  delayProbability: 0,
  delayMaxMs: 0,
};

/** How many packets the simulated attacker keeps for replay, and how often it records one (every Nth packet). */
const RECORDED_MAX = 60;
const RECORD_INTERVAL = 17;
/**
 * The attacker permanently keeps this many initial packets per sender incarnation and recipient, because those packets
 * establish sessions.
 */
const FIRST_PACKETS_MAX = 3;
const ARCHIVE_MAX = 400;
/** The probability that a replayed packet is redirected. */
const MISDIRECT_PROBABILITY = 0.3;
/** The probability that a replayed packet that is not redirected is modified. */
const FORGE_PROBABILITY = 0.15;
/** The byte offset of the counter in a datagram header. */
const COUNTER_AT = 32;

export class Network {
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  /** The one-way cuts of single links, each encoded as a number from sender, recipient and link. */
  readonly #cuts = new Set<number>();
  /** The sender and recipient pairs that are cut on all links, each encoded as a number. */
  readonly #severed = new Set<number>();
  readonly #bytesMax = new Map<NodeId, number>();
  readonly #recorded: Packet[] = [];
  readonly #archive: Packet[] = [];
  /** How many initial packets the simulated attacker has recorded from each sender incarnation to each recipient. */
  readonly #firstCounts = new Map<Incarnation, number[]>();
  /** For each pair of nodes, the time since which no request and reply can pass between them. */
  readonly #closedSinceMs = new Map<string, number>();
  #sentCount = 0;
  #replayedMs = Number.NEGATIVE_INFINITY;
  readonly #linkCount: number;
  readonly #arrive: (packet: Packet) => void;
  character: NetworkCharacter = PERFECT_NETWORK;
  /** When the network last dropped a packet, for any reason. */
  droppedMs = Number.NEGATIVE_INFINITY;
  /** Packets for which this returns true are always dropped. */
  loses: (packet: Packet) => boolean = () => false;
  /** A copy of a multicast datagram is dropped if any of these returns true for it. */
  readonly multicastLosses = new Set<(packet: Packet) => boolean>();

  constructor(queue: EventQueue, random: SeededRandom, linkCount: number, arrive: (packet: Packet) => void) {
    this.#queue = queue;
    this.#random = random;
    this.#linkCount = linkCount;
    this.#arrive = arrive;
  }

  /** Drops all further packets from `from` to `to` on `link`. */
  cut(from: NodeId, to: NodeId, link: number): void {
    this.#cuts.add(linkKey(from, to, link));
    this.#noteRoundTrip(from, to);
  }

  heal(from: NodeId, to: NodeId, link: number): void {
    this.#cuts.delete(linkKey(from, to, link));
    this.#noteRoundTrip(from, to);
  }

  /** Cuts all links between two nodes in both directions. Only {@link healAll} undoes this. */
  sever(left: NodeId, right: NodeId): void {
    this.#severed.add(wayKey(left, right)).add(wayKey(right, left));
    this.#noteRoundTrip(left, right);
  }

  /**
   * Returns the time since which none of the links between the two nodes has worked in both directions, or `null` if
   * one works now.
   */
  closedSinceMs(left: NodeId, right: NodeId): number | null {
    return this.#closedSinceMs.get(pairKey(left, right)) ?? null;
  }

  /**
   * When the simulated attacker last replayed packets. If the original packet was lost, the receiver accepts its replay
   * as a late reply.
   */
  get replayedMs(): number {
    return this.#replayedMs;
  }

  /** Drops packets to `to` that are larger than `bytesMax`. `null` removes the limit. */
  swallow(to: NodeId, bytesMax: number | null): void {
    if (bytesMax === null) this.#bytesMax.delete(to);
    else this.#bytesMax.set(to, bytesMax);
  }

  /**
   * Replays recorded packets as an attacker would. Some are modified, redirected to another of `nodes`, or given a
   * false source. Returns the number of packets.
   */
  replay(nodes: readonly NodeId[], random: SeededRandom): number {
    this.#replayedMs = this.#queue.nowMs;
    const packets = random
      .shuffled([...this.#recorded, ...this.#archive])
      .slice(0, random.between(1, 2 * RECORDED_MAX));
    for (const packet of packets) {
      if (random.chance(MISDIRECT_PROBABILITY)) this.#deliverLater(this.#misdirect(packet, nodes, random));
      else this.#deliverLater(random.chance(FORGE_PROBABILITY) ? forge(packet, random) : packet);
    }
    return packets.length;
  }

  #misdirect(packet: Packet, nodes: readonly NodeId[], random: SeededRandom): Packet {
    const from = random.chance(0.3) ? random.pick(nodes) : packet.from;
    const to = random.chance(0.6) ? random.pick(nodes) : packet.to;
    const link = random.chance(0.4) ? random.below(this.#linkCount) : packet.link;
    if (from === to || (from === packet.from && to === packet.to && link === packet.link)) return packet;
    const address = addressOf(to, link);
    const misdirected = {
      ...packet,
      from,
      to,
      link,
      address,
      sourceAddress: addressOf(from, link),
      isMisdirected: true,
    };
    // Every member of a group is a valid recipient, so the attacker tries the node's unicast socket instead.
    return from === packet.from && link === packet.link ? { ...misdirected, isMulticast: false } : misdirected;
  }

  healAll(): void {
    this.#cuts.clear();
    this.#severed.clear();
    this.#bytesMax.clear();
    this.#closedSinceMs.clear();
  }

  /** True if at least one link carries packets from `from` to `to`. */
  passes(from: NodeId, to: NodeId): boolean {
    if (this.#severed.has(wayKey(from, to))) return false;
    for (let link = 0; link < this.#linkCount; link++) if (!this.#cuts.has(linkKey(from, to, link))) return true;
    return false;
  }

  send(sent: OutgoingPacket): void {
    const packet: Packet = { ...sent, id: ++this.#sentCount, sentMs: this.#queue.nowMs };
    this.#record(packet);
    if (this.#drops(packet)) {
      this.droppedMs = this.#queue.nowMs;
      return;
    }
    this.#deliverLater(packet);
    if (this.#random.chance(this.character.duplicateProbability)) this.#deliverLater(packet);
  }

  #drops(packet: Packet): boolean {
    const { from, to, link, bytes } = packet;
    if (this.#cuts.size > 0 && this.#cuts.has(linkKey(from, to, link))) return true;
    if (this.#severed.size > 0 && this.#severed.has(wayKey(from, to))) return true;
    if (this.loses(packet)) return true;
    if (packet.isMulticast) for (const loses of this.multicastLosses) if (loses(packet)) return true;
    if (bytes.length > (this.#bytesMax.get(to) ?? Number.POSITIVE_INFINITY)) return true;
    return this.#random.chance(this.character.dropProbability);
  }

  #noteRoundTrip(left: NodeId, right: NodeId): void {
    const key = pairKey(left, right);
    if (this.#carriesRoundTrip(left, right)) this.#closedSinceMs.delete(key);
    else if (!this.#closedSinceMs.has(key)) this.#closedSinceMs.set(key, this.#queue.nowMs);
  }

  #carriesRoundTrip(left: NodeId, right: NodeId): boolean {
    if (this.#severed.has(wayKey(left, right))) return false;
    for (let link = 0; link < this.#linkCount; link++) {
      if (!this.#cuts.has(linkKey(left, right, link)) && !this.#cuts.has(linkKey(right, left, link))) return true;
    }
    return false;
  }

  /** Records the first packets of each incarnation, and a sample of all packets. */
  #record(packet: Packet): void {
    if (this.#archive.length < ARCHIVE_MAX) this.#archiveFirst(packet);
    if (this.#recorded.length < RECORDED_MAX) this.#recorded.push(packet);
    else if (this.#sentCount % RECORD_INTERVAL === 0) this.#recorded[this.#random.below(RECORDED_MAX)] = packet;
  }

  #archiveFirst(packet: Packet): void {
    const { incarnation, to } = packet;
    const counts = this.#firstCounts.get(incarnation) ?? [];
    const count = counts[to] ?? 0;
    if (count >= FIRST_PACKETS_MAX) return;
    counts[to] = count + 1;
    this.#firstCounts.set(incarnation, counts);
    this.#archive.push(packet);
  }

  #deliverLater(packet: Packet): void {
    const { latencyMs, delayProbability, delayMaxMs } = this.character;
    const [low, high] = latencyMs;
    const delayed = this.#random.chance(delayProbability) ? this.#random.unit() * delayMaxMs : 0;
    this.#queue.after(low + this.#random.unit() * (high - low) + delayed, () => this.#arrive(packet));
  }
}

/**
 * Returns a copy with one byte changed, usually in the header's counter. A packet that fails authentication must not
 * affect the receiver's state.
 */
function forge(packet: Packet, random: SeededRandom): Packet {
  const bytes = Uint8Array.from(packet.bytes);
  const offset = random.chance(0.7) ? random.between(COUNTER_AT, COUNTER_AT + 7) : random.below(bytes.length);
  const place = Math.min(offset, bytes.length - 1);
  bytes[place] = (bytes[place] ?? 0) ^ (1 + random.below(255));
  return { ...packet, bytes, isMisdirected: true };
}

/** Upper bounds on the number of nodes and of links, used to pack them into one numeric key. */
const NODES_BOUND = 2 ** 16;
const LINKS_BOUND = 2 ** 8;

const wayKey = (from: NodeId, to: NodeId): number => from * NODES_BOUND + to;

const linkKey = (from: NodeId, to: NodeId, link: number): number => wayKey(from, to) * LINKS_BOUND + link;

const pairKey = (left: NodeId, right: NodeId): string => (left < right ? `${left}-${right}` : `${right}-${left}`);
