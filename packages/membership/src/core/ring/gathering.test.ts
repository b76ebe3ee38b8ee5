/** Tests when a representative that sends no commit token is marked as failed. */
import { incarnation, type NodeId, nodeId, nodeName } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { Gathering } from './gathering.ts';
import { DEFAULT_RING_LIMITS, RING_FORMAT } from './options.ts';
import { Outbox } from './outbox.ts';
import { RingContext } from './ring-context.ts';

const [REPRESENTATIVE, SELF] = [nodeId(1), nodeId(2)];
const NODES = [REPRESENTATIVE, SELF];
const FORMATS = { min: RING_FORMAT, max: RING_FORMAT };

function gathering(): Gathering {
  const options = {
    self: SELF,
    incarnation: incarnation(1),
    nodes: NODES.map((id) => ({ id, name: nodeName(`node-${id}`), votes: 1 })),
    quorum: { twoNode: false, waitForAll: false, expectedVotes: null },
    timing: {
      tokenTimeoutMs: 1000,
      tokenCoefficientMs: 200,
      tokenRetransmitMs: 240,
      tokenHoldMs: 200,
      tokenLingerMs: 2,
      joinTimeoutMs: 50,
      consensusTimeoutMs: 1200,
      mergeIntervalMs: 200,
    },
    limits: DEFAULT_RING_LIMITS,
    reservedRingSeq: 0,
    waitForAllSatisfied: true,
    formats: FORMATS,
  };
  const context = new RingContext(options, new Outbox());
  context.peers.reached(REPRESENTATIVE, incarnation(1));
  return new Gathering(context, () => {});
}

/**
 * Reaches consensus, then lets the consensus timeout expire without a commit token. Returns the remaining candidates.
 */
function isLeftUnanswered(gather: Gathering): readonly NodeId[] {
  const join = { ringSeq: 0, committedSeq: 0, proc: NODES, failed: [], reachable: NODES, formats: FORMATS };
  gather.receive(REPRESENTATIVE, { type: 'join', ...join });
  gather.onConsensusTimeout();
  return gather.candidates;
}

test('fails a representative after two missed commit tokens for one ring, but not one per ring', () => {
  const gather = gathering();
  for (let ring = 1; ring <= 5; ring++) {
    gather.begin('operational', 'token-lost', NODES, []);
    expect(isLeftUnanswered(gather), `ring ${ring}`).toEqual(NODES);
    gather.settle();
  }
  gather.begin('operational', 'token-lost', NODES, []);
  isLeftUnanswered(gather);
  expect(isLeftUnanswered(gather)).toEqual([SELF]);
});
