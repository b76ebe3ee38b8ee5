import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fencingDelay } from './delay.ts';

describe('the tie-break of two nodes', () => {
  const tie = { twoNode: true, selfId: 1, peerId: 2, selfHeld: 0, peerHeld: 0, selfImpaired: null };

  const time = (ms: number) => ({ ms, origin: 'measured' });
  const isolationTimes = { min: 1, max: 60_000 };

  it('whoever has the later turn begins only when the other would have isolated it', () => {
    const side = {
      held: fc.nat({ max: 2 }),
      impaired: fc.constantFrom(null, 'no carrier'),
      offMs: fc.integer(isolationTimes),
    };
    fc.assert(
      fc.property(fc.record(side), fc.record(side), (one, other) => {
        const delayOf = (self: typeof one, peer: typeof one, selfId: number): number =>
          fencingDelay(
            {
              twoNode: true,
              selfId,
              peerId: 3 - selfId,
              selfHeld: self.held,
              peerHeld: peer.held,
              selfImpaired: self.impaired,
            },
            { ofSelf: time(self.offMs), ofPeer: time(peer.offMs) },
          ).ms;
        const [ofOne, ofOther] = [delayOf(one, other, 1), delayOf(other, one, 2)];
        if (ofOne < ofOther) expect(ofOther).toBeGreaterThanOrEqual(ofOne + other.offMs);
        else expect(ofOne).toBeGreaterThanOrEqual(ofOther + one.offMs);
      }),
    );
  });

  it('says who waits for whom, and what for', () => {
    expect(fencingDelay({ ...tie, peerHeld: 3 }, { ofSelf: time(2250), ofPeer: time(400) }).origin).toBe(
      'the other node runs the service, so it gets 2.25 s to fence this one first (measured)',
    );
  });

  it.each([
    ['the holder', { selfHeld: 3 }, 0],
    ['the other side', { peerHeld: 3 }, 900],
    ['the lowest id where nobody holds anything', {}, 0],
    ['the higher id then', { selfId: 3 }, 900],
    ['one of more than two', { twoNode: false, peerHeld: 3, selfImpaired: 'no carrier' }, 0],
    ['a holder with broken networks', { selfHeld: 3, selfImpaired: 'no carrier' }, 1300],
    ['another side with broken networks', { peerHeld: 3, selfImpaired: 'no carrier' }, 2200],
  ])('%s waits as it must', (_, changes, expected) => {
    const times = { ofSelf: time(900), ofPeer: time(400) };
    expect(fencingDelay({ ...tie, ...changes }, times).ms).toBe(expected);
  });
});
