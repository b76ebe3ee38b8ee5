/**
 * Runs the link layers of several nodes in one process, in virtual time and with real ciphers. Each datagram takes one
 * millisecond unless a test intercepts it.
 */
import { type Incarnation, incarnation, type NodeId, nodeId, nodeName, type Random } from '@nyx/foundation';
import type { PeerSilence, TimingView } from '../src/contract.ts';
import type { FrameToSend, LinkEvent } from '../src/core/boundary.ts';
import { LinksCore } from '../src/core/links/links-core.ts';
import type { LinkedNode, LinkPolicy, LinksEffects, LinksTrace } from '../src/core/links/links-io.ts';
import { createNodeKeyring } from '../src/io/node-keyring.ts';
import { ringTimingOf, TIMING_PROFILES } from '../src/io/timing-profiles.ts';

export const KEY = new Uint8Array(32).fill(7);
const TIMING = TIMING_PROFILES.default;

/** Returns a deterministic random source. */
export function seededRandom(seed: number): Random {
  let state = (seed * 2_654_435_761 + 1) >>> 0;
  const next = (): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state >>> 8;
  };
  return {
    bytes: (count) => Uint8Array.from({ length: count }, () => next() & 255),
    below: (bound) => next() % bound,
  };
}

/** A datagram in flight between two nodes. */
export interface Travelling {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly link: number;
  readonly bytes: Uint8Array;
}

export interface NodeSetup {
  readonly keys?: readonly Uint8Array[];
  readonly cluster?: string;
  readonly settings?: Readonly<Record<string, string>>;
  readonly policy?: LinkPolicy;
  readonly timing?: TimingView;
}

export interface WorldNode {
  node: LinkedNode;
  core: LinksCore;
  incarnation: Incarnation;
  readonly events: LinkEvent[];
  readonly silences: PeerSilence[];
  readonly traces: LinksTrace[];
  timerAtMs: number;
  /** The node's event loop is stalled until this time. */
  stalledUntilMs: number;
  readonly inbox: {
    readonly atMs: number;
    readonly link: number;
    readonly sourceAddress: string;
    readonly bytes: Uint8Array;
  }[];
}

export class LinksWorld {
  nowMs = 0;
  readonly nodes: readonly WorldNode[];
  /** Decides whether a datagram arrives. */
  passes: (datagram: Travelling) => boolean = () => true;
  /** Called for every datagram sent, including dropped ones. */
  onSent: (datagram: Travelling) => void = () => {};
  readonly #setups: readonly NodeSetup[];
  #starts = 0;

  constructor(setups: readonly NodeSetup[], linkCount = 2) {
    this.#setups = setups;
    const list = setups.map((_, index) => ({
      id: nodeId(index + 1),
      name: nodeName(`node-${index + 1}`),
      addresses: Array.from({ length: linkCount }, (_unused, link) => `10.0.${link}.${index + 1}`),
    }));
    this.nodes = list.map((node, index) => {
      const { core, started } = this.#build(list, index);
      const told = { events: [], silences: [], traces: [] };
      return { node, core, incarnation: started, ...told, timerAtMs: 0, stalledUntilMs: 0, inbox: [] };
    });
    for (const node of this.nodes) this.#perform(node, node.core.start(this.nowMs));
  }

  at(index: number): WorldNode {
    const node = this.nodes[index];
    if (!node) throw new Error(`the world has no node ${index}`);
    return node;
  }

