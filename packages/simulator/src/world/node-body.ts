/**
 * The full protocol stack of a node: the link layer with heartbeats, sessions and encryption, and the ring protocol on
 * top.
 */
import { assert, type Incarnation, type NodeId, type Random } from '@nyx/foundation';
import type { LinkView } from '@nyx/membership';
import { LinksCore } from '@nyx/membership/core/links/links-core';
import type { LinkedNode, LinkPolicy, OutgoingDatagram } from '@nyx/membership/core/links/links-io';
import { NodeCore, type NodeEffects, type NodeEvent, type NodeTimer } from '@nyx/membership/core/node';
import type { MembershipStepper } from '@nyx/membership/core/ring/membership-core';
import type { Body, BodyEffects, LocalEvent, OutgoingPacket, Packet } from './body.ts';
import { type OnSealed, SimulatedKeyring } from './simulated-keyring.ts';

export interface NodeBodyOptions {
  readonly self: NodeId;
  readonly incarnation: Incarnation;
  readonly nodes: readonly LinkedNode[];
  readonly policy: LinkPolicy;
  readonly isMulticast: boolean;
  readonly openBytesMax: number;
  readonly heartbeatIntervalMs: number;
  readonly suspicionTimeoutMs: number;
  readonly settings: Readonly<Record<string, string>>;
  readonly keys: readonly string[];
  readonly random: Random;
  readonly onSealed: OnSealed;
  /** True if a lost peer counts as fenced once its own watchdog must have reset it. */
  readonly selfFencing: boolean;
}

const GROUP = '239.192.0.1';
const NOTHING: BodyEffects = { persist: [], send: [], timers: [], deliver: [], trace: [] };

export class NodeBody implements Body {
  readonly membership: MembershipStepper;
  readonly #core: NodeCore;
  readonly #options: NodeBodyOptions;
  /** This node's own addresses, by link. */
  #ownAddresses: readonly string[] = [];
  /** For each link, a map from IP address to the node that has that address. */
  #byAddress: readonly ReadonlyMap<string, NodeId>[] = [];
  #isMulticast = false;

  constructor(options: NodeBodyOptions, membership: MembershipStepper, nowMs: number) {
    this.membership = membership;
    this.#options = options;
    const { self, incarnation, nodes, policy, openBytesMax, settings, heartbeatIntervalMs, suspicionTimeoutMs } =
      options;
    const timing = { heartbeatIntervalMs, suspicionTimeoutMs };
    const configuration = { self, incarnation, nodes, timing, policy, openBytesMax, settings };
    const links = new LinksCore(
      configuration,
      new SimulatedKeyring(options.keys, options.onSealed),
      options.random,
      nowMs,
    );
    this.#core = new NodeCore(links, membership, heartbeatIntervalMs, options.selfFencing);
    this.#listAddresses(nodes);
    this.setMulticast(options.isMulticast);
  }

  start(nowMs: number): BodyEffects {
    return this.#step({ type: 'start' }, nowMs);
  }

  listensFor({ link, address, isMulticast }: Packet): boolean {
    if (isMulticast && !this.#isMulticast) return false;
    return this.#ownAddresses[link] === address;
  }

  receive(packet: Packet, nowMs: number): BodyEffects {
    const { link, bytes, sourceAddress, isMulticast = false } = packet;
    return this.#step({ type: 'datagram', link, sourceAddress, bytes, isMulticast }, nowMs);
  }

  fire(timer: string, nowMs: number): BodyEffects {
    return this.#step({ type: 'timer', timer: timer as NodeTimer }, nowMs);
  }

  /** Does nothing: the node's state machine detects a stall from timers that fire late. */
  stalled(): BodyEffects {
    return NOTHING;
  }

  local(event: LocalEvent, nowMs: number): BodyEffects {
    return this.#step(event, nowMs);
  }

  /** Counts the datagrams rejected so far, in total and as replays. */
  rejectedDatagrams(): { readonly all: number; readonly replayed: number } {
    const drops = this.#core.links.drops();
    const all = Object.values(drops).reduce((sum, count) => sum + count, 0);
    return { all, replayed: drops.replayed ?? 0 };
  }

  /** Returns how long a peer can currently be silent before this node suspects it. */
  suspicionTimeoutMs(nowMs: number): number {
    return this.#core.links.suspicionTimeoutMs(nowMs);
  }

  /** True if every link to every peer is up. */
  areLinksUp(nowMs: number): boolean {
    return this.links(nowMs).every(({ state }) => state === 'up');
  }

  links(nowMs: number): readonly LinkView[] {
    return this.#core.links.view(nowMs).links;
  }

  /** Switches between the multicast and the unicast transport. */
  setMulticast(isMulticast: boolean): void {
    this.#isMulticast = isMulticast;
    this.#core.links.setMulticastGroups(isMulticast ? this.#ownAddresses.map(() => GROUP) : []);
  }

  rekey(keys: readonly string[], nowMs: number): BodyEffects {
    const effects = this.#core.links.replaceKeyring(new SimulatedKeyring(keys, this.#options.onSealed), nowMs);
    return this.#translate(this.#core.adopt(effects, nowMs));
  }

  /** Applies new link addresses for the same set of nodes. */
  relink(nodes: readonly LinkedNode[], nowMs: number): BodyEffects {
    const effects = this.#core.links.reconfigure(nodes, this.#options.settings, nowMs);
    this.#listAddresses(nodes);
    this.setMulticast(this.#isMulticast);
    return this.#translate(this.#core.adopt(effects, nowMs));
  }

  /** Returns when this node sent the last heartbeat that `node` answered, on this node's clock. */
  answeredSentAtMs(node: NodeId): number {
    return this.#core.links.answeredSentAtMs(node);
  }

  #listAddresses(nodes: readonly LinkedNode[]): void {
    this.#ownAddresses = nodes.find(({ id }) => id === this.#options.self)?.addresses ?? [];
    this.#byAddress = this.#ownAddresses.map(
      (_, link) => new Map(nodes.map(({ id, addresses }) => [addresses[link] ?? '', id])),
    );
  }

  #step(event: NodeEvent, nowMs: number): BodyEffects {
    return this.#translate(this.#core.step({ ...event, nowMs }));
  }

  #translate(effects: NodeEffects): BodyEffects {
    const { persist, timers, deliver, trace } = effects;
    const send: OutgoingPacket[] = [];
    for (const datagram of effects.send) {
      if (datagram.address === GROUP) send.push(...this.#copies(datagram));
      else send.push(this.#packet(datagram));
    }
    return { persist, timers, deliver, trace, send };
  }

  /** Returns a copy of a multicast datagram for every other node in the link's subnet. */
  #copies({ link, bytes }: OutgoingDatagram): readonly OutgoingPacket[] {
    return [...(this.#byAddress[link]?.keys() ?? [])]
      .filter((address) => address !== this.#ownAddresses[link])
      .map((address) => ({ ...this.#packet({ link, address, bytes }), isMulticast: true }));
  }

  #packet({ link, address, bytes }: OutgoingDatagram): OutgoingPacket {
    const to = this.#byAddress[link]?.get(address);
    assert(to !== undefined, 'datagrams go to the addresses of nodes');
    const { self, incarnation } = this.#options;
    return { from: self, to, link, incarnation, address, sourceAddress: this.#ownAddresses[link] ?? '', bytes };
  }
}
