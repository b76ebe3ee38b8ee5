/** Generates the ring scenario for a seed: cluster size, network behavior, faults and load. */
import { shortestRingWatchdogMs } from '@nyx/membership/core/guard/guard-terms';
import type { LinkPolicy } from '@nyx/membership/core/links/links-io';
import { OPEN_BYTES_MAX } from '@nyx/membership/core/links/reassembler';
import type { QuorumOptions, RingLimits, RingTiming } from '@nyx/membership/core/ring/options';
import { DEFAULT_RING_LIMITS } from '@nyx/membership/core/ring/options';
import { type NetworkCharacter, PERFECT_NETWORK } from '../world/network.ts';
import { FAST_LINKS, type ModeledLinks } from '../world/ring-body.ts';
import type { SeededRandom } from '../world/seeded-random.ts';

/** The relative frequency of each fault. */
export interface FaultWeights {
  readonly cutLink: number;
  readonly relink: number;
  readonly expectVotes: number;
  readonly clockStep: number;
  readonly rekey: number;
  readonly staleSettings: number;
  readonly blackHole: number;
  readonly replay: number;
  readonly nonsense: number;
  readonly crash: number;
  readonly stall: number;
  readonly partition: number;
  readonly cutPair: number;
  readonly cutOneWay: number;
  readonly flap: number;
  readonly hangDisk: number;
  readonly leave: number;
  readonly fence: number;
  readonly storm: number;
  readonly endWaitForAll: number;
}

export interface Scenario {
  readonly nodeCount: number;
  /** The number of links between two nodes. With 0, a simplified model replaces the real link layer. */
  readonly linkCount: number;
  /** The timing of the simplified link model. Used only if {@link linkCount} is 0. */
  readonly modeledLinks: ModeledLinks;
  readonly policy: LinkPolicy;
  readonly heartbeatIntervalMs: number;
  readonly suspicionTimeoutMs: number;
  /** The probability that a starting node runs the next software version, which supports one more wire format. */
  readonly nextVersionProbability: number;
  readonly quorum: QuorumOptions;
  /** The timeout of every host's watchdog, or `null` without watchdogs. Setting it enables watchdog fencing. */
  readonly watchdogTimeoutMs: number | null;
  /** Each node's votes, in order of node ID. */
  readonly votes: readonly number[];
  readonly network: NetworkCharacter;
  readonly timing: RingTiming;
  readonly limits: RingLimits;
  /** The size in bytes of a node's reassembly buffer for one peer. */
  readonly openBytesMax: number;
  readonly faults: FaultWeights;
  readonly faultIntervalMs: readonly [low: number, high: number];
  readonly faultPhaseMs: number;
  readonly messagesPerSecond: number;
  readonly safeProbability: number;
  readonly largeProbability: number;
  /** The probability that a fault is injected while a message that needs several token visits is in flight. */
  readonly burstProbability: number;
  /** The initial ring sequence number. */
  readonly firstRingSeq: number;
}

export const SIMULATED_TIMING: RingTiming = {
  tokenTimeoutMs: 300,
  tokenCoefficientMs: 40,
  tokenRetransmitMs: 20,
  tokenHoldMs: 12,
  tokenLingerMs: 2,
  joinTimeoutMs: 15,
  consensusTimeoutMs: 360,
  mergeIntervalMs: 50,
};

/** The maximum extra packet delay during a `storm` fault. */
export const STORM_DELAY_MAX_MS = 60;

/** Overrides parts of a randomly generated scenario to produce a named scenario. */
type Narrowed = (drawn: Scenario) => Scenario;

/** Fault weights that disable every fault. */
export const NO_FAULTS: FaultWeights = {
  cutLink: 0,
  relink: 0,
  expectVotes: 0,
  clockStep: 0,
  rekey: 0,
  staleSettings: 0,
  blackHole: 0,
  replay: 0,
  nonsense: 0,
  crash: 0,
  stall: 0,
  partition: 0,
  cutPair: 0,
  cutOneWay: 0,
  flap: 0,
  hangDisk: 0,
  leave: 0,
  fence: 0,
  storm: 0,
  endWaitForAll: 0,
};

const NAMED: Readonly<Record<string, Narrowed>> = {
  'two-node': (drawn) => ({
    ...drawn,
    nodeCount: 2,
    quorum: { twoNode: true, waitForAll: true, expectedVotes: null },
    votes: [1, 1],
    watchdogTimeoutMs: null,
    faults: { ...drawn.faults, expectVotes: 0 },
  }),
  quiet: (drawn) => ({ ...drawn, network: PERFECT_NETWORK, faults: NO_FAULTS }),
  ring: (drawn) => ({
    ...drawn,
    linkCount: 0,
    faults: { ...drawn.faults, cutLink: 0, relink: 0, rekey: 0, staleSettings: 0 },
    watchdogTimeoutMs: null,
  }),
  node: (drawn) => ({ ...drawn, linkCount: Math.max(1, drawn.linkCount) }),
  rollover: (drawn) => ({ ...drawn, limits: { ...drawn.limits, ringFramesMax: 600 }, messagesPerSecond: 400 }),
  'non-transitive': (drawn) => ({
    ...drawn,
    nodeCount: Math.max(3, drawn.nodeCount),
    quorum: { ...drawn.quorum, twoNode: false },
    votes: Array.from({ length: Math.max(3, drawn.nodeCount) }, (_, index) => drawn.votes[index] ?? 1),
    faults: { ...NO_FAULTS, cutPair: 3, cutOneWay: 3, flap: 1 },
  }),
  crashes: (drawn) => ({ ...drawn, faults: { ...NO_FAULTS, crash: 4, fence: 1, leave: 1, hangDisk: 1 } }),
  'faulty-member': (drawn) => ({ ...drawn, faults: { ...drawn.faults, nonsense: 6 } }),
};