  /** Restarts a node's process with no state. */
  restart(index: number): void {
    const node = this.at(index);
    const { core, started } = this.#build(
      this.nodes.map((each) => each.node),
      index,
    );
    node.core = core;
    node.incarnation = started;
    node.inbox.length = 0;
    node.events.length = 0;
    this.#perform(node, core.start(this.nowMs));
  }

  /** Sends frames from a node now. */
  send(index: number, frames: readonly FrameToSend[]): void {
    const node = this.at(index);
    this.#perform(node, node.core.step({ type: 'send', frames, nowMs: this.nowMs }));
  }

  /** Declares the current incarnation of `peer` dead on node `index`. */
  giveUp(index: number, peer: number): void {
    const node = this.at(index);
    const { node: dead, incarnation: started } = this.at(peer);
    this.#perform(node, node.core.giveUp(dead.id, started, this.nowMs));
  }

  /** Replaces a node's cluster keys. */
  replaceKeys(index: number, keys: readonly Uint8Array[]): void {
    const node = this.at(index);
    const keyring = createNodeKeyring(this.#setups[index]?.cluster ?? 'nyx', keys);
    this.#perform(node, node.core.replaceKeyring(keyring, this.nowMs));
  }

  /** Reconfigures one node to use the given networks as its links. */
  changeLinks(index: number, links: readonly number[]): void {
    const node = this.at(index);
    const nodes = this.nodes.map((each) => ({
      ...each.node,
      addresses: links.map((link) => `10.0.${link}.${each.node.id}`),
    }));
    node.node = nodes[index] ?? node.node;
    this.#perform(node, node.core.reconfigure(nodes, { links: links.join() }, this.nowMs));
  }

  /** Delivers an arbitrary datagram to a node immediately. */
  inject(index: number, link: number, sourceAddress: string, bytes: Uint8Array): void {
    const node = this.at(index);
    this.#perform(node, node.core.step({ type: 'datagram', link, sourceAddress, bytes, nowMs: this.nowMs }));
  }

  /** Advances virtual time by `durationMs`, one millisecond at a time. */
  run(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    while (this.nowMs < endMs) {
      this.nowMs += 1;
      for (const node of this.nodes) this.#runNode(node);
    }
  }

  /** Runs until `isReached` is true and returns the elapsed time. */
  runUntil(isReached: () => boolean, deadlineMs: number): number {
    const startMs = this.nowMs;
    while (!isReached()) {
      if (this.nowMs - startMs > deadlineMs) throw new Error(`not reached within ${deadlineMs} ms`);
      this.run(1);
    }
    return this.nowMs - startMs;
  }

  /** Returns the states of a node's links, ordered by peer. */
  states(index: number): readonly string[] {
    return this.at(index)
      .core.view(this.nowMs)
      .links.map((link) => link.state);
  }

  #runNode(node: WorldNode): void {
    if (this.nowMs < node.stalledUntilMs) return;
    const arrived = node.inbox.filter((datagram) => datagram.atMs <= this.nowMs);
    node.inbox.splice(0, node.inbox.length, ...node.inbox.filter((datagram) => datagram.atMs > this.nowMs));
    for (const { link, sourceAddress, bytes } of arrived) {
      this.#perform(node, node.core.step({ type: 'datagram', link, sourceAddress, bytes, nowMs: this.nowMs }));
    }
    if (node.timerAtMs <= this.nowMs) {
      this.#perform(node, node.core.step({ type: 'timer', timer: 'heartbeat', nowMs: this.nowMs }));
    }
  }

  #perform(node: WorldNode, effects: LinksEffects): void {
    for (const { link, address, bytes } of effects.datagrams) {
      const target = this.nodes.find((each) => each.node.addresses[link] === address);
      if (!target) continue;
      const travelling = { from: node.node.id, to: target.node.id, link, bytes };
      this.onSent(travelling);
      if (!this.passes(travelling)) continue;
      target.inbox.push({ atMs: this.nowMs + 1, link, sourceAddress: node.node.addresses[link] ?? '', bytes });
    }
    for (const { atMs } of effects.timers) node.timerAtMs = atMs;
    node.events.push(...effects.events);
    node.silences.push(...effects.silences);
    node.traces.push(...effects.traces);
  }

  #build(list: readonly LinkedNode[], index: number): { core: LinksCore; started: Incarnation } {
    this.#starts += 1;
    const setup = this.#setups[index] ?? {};
    const started = incarnation(1000 + this.#starts);
    const core = new LinksCore(
      {
        self: nodeId(index + 1),
        incarnation: started,
        nodes: list,
        timing: setup.timing ?? TIMING,
        ringIntervals: ringTimingOf(setup.timing ?? TIMING),
        policy: setup.policy ?? 'passive',
        settings: setup.settings ?? { port: '5405' },
      },
      createNodeKeyring(setup.cluster ?? 'nyx', setup.keys ?? [KEY]),
      seededRandom(this.#starts),
      this.nowMs,
    );
    return { core, started };
  }
}
