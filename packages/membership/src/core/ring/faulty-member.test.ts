/** Tests that bad data from a faulty member does not block or partition the others once that member is gone. */
import { expect, test } from 'vitest';
import { allConnected, NODES, ONE, THREE, TWO } from '../../../test/ring-bus.ts';
import { encodeFrame } from './frame-codec.ts';
import { RING_SEQ_JUMP_MAX, type TokenFrame } from './frames.ts';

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
