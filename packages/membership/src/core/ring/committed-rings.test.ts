import { type NodeId, nodeId } from '@nyx/foundation';
import { describe, expect, it } from 'vitest';
import { CommittedRings } from './committed-rings.ts';
import type { JoinFrame } from './frames.ts';

const peer: NodeId = nodeId(2);
const join = (ringSeq: number, committedSeq: number): JoinFrame => ({
  type: 'join',
  ringSeq,
  committedSeq,
  proc: [peer],
  failed: [],
  reachable: [],
  formats: { min: 1, max: 1 },
});

describe('a join message is stale', () => {
  it('if its sender has since accepted the commit token of a later ring', () => {
    const rings = new CommittedRings();
    rings.recordCommit([peer], 7);
    expect(rings.isStale(peer, join(9, 6))).toBe(true);
    expect(rings.isStale(peer, join(9, 7))).toBe(false);
  });

  it('if its sender is in a later ring, even a singleton ring without a commit token', () => {
    const rings = new CommittedRings();
    rings.announced(peer, 8);
    expect(rings.isStale(peer, join(7, 3))).toBe(true);
    expect(rings.isStale(peer, join(8, 3))).toBe(false);
  });

  it('only until its sender announces an older ring or restarts', () => {
    const rings = new CommittedRings();
    rings.announced(peer, 2 ** 40);
    rings.announced(peer, 5);
    expect(rings.isStale(peer, join(6, 3))).toBe(false);
    rings.announced(peer, 8);
    rings.forget(peer);
    expect(rings.isStale(peer, join(1, 0))).toBe(false);
  });
});
