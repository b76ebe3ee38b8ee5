/** A few membership cores in virtual time, for tests that choose or forge single frames. */
import { incarnation, type NodeId, nodeId, nodeName } from '@nyx/foundation';
import type { RingEffects } from '../src/core/ring/effects.ts';
import type { RingEvent, RingTimer } from '../src/core/ring/inputs.ts';
import { createMembershipCore } from '../src/core/ring/membership-core.ts';
import { DEFAULT_RING_LIMITS, RING_FORMAT } from '../src/core/ring/options.ts';

export const [ONE, TWO, THREE, FOUR] = [nodeId(1), nodeId(2), nodeId(3), nodeId(4)];
export const NODES = [ONE, TWO, THREE];
export const TIMING = {
  tokenTimeoutMs: 1000,
  tokenCoefficientMs: 200,
  tokenRetransmitMs: 240,
  tokenHoldMs: 200,
  tokenLingerMs: 2,
  joinTimeoutMs: 50,
  consensusTimeoutMs: 1200,
  mergeIntervalMs: 200,
  synchronizationTimeoutMs: 2000,
};

type Core = ReturnType<typeof createMembershipCore>;

/** Connects membership cores in virtual time, with instant delivery and instant disk writes. */
export class Bus {
  nowMs = 0;
  readonly #nodes: readonly NodeId[];
  readonly #cores = new Map<NodeId, Core>();
  readonly #timers = new Map<NodeId, Map<RingTimer, number>>();
  readonly #reachable = new Set<string>();
  readonly #installed: { readonly node: NodeId; readonly seq: number; readonly members: readonly NodeId[] }[] = [];
  #flying: { readonly from: NodeId; readonly to: NodeId; readonly frame: Uint8Array }[] = [];
  /** Filter that decides whether a frame is delivered. */
  passes: (from: NodeId, to: NodeId, frame: Uint8Array) => boolean = () => true;

  constructor(reserved: Partial<Record<number, number>> = {}, nodes = NODES) {
    this.#nodes = nodes;
    for (const self of nodes) {
      const core = createMembershipCore({
        self,
        incarnation: incarnation(self),
        nodes: nodes.map((id) => ({ id, name: nodeName(`node-${id}`), votes: 1 })),
        quorum: { twoNode: false, waitForAll: false, expectedVotes: null },
        timing: TIMING,
        limits: DEFAULT_RING_LIMITS,
        reservedRingSeq: reserved[self] ?? 0,
        waitForAllSatisfied: true,
        formats: { min: RING_FORMAT, max: RING_FORMAT },
      });
      this.#cores.set(self, core);
      this.#timers.set(self, new Map());
      this.give(self, { type: 'start' });
    }
  }

  core(node: NodeId): Core {
    return this.#cores.get(node) as Core;
  }

  /** Makes two nodes reachable from each other. */
  connect(one: NodeId, other: NodeId): void {
    for (const [node, peer] of [
      [one, other],
      [other, one],
    ] as const) {
      this.#reachable.add(`${node} ${peer}`);
      this.give(node, { type: 'peer-reachable', node: peer, incarnation: incarnation(peer) });
    }
  }

  silence(node: NodeId): void {
    for (const peer of this.#nodes) {
      if (!this.#reachable.delete(`${peer} ${node}`)) continue;
      this.#reachable.delete(`${node} ${peer}`);
      this.give(peer, { type: 'peer-suspected', node });
    }
  }

  give(node: NodeId, event: RingEvent): void {
    this.#perform(node, this.core(node).step({ ...event, nowMs: this.nowMs }));
  }

  frame(from: NodeId, to: NodeId, frame: Uint8Array): void {
    if (!this.#reachable.has(`${to} ${from}`) || !this.passes(from, to, frame)) return;
    this.give(to, { type: 'peer-frame', from, incarnation: incarnation(from), frame });
  }

  run(durationMs: number): void {
    for (const endMs = this.nowMs + durationMs; this.nowMs < endMs; this.nowMs += 1) {
      const arrived = this.#flying;
      this.#flying = [];
      for (const { from, to, frame } of arrived) this.frame(from, to, frame);
      for (const node of this.#nodes) {
        for (const [timer, atMs] of [...(this.#timers.get(node) ?? [])]) {
          if (atMs > this.nowMs || this.#timers.get(node)?.get(timer) !== atMs) continue;
          this.#timers.get(node)?.delete(timer);
          this.give(node, { type: 'timer-fired', timer });
        }
      }
    }
  }

  /** Returns the members of the first ring that `node` has installed after the one numbered `seq`. */
  ringAfter(node: NodeId, seq: number): readonly NodeId[] | undefined {
    return this.#installed.find((ring) => ring.node === node && ring.seq > seq)?.members;
  }

  members(node: NodeId): readonly NodeId[] {
    return this.core(node).state() === 'operational'
      ? this.core(node)
          .view()
          .configuration.members.map((member) => member.node)
      : [];
  }

  #perform(node: NodeId, effects: RingEffects): void {
    for (const trace of effects.trace) {
      if (trace.type === 'installed') this.#installed.push({ node, seq: trace.ring.seq, members: trace.members });
    }
    for (const request of effects.persist) {
      if (request.type === 'reserve-ring-seq') this.give(node, { type: 'ring-seq-reserved', upTo: request.upTo });
    }
    for (const { to, frame } of effects.send) {
      for (const peer of to === 'all' ? this.#nodes.filter((other) => other !== node) : [to]) {
        this.#flying.push({ from: node, to: peer, frame });
      }
    }
    for (const change of effects.timers) {
      if (change.type === 'cancel') this.#timers.get(node)?.delete(change.timer);
      else this.#timers.get(node)?.set(change.timer, this.nowMs + change.delayMs);
    }
  }
}

/** Returns three started nodes that can all reach each other. `reserved` gives the ring numbers on their disks. */
export const allConnected = (reserved: Partial<Record<number, number>> = {}): Bus => {
  const bus = new Bus(reserved);
  bus.connect(ONE, TWO);
  bus.connect(ONE, THREE);
  bus.connect(TWO, THREE);
  return bus;
};
