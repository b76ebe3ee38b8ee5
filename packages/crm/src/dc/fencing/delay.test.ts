import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { renderPhrase } from '../../reporting/phrases.ts';
import { fencingDelay } from './delay.ts';

describe('the fencing tie-break between two nodes', () => {
  const tie = { twoNode: true, selfId: 1, peerId: 2, selfHeld: 0, peerHeld: 0, ownImpairment: null };

  const time = (ms: number) => ({ ms, origin: 'measured' });
  const offTimeRange = { min: 1, max: 60_000 };

  it('delays the second node until the first node would have fenced it', () => {
    const side = {
      held: fc.nat({ max: 2 }),
      impaired: fc.constantFrom(null, 'no carrier'),
      offMs: fc.integer(offTimeRange),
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
              ownImpairment: self.impaired,
            },
            { ofSelf: time(self.offMs), ofPeer: time(peer.offMs) },
          ).ms;
        const [ofOne, ofOther] = [delayOf(one, other, 1), delayOf(other, one, 2)];
        if (ofOne < ofOther) expect(ofOther).toBeGreaterThanOrEqual(ofOne + other.offMs);
        else expect(ofOne).toBeGreaterThanOrEqual(ofOther + one.offMs);
      }),
    );
  });

  it.each([1, 2])(
    'lets node %i, the holder, go first if both are impaired, unless it is giving up its services',
    (id) => {
      const delayOf = (selfId: number, changes: object): number =>
        fencingDelay(
          { ...tie, selfId, peerId: 3 - selfId, ownImpairment: 'no carrier', ...changes },
          { ofSelf: time(900), ofPeer: time(900) },
        ).ms;
      const ofPeer = delayOf(3 - id, { peerHeld: 1 });
      expect(delayOf(id, { selfHeld: 1 })).toBeLessThan(ofPeer);
      expect(delayOf(id, { selfHeld: 1, isGivingUp: true })).toBeGreaterThan(ofPeer);
    },
  );

  it('explains which node waits and why', () => {
    expect(renderPhrase(fencingDelay({ ...tie, peerHeld: 3 }, { ofSelf: time(2250), ofPeer: time(400) }).origin)).toBe(
      'the peer runs or is taking over more services, so it gets 2.3 s to fence this node first (measured)',
    );
  });

  it.each([
    ['the node that runs the resources', { selfHeld: 3 }, 0],
    ['the idle node', { peerHeld: 3 }, 900],
    ['the lower node ID when both are idle', {}, 0],
    ['the higher node ID when both are idle', { selfId: 3 }, 900],
    ['a node of a larger cluster', { twoNode: false, peerHeld: 3, ownImpairment: 'no carrier' }, 0],
    ['the active node with a network failure', { selfHeld: 3, ownImpairment: 'no carrier' }, 1300],
    ['the idle node with a network failure', { peerHeld: 3, ownImpairment: 'no carrier' }, 2600],
  ])('computes the delay for %s', (_, changes, expected) => {
    const times = { ofSelf: time(900), ofPeer: time(400) };
    expect(fencingDelay({ ...tie, ...changes }, times).ms).toBe(expected);
  });
});