/** The names of the predefined scenarios. Without a name, the whole scenario is random. */
export const SCENARIO_NAMES: readonly string[] = Object.keys(NAMED);

/** Generates a random scenario, restricted to the named scenario unless `name` is `null`. */
export function makeScenario(random: SeededRandom, name: string | null): Scenario {
  const drawn = drawScenario(random);
  return name === null ? drawn : (NAMED[name]?.(drawn) ?? drawn);
}

/**
 * Usually gives each node one vote. Otherwise nodes get zero to three votes, and the expected votes sometimes exceed
 * the total.
 */
function drawQuorum(random: SeededRandom, nodeCount: number, twoNode: boolean): Pick<Scenario, 'quorum' | 'votes'> {
  const waitForAll = twoNode || random.chance(0.3);
  const alike = Array.from({ length: nodeCount }, () => 1);
  if (twoNode || random.chance(0.6)) return { quorum: { twoNode, waitForAll, expectedVotes: null }, votes: alike };
  const votes = alike.map((_, index) => (index === 0 ? random.between(1, 3) : random.between(0, 3)));
  const total = votes.reduce((sum, each) => sum + each, 0);
  const expectedVotes = random.chance(0.3) ? total + random.between(0, 2) : null;
  return { quorum: { twoNode, waitForAll, expectedVotes }, votes };
}

/** Clusters larger than this get at most two links. More links would test nothing that small clusters do not. */
const NODES_OF_MANY_LINKS = 4;
/**
 * If the cluster has more network paths between its nodes than this, the heartbeat rate is halved, so that heartbeats
 * do not dominate the simulation's run time.
 */
const PATHS_OF_FAST_HEARTBEATS = 12;

function drawHeartbeats(
  random: SeededRandom,
  nodeCount: number,
  linkCount: number,
): Pick<Scenario, 'heartbeatIntervalMs' | 'suspicionTimeoutMs'> {
  const suspicionTimeoutMs = random.pick([80, 100, 160]);
  const isFast = nodeCount * (nodeCount - 1) * linkCount <= PATHS_OF_FAST_HEARTBEATS && random.chance(0.5);
  return { heartbeatIntervalMs: isFast ? 10 : 20, suspicionTimeoutMs };
}

/** The scenario properties that determine which faults are possible. */
interface FaultContext {
  readonly linkCount: number;
  readonly twoNode: boolean;
  readonly isFaulty: boolean;
  readonly hasWatchdogs: boolean;
}

function drawFaults(random: SeededRandom, { linkCount, twoNode, isFaulty, hasWatchdogs }: FaultContext): FaultWeights {
  const weight = (): number => (random.chance(0.35) ? 0 : random.between(1, 6));
  return {
    cutLink: linkCount > 1 ? weight() : 0,
    relink: linkCount > 1 ? weight() : 0,
    expectVotes: !twoNode && random.chance(0.4) ? random.between(1, 3) : 0,
    // No clock jumps with watchdogs: a jump would shorten the node's wait for a peer's watchdog reset.
    clockStep: !hasWatchdogs && random.chance(0.5) ? random.between(1, 3) : 0,
    rekey: linkCount > 0 ? weight() : 0,
    staleSettings: linkCount > 0 && random.chance(0.2) ? 1 : 0,
    blackHole: random.chance(0.2) ? random.between(1, 4) : 0,
    replay: weight(),
    nonsense: isFaulty ? 6 : 0,
    crash: weight(),
    stall: weight(),
    partition: weight(),
    cutPair: weight(),
    cutOneWay: weight(),
    flap: weight(),
    hangDisk: weight(),
    leave: random.chance(0.5) ? 1 : 0,
    fence: weight(),
    storm: weight(),
    endWaitForAll: random.stream('wait for all').chance(0.2) ? 1 : 0,
  };
}

function drawNetwork(random: SeededRandom, lossy: boolean): NetworkCharacter {
  return {
    latencyMs: random.pick([
      [0.05, 0.3],
      [0.1, 2],
      [1, 6],
    ] as const),
    dropProbability: lossy ? random.unit() * 0.12 : 0,
    duplicateProbability: lossy ? random.unit() * 0.08 : 0,
    delayProbability: lossy ? random.unit() * 0.1 : 0,
    delayMaxMs: random.pick([3, 20, 80]),
  };
}

