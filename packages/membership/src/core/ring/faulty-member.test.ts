/** Tests that bad data from a faulty member does not block or partition the others once that member is gone. */
import { incarnation, type NodeId, nodeId, nodeName } from '@nyx/foundation';
import { expect, test } from 'vitest';
import type { RingEffects } from './effects.ts';
import { encodeFrame } from './frame-codec.ts';
import type { TokenFrame } from './frames.ts';
import { RING_SEQ_JUMP_MAX } from './frames.ts';
import type { RingEvent, RingTimer } from './inputs.ts';
import { createMembershipCore } from './membership-core.ts';
import { DEFAULT_RING_LIMITS, RING_FORMAT } from './options.ts';

const [ONE, TWO, THREE] = [nodeId(1), nodeId(2), nodeId(3)];
const NODES = [ONE, TWO, THREE];
const TIMING = {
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
class Bus {
  nowMs = 0;
  readonly #cores = new Map<NodeId, Core>();
  readonly #timers = new Map<NodeId, Map<RingTimer, number>>();
  readonly #reachable = new Set<string>();
  #flying: { readonly from: NodeId; readonly to: NodeId; readonly frame: Uint8Array }[] = [];
  /** Filter that decides whether a frame is delivered. */
  passes: (from: NodeId, to: NodeId, frame: Uint8Array) => boolean = () => true;

  constructor(reserved: Partial<Record<number, number>> = {}) {
    for (const self of NODES) {
      const core = createMembershipCore({
        self,
        incarnation: incarnation(self),
        nodes: NODES.map((id) => ({ id, name: nodeName(`node-${id}`), votes: 1 })),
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
    for (const peer of NODES) {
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
      for (const node of NODES) {
        for (const [timer, atMs] of [...(this.#timers.get(node) ?? [])]) {
          if (atMs > this.nowMs || this.#timers.get(node)?.get(timer) !== atMs) continue;
          this.#timers.get(node)?.delete(timer);
          this.give(node, { type: 'timer-fired', timer });
        }
      }
    }
  }

  members(node: NodeId): readonly NodeId[] {
    return this.core(node).state() === 'operational'
      ? this.core(node)
          .view()
          .configuration.members.map((member) => member.node)
      : [];
  }

  #perform(node: NodeId, effects: RingEffects): void {
    for (const request of effects.persist) {
      if (request.type === 'reserve-ring-seq') this.give(node, { type: 'ring-seq-reserved', upTo: request.upTo });
    }
    for (const { to, frame } of effects.send) {
      for (const peer of to === 'all' ? NODES.filter((other) => other !== node) : [to]) {
        this.#flying.push({ from: node, to: peer, frame });
      }
    }
    for (const change of effects.timers) {
      if (change.type === 'cancel') this.#timers.get(node)?.delete(change.timer);
      else this.#timers.get(node)?.set(change.timer, this.nowMs + change.delayMs);
    }
  }
}

const allConnected = (reserved: Partial<Record<number, number>> = {}): Bus => {
  const bus = new Bus(reserved);
  bus.connect(ONE, TWO);
  bus.connect(ONE, THREE);
  bus.connect(TWO, THREE);
  return bus;
};

test('recovery completes even if a faulty member caused a needed message to be discarded', () => {
  const bus = allConnected();
  bus.run(3000);
  expect(bus.members(ONE)).toEqual(NODES);
  bus.give(ONE, { type: 'client-join', client: 1, group: 'g' });
  bus.run(1000);
  // Node 3 misses the next message, and node 2 falsely reports to node 1 that all members have it.
  bus.passes = (from, to, frame) => !(to === THREE && from === ONE && frame.length > 300);
  const payload = new Uint8Array(400);
  bus.give(ONE, { type: 'client-multicast', client: 1, messages: [{ group: 'g', payload, guarantee: 'agreed' }] });
  bus.run(20);
  const { ring } = bus.core(ONE).view().configuration;
  const lie = (tokenSeq: number): TokenFrame => ({
    type: 'token',
    ring,
    tokenSeq,
    seq: 60,
    aru: 60,
    aruMember: null,
    retransmit: [],
    framesInRotation: 0,
    idleRotations: 0,
  });
  for (const tokenSeq of [100_000, 100_010, 100_020]) bus.frame(TWO, ONE, encodeFrame(lie(tokenSeq)));
  bus.silence(TWO);
  bus.run(20_000);
  expect([bus.members(ONE), bus.members(THREE)]).toEqual([
    [ONE, THREE],
    [ONE, THREE],
  ]);
});

test('nodes catch up with a ring sequence number that a faulty member pushed far ahead', () => {
  const bus = allConnected({ 1: 20 * RING_SEQ_JUMP_MAX });
  bus.run(20_000);
  expect(bus.members(ONE)).toEqual(NODES);
});
