/** Tests how a healthy node returns after the others have formed a ring without it. */
import type { NodeId } from '@nyx/foundation';
import { describe, expect, test } from 'vitest';
import { allConnected, Bus, FOUR, NODES, ONE, THREE, TIMING, TWO } from '../../../test/ring-bus.ts';
import { encodeFrame } from './frame-codec.ts';
import { RING_FORMAT } from './options.ts';

const formats = { min: RING_FORMAT, max: RING_FORMAT };
const ringSeqOf = (bus: Bus, node: NodeId): number => bus.core(node).view().configuration.ring.seq;

/** Returns a join of all nodes, from a sender that knows no ring later than `ringSeq`. */
const join = (ringSeq: number, failed: readonly NodeId[]): Uint8Array =>
  encodeFrame({ type: 'join', ringSeq, committedSeq: ringSeq, proc: NODES, failed, reachable: NODES, formats });

function formed(): Bus {
  const bus = allConnected();
  bus.run(3000);
  expect(bus.members(ONE)).toEqual(NODES);
  return bus;
}

/** Lets nodes 1 and 2 form a ring without node 3, which notices nothing. Returns the number of the former ring. */
function exclude(bus: Bus): number {
  const former = ringSeqOf(bus, THREE);
  bus.passes = (from, to) => from !== THREE && to !== THREE;
  bus.frame(TWO, ONE, join(former, [THREE]));
  bus.run(100);
  expect([bus.members(ONE), bus.members(THREE)]).toEqual([[ONE, TWO], NODES]);
  bus.passes = () => true;
  return former;
}

test('an excluded node that has missed the accusation of a peer rejoins before the consensus timeout', () => {
  const bus = formed();
  const former = exclude(bus);
  bus.passes = (from) => from !== THREE;
  bus.frame(ONE, THREE, join(former, [THREE]));
  bus.run(1);
  bus.passes = () => true;
  bus.run(TIMING.consensusTimeoutMs / 2);
  expect(bus.members(THREE)).toEqual(NODES);
});

describe('during the merge with an excluded node', () => {
  test.each([
    ['all members', [ONE, TWO]],
    ['another member', [TWO]],
  ])('its earlier accusation of %s excludes nobody', (_, accused) => {
    const bus = formed();
    const former = exclude(bus);
    const present = ringSeqOf(bus, ONE);
    bus.frame(THREE, ONE, join(former, []));
    expect(bus.core(ONE).state()).toBe('gather');
    bus.frame(THREE, ONE, join(former, accused));
    bus.run(100);
    expect(bus.ringAfter(ONE, present)).toEqual(NODES);
  });

  test('its accusation counts if it knows the present ring', () => {
    const bus = formed();
    const former = exclude(bus);
    const present = ringSeqOf(bus, ONE);
    bus.frame(THREE, ONE, join(former, []));
    bus.frame(THREE, ONE, join(present, [ONE, TWO]));
    bus.run(100);
    expect(bus.ringAfter(ONE, present)).toEqual([ONE, TWO]);
  });
});

test('a delayed announcement of a former ring does not exclude its sender when another member fails', () => {
  const bus = formed();
  exclude(bus);
  const { ring } = bus.core(TWO).view().configuration;
  bus.run(TIMING.consensusTimeoutMs / 2);
  expect(bus.members(THREE)).toEqual(NODES);
  const present = ringSeqOf(bus, THREE);
  bus.silence(ONE);
  bus.frame(TWO, THREE, encodeFrame({ type: 'announcement', ring, members: [ONE, TWO], reachable: NODES, formats }));
  bus.run(100);
  expect(bus.ringAfter(THREE, present)).toEqual([TWO, THREE]);
});

test('a member that misses the joins of a merge is not excluded when another member fails', () => {
  const bus = new Bus({}, [...NODES, FOUR]);
  bus.connect(ONE, TWO);
  bus.connect(ONE, FOUR);
  bus.connect(TWO, FOUR);
  bus.run(3000);
  const present = ringSeqOf(bus, FOUR);
  bus.passes = (_, to) => to !== TWO;
  for (const member of [ONE, TWO, FOUR]) bus.connect(THREE, member);
  bus.run(TIMING.mergeIntervalMs);
  expect([TWO, THREE, FOUR].map((node) => bus.core(node).state())).toEqual(['operational', 'gather', 'gather']);
  bus.passes = (from, to) => from !== ONE && to !== TWO;
  for (const node of [THREE, FOUR]) bus.give(node, { type: 'peer-suspected', node: ONE });
  bus.run(2 * TIMING.mergeIntervalMs);
  bus.passes = () => true;
  bus.silence(ONE);
  bus.run(100);
  expect(bus.ringAfter(FOUR, present)).toEqual([TWO, THREE, FOUR]);
});