/** The scenario properties that the random ring limits depend on. */
interface LimitsContext extends Pick<RingLimits, 'frameBytesMax' | 'ringFramesMax'> {
  readonly nodeCount: number;
}

function drawLimits(random: SeededRandom, { nodeCount, frameBytesMax, ringFramesMax }: LimitsContext): RingLimits {
  return {
    ...DEFAULT_RING_LIMITS,
    frameBytesMax,
    framesPerVisitMax: random.pick([2, 8, 32]),
    framesPerRotationMax: random.pick([4, 16, 64]),
    framesOutstandingMax: random.pick([8, 64, 256]),
    bytesPerVisitMax: random.stream('bytes').chance(0.3) ? 3 * frameBytesMax : DEFAULT_RING_LIMITS.bytesPerVisitMax,
    ringFramesMax,
    stuckRotationsMax: random.stream('rotations').chance(0.3)
      ? random.stream('stuck rotations').between(150, 500)
      : DEFAULT_RING_LIMITS.stuckRotationsMax,
    // Limit the message size, so that one message from every node fits in one ring's sequence numbers. Otherwise the
    // ring would run out of numbers and re-form, and the messages would restart forever.
    messageBytesMax: Math.min(
      250_000,
      Math.max(30_000, frameBytesMax * Math.min(250, Math.floor(ringFramesMax / (4 * nodeCount)))),
    ),
    clientBacklogBytesMax: random.pick([4_000, 400_000]),
  };
}

/** The maximum number of frames in flight between two nodes. */
const OPEN_FRAMES = 32;

function drawScenario(random: SeededRandom): Scenario {
  const nodeCount = random.pick([2, 2, 3, 3, 3, 4, 5, 5, 6]);
  const twoNode = nodeCount === 2 && random.chance(0.8);
  const lossy = random.chance(0.7);
  const linkCount = random.pick(nodeCount > NODES_OF_MANY_LINKS ? [0, 0, 1, 2] : [0, 0, 1, 2, 2, 3]);
  const isFaulty = random.chance(0.05);
  const watchdogShare = !twoNode && linkCount > 0 && random.chance(0.4) ? random.pick([1, 1.25]) : null;
  const frameBytesMax = random.pick([700, 1500, 8000]);
  const policy = random.pick(['passive', 'active', 'round-robin'] as const);
  const heartbeats = drawHeartbeats(random, nodeCount, linkCount);
  const watchdogTimeoutMs =
    watchdogShare && watchdogShare * shortestRingWatchdogMs({ ...SIMULATED_TIMING, ...heartbeats });
  const ringFramesMax = random.stream('numbers').chance(0.25)
    ? random.between(600, 1500)
    : DEFAULT_RING_LIMITS.ringFramesMax;
  return {
    nodeCount,
    linkCount,
    modeledLinks: FAST_LINKS,
    policy,
    ...heartbeats,
    nextVersionProbability: random.pick([0, 0, 0.5, 1]),
    ...drawQuorum(random, nodeCount, twoNode),
    watchdogTimeoutMs,
    network: drawNetwork(random, lossy),
    timing: SIMULATED_TIMING,
    limits: drawLimits(random, { nodeCount, frameBytesMax, ringFramesMax }),
    // In most runs, use a small reassembly buffer, so that a leak that would take hours to fill it in production fills
    // it within seconds.
    openBytesMax: random.stream('unfinished frames').chance(0.8)
      ? OPEN_FRAMES * frameBytesMax * Math.max(1, linkCount)
      : OPEN_BYTES_MAX,
    faults: drawFaults(random, { linkCount, twoNode, isFaulty, hasWatchdogs: watchdogTimeoutMs !== null }),
    faultIntervalMs: random.pick([
      [20, 200],
      [100, 900],
      [300, 2000],
    ] as const),
    faultPhaseMs: random.pick([2000, 4000, 8000]),
    messagesPerSecond: random.pick([20, 100, 400]),
    safeProbability: random.pick([0, 0.2, 0.6]),
    largeProbability: random.pick([0, 0.05, 0.2]),
    burstProbability: random.pick([0, 0.3, 0.6]),
    firstRingSeq: random.pick([0, 0, 2 ** 32 - 5, 2 ** 48]),
  };
}

/** Returns the size of a message that needs `visits` token visits, capped at the maximum message size. */
export const bytesOfVisits = ({ limits }: Scenario, visits: number): number =>
  Math.min(
    limits.messageBytesMax,
    Math.min(limits.frameBytesMax * limits.framesPerVisitMax, limits.bytesPerVisitMax) * visits,
  );

/** Returns the minimum valid expected votes: the sum of all nodes' votes, or the configured value if that is larger. */
export const expectedVotesMin = ({ votes, quorum }: Scenario): number =>
  Math.max(
    votes.reduce((sum, each) => sum + each, 0),
    quorum.expectedVotes ?? 0,
  );
