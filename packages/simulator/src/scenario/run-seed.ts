/**
 * Runs the ring simulation for one seed: a fault phase, then a repair of all faults, after which the cluster must
 * converge.
 */

import { allCheckers } from '../checkers/all-checkers.ts';
import { Violation } from '../checkers/checker.ts';
import { ClusterWorld } from '../world/cluster-world.ts';
import { SeededRandom } from '../world/seeded-random.ts';
import { describeRings, hasConverged, ringsOf, runFor } from './convergence.ts';
import { CoverageRecorder } from './coverage-recorder.ts';
import { useMulticast } from './multicast-faults.ts';
import { type Fault, Nemesis } from './nemesis.ts';
import { makeScenario, type Scenario } from './scenario.ts';
import { runSupervision } from './supervision.ts';
import { runTrials } from './trials.ts';

/** The time limit for a repaired cluster to form one ring and become idle. */
export const CONVERGENCE_MS = 6000;
/**
 * The time limit for delivering the message backlog once all nodes are in one ring. It is long because a ring with few
 * sequence numbers keeps running out of them and re-forming.
 */
const BACKLOG_MS = 20_000;

/**
 * Extra time allowed for convergence if a member sent corrupted frames. Such frames can block the ring until it evicts
 * a member for failing to receive.
 */
const AFTERMATH_MS = 8000;

/** How long the ring must stay unchanged after converging. */
const STABILITY_MS = 1000;

/** The number of timed trials run on the repaired cluster. */
const TRIALS = 8;

/**
 * The probability that a run first repairs the network only partly, and the time limit for the rings to stabilize in
 * that state.
 */
const PARTIAL_PROBABILITY = 0.25;
const SETTLING_MS = 4000;
/**
 * How long the rings must stay unchanged while some links are still cut. It exceeds a ring's maximum backoff between
 * merge attempts.
 */
const PARTIAL_STABILITY_MS = 4000;

export interface RunOptions {
  readonly seed: number;
  /** The name of a predefined scenario, or `null` for a fully random one. */
  readonly scenario?: string | null;
  /** Use the multicast transport. It has no effect on a seed with modeled links. */
  readonly isMulticast?: boolean;
  /** The indexes of faults to skip in this run. Used to minimize the fault list of a failing seed. */
  readonly skippedFaults?: ReadonlySet<number>;
  /** Called with each line of the trace. */
  readonly onTrace?: (line: string) => void;
}

export interface RunResult {
  readonly seed: number;
  readonly scenario: Scenario;
  readonly steps: number;
  readonly virtualMs: number;
  readonly violation: { readonly property: string; readonly message: string } | null;
  readonly faults: readonly Fault[];
  readonly coverage: ReadonlyMap<string, number>;
}

export function runSeed(options: RunOptions): RunResult {
  const random = new SeededRandom(`seed ${options.seed}`);
  const scenario = makeScenario(random.stream('scenario'), options.scenario ?? null);
  const coverage = new CoverageRecorder();
  const faults: Fault[] = [];
  const line = (words: string): void => options.onTrace?.(`${world.queue.nowMs.toFixed(3).padStart(12)} ${words}`);
  const world: ClusterWorld = new ClusterWorld(scenario, random.stream('world'), (process, trace) => {
    if (options.onTrace && trace.type !== 'frame-dropped') line(`${process.name} ${JSON.stringify(trace)}`);
  });
  const checkers = allCheckers(world);
  world.addChecker(coverage);
  // Ordering is not guaranteed when a member sends corrupted frames. Such runs only check that the cluster recovers.
  if (scenario.faults.nonsense === 0) for (const checker of checkers) world.addChecker(checker);
  const nemesis = new Nemesis(world, random.stream('nemesis'), options.skippedFaults ?? new Set(), (fault) => {
    faults.push(fault);
    coverage.count(`fault: ${fault.name}`);
    line(`fault ${fault.index}: ${fault.words}`);
  });
  if (options.isMulticast && scenario.linkCount > 0) {
    useMulticast(world, random.stream('multicast'), (words) => {
      coverage.count('fault: multicast');
      line(`multicast fault: ${words}`);
    });
  }
  const { onReset } = world;
  world.onReset = (node) => {
    coverage.count('hosts reset by a watchdog');
    line(`the watchdog of node ${node.id} fires`);
    onReset(node);
  };
  let violation: RunResult['violation'] = null;
  try {
    runPhases(world, nemesis, random.stream('workload'));
    runTrials(world, random.stream('trials'), TRIALS, (name) => {
      coverage.count(`trial: ${name}`);
      line(`trial: ${name}`);
    });
    const { property, evaluations } = runSupervision(random.stream('supervision'));
    coverage.counts.set(`checked: ${property}`, evaluations);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const property = error instanceof Violation ? error.property : 'the production code does not throw';
    const message = error instanceof Violation ? error.message : (error.stack ?? error.message);
    violation = { property, message };
    line(`VIOLATION ${message}`);
  }
  for (const checker of checkers) coverage.counts.set(`checked: ${checker.property}`, checker.evaluations);
  return {
    seed: options.seed,
    scenario,
    steps: world.pace.stepCount,
    virtualMs: world.queue.nowMs,
    violation,
    faults,
    coverage: coverage.counts,
  };
}

