/** The ring scenario used in cluster simulations: production default timing over modeled links. */
import { OPEN_BYTES_MAX } from '@nyx/membership/core/links/reassembler';
import { DEFAULT_RING_LIMITS } from '@nyx/membership/core/ring/options';
import { NO_FAULTS, type Scenario } from '../../scenario/scenario.ts';

/** The maximum difference between the last contacts of two nodes with this timing, without a margin for a busy host. */
export const DETECTION_SKEW_MS = 350;

export const ringScenario = (nodeCount: number): Scenario => ({
  nodeCount,
  linkCount: 0,
  modeledLinks: { heartbeatIntervalMs: 100, suspicionTimeoutMs: 350 },
  policy: 'passive',
  openBytesMax: OPEN_BYTES_MAX,
  heartbeatIntervalMs: 100,
  suspicionTimeoutMs: 350,
  nextVersionProbability: 0,
  watchdogTimeoutMs: null,
  quorum: { twoNode: nodeCount === 2, waitForAll: nodeCount === 2, expectedVotes: null },
  votes: Array.from({ length: nodeCount }, () => 1),
  network: {
    latencyMs: [0.1, 0.4],
    dropProbability: 0,
    duplicateProbability: 0,
    delayProbability: 0,
    delayMaxMs: 0,
  },
  timing: {
    tokenTimeoutMs: 1000,
    tokenCoefficientMs: 200,
    tokenRetransmitMs: 240,
    tokenHoldMs: 330,
    tokenLingerMs: 2,
    joinTimeoutMs: 50,
    consensusTimeoutMs: 1200,
    mergeIntervalMs: 200,
  },
  limits: DEFAULT_RING_LIMITS,
  faults: NO_FAULTS,
  faultIntervalMs: [1, 1],
  faultPhaseMs: 0,
  messagesPerSecond: 0,
  safeProbability: 0,
  largeProbability: 0,
  burstProbability: 0,
  firstRingSeq: 0,
});