function runPhases(world: ClusterWorld, nemesis: Nemesis, random: SeededRandom): void {
  const { scenario, queue, network } = world;
  network.character = scenario.network;
  for (const node of world.hosts) queue.after(random.unit() * 50, () => world.start(node));
  scheduleLoad(world, random, scenario.faultPhaseMs);
  nemesis.begin();
  while (queue.runNext(scenario.faultPhaseMs));
  // Skip the partial network repair if the hosts have watchdogs, because a partitioned host would be reset instead of
  // settling in a ring.
  const maySettle = world.hosts.length > 2 && scenario.watchdogTimeoutMs === null;
  if (maySettle && random.chance(PARTIAL_PROBABILITY)) settlePartially(world, nemesis);
  nemesis.healAll();
  if (world.faultyMembers.hasBeenAny) runFor(world, AFTERMATH_MS);
  const healedMs = queue.nowMs;
  let wasOneRing = false;
  while (queue.nowMs < healedMs + (wasOneRing ? BACKLOG_MS : CONVERGENCE_MS)) {
    const untilMs = queue.nowMs + 50;
    while (queue.runNext(untilMs));
    const isOneRing = hasConverged(world);
    wasOneRing ||= isOneRing;
    if (queue.nowMs > healedMs + 500 && isOneRing && world.isQuiet && hasSettled(world)) break;
  }
  if (!hasConverged(world)) throw new Violation('a healed cluster converges', describeRings(world));
  world.checkEnd();
  const rings = ringsOf(world);
  runFor(world, STABILITY_MS);
  if (ringsOf(world) !== rings)
    throw new Violation('a healed cluster stays in its ring', `${rings} became ${ringsOf(world)}`);
}

/** True if the checkers' end-of-run checks would pass now. They fail while a member is still catching up. */
function hasSettled(world: ClusterWorld): boolean {
  try {
    world.checkEnd();
    return true;
  } catch (error) {
    if (error instanceof Violation) return false;
    throw error;
  }
}

/**
 * Repairs everything except one or two node pairs that cannot reach each other, and checks that the rings stabilize.
 */
function settlePartially(world: ClusterWorld, nemesis: Nemesis): void {
  nemesis.healAllBut();
  runFor(world, SETTLING_MS);
  const rings = ringsOf(world);
  runFor(world, PARTIAL_STABILITY_MS);
  if (ringsOf(world) === rings) {
    if (world.hosts.every((host) => world.hasSynchronised(host))) return;
    throw new Violation('members of a stable ring synchronize their groups', describeRings(world));
  }
  throw new Violation('the rings stabilize when connectivity does not change', `${rings} became ${ringsOf(world)}`);
}

function scheduleLoad(world: ClusterWorld, random: SeededRandom, untilMs: number): void {
  const { scenario, queue } = world;
  const next = (): void => {
    if (queue.nowMs > untilMs) return;
    const node = random.pick(world.hosts);
    const bytes = random.chance(scenario.largeProbability) ? random.between(2000, 30_000) : random.between(20, 400);
    world.clients.multicast(node, bytes, random.chance(scenario.safeProbability));
    if (random.chance(0.05)) world.clients.guestJoins(random.pick(world.hosts));
    if (random.chance(0.05)) world.clients.guestLeaves(random.pick(world.hosts), random.chance(0.5));
    queue.after((-Math.log(1 - random.unit()) * 1000) / scenario.messagesPerSecond, next);
  };
  queue.after(60, next);
}
