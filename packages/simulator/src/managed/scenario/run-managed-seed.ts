/**
 * Runs the cluster simulation for one seed: a fault phase, then a repair of all faults, after which the cluster must
 * recover fully.
 */

import { Violation } from '../../checkers/checker.ts';
import { SeededRandom } from '../../world/seeded-random.ts';
import { managedCheckers, witnessCheckers } from '../checkers/all-checkers.ts';
import { AVAILABLE_WITHIN_MS, ServiceIsAvailable, type WatchedService } from '../checkers/availability.ts';
import { BlockedResourcesAreNotTouched } from '../checkers/blocked.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { ProceduresNeverFence } from '../checkers/procedures-never-fence.ts';
import { ReplacedHostsStayPassive } from '../checkers/replaced-hosts.ts';
import { RecipientsGetTheirEvents } from '../checkers/selected-alerts.ts';
import { StaleReplicasAreNotPromoted } from '../checkers/stale-replicas.ts';
import { SCENARIO_VERDICT_CHECKS, verdictCheckers } from '../checkers/true-verdict.ts';
import { keepDamagingReporting } from '../world/corruption.ts';
import { DatabaseServers, withDatabase } from '../world/database-servers.ts';
import { drawDifferingSettings, shareStateDisks } from '../world/differing-settings.ts';
import { DATA, documentOf, SERVICE_MEMBERS } from '../world/documents.ts';
import { DrbdVolume } from '../world/drbd-volume.ts';
import { ManagedCluster } from '../world/managed-cluster.ts';
import { fencesOnFailure } from '../world/rare-settings.ts';
import { acknowledgingOperators } from './acknowledging-operators.ts';
import { AdvisedRepair } from './advised-repair.ts';
import { RingReloads } from './changing-votes.ts';
import { ClientFaults } from './client-faults.ts';
import { stepClocks } from './clock-steps.ts';
import { DatabaseFaults } from './database-faults.ts';
import { FailureCleaner } from './failure-cleaner.ts';
import { describeIncompleteRecovery } from './full-recovery.ts';
import { InterruptedFailovers } from './interrupted-failovers.ts';
import { injectLaunchFaults } from './launch-faults.ts';
import { ManagedCoverage } from './managed-coverage.ts';
import { type ManagedFault, ManagedNemesis } from './managed-nemesis.ts';
import { agentAllowanceMs, type ManagedScenario, makeManagedScenario } from './managed-scenario.ts';
import { MixedReleases } from './mixed-releases.ts';
import { Operators } from './operators.ts';
import { Procedures } from './procedures.ts';
import { PromisedTakeovers } from './promised-takeovers.ts';
import { RandomBehavior } from './random-behavior.ts';
import { Replacements } from './replacements.ts';
import { DETECTION_SKEW_MS, ringScenario } from './ring-scenario.ts';
import { ShapeAgents } from './shape-agents.ts';
import { SingleFailures } from './single-failures.ts';
import { SiteEvents } from './site-events.ts';
import { flapSpareLink } from './spare-links.ts';
import { drawWitnessEquipment } from './witness-faults.ts';
import { WritingAgents } from './writing-agents.ts';

/**
 * Every runnable resource must be running within this time after all hosts, links and devices are repaired. It covers
 * the 20 s timeout of a hung agent and the 30 s failure timeout.
 */
export const RECOVERY_MS = 120_000;
/** How long the simulated cluster must stay healthy after it has recovered from all faults. */
const REST_MS = 3000;
/** Longer than any random fault lasts. */
const UNATTENDED_MS = 35_000;
const LOOK_MS = 250;
/**
 * How long agents keep writing attributes after the fault phase. This overlaps with nodes rejoining, but ends well
 * before the final checks.
 */
const WRITES_AFTER_FAULTS_MS = 1500;

export interface ManagedRunOptions {
  readonly seed: number;
  /** The name of a predefined scenario, or `null` for a fully random one. */
  readonly scenario?: string | null;
  readonly skippedFaults?: ReadonlySet<number>;
  readonly onTrace?: (line: string) => void;
  /**
   * Disables the checkers whose property description contains one of these words, so that other violations can surface.
   */
  readonly except?: readonly string[];
}

export interface ManagedRunResult {
  readonly seed: number;
  readonly scenario: ManagedScenario;
  readonly steps: number;
  readonly virtualMs: number;
  readonly violation: { readonly property: string; readonly message: string } | null;
  readonly faults: readonly ManagedFault[];
  readonly coverage: ReadonlyMap<string, number>;
}

/** Without fencing, each of two partitioned nodes continues alone. */
const mayDiverge = ({ hasRecoveries, nodeCount, terms }: ManagedScenario): boolean =>
  hasRecoveries || (terms.fencing === 'unfenced' && nodeCount === 2);

/** True if the scenario chooses its own faults, instead of random ones. */
const isScripted = (scenario: ManagedScenario): boolean =>
  Boolean(
    scenario.hasProcedures ||
      scenario.testsAdvice ||
      scenario.database ||
      scenario.site ||
      scenario.hasSingleFailures ||
      scenario.interruptsFailovers ||
      scenario.terms.hasClientProbe,
  );

const appliesTo = (scenario: ManagedScenario, checker: ManagedChecker): boolean =>
  !(checker.isAboutReporting && scenario.damagesReporting) &&
  !(checker.needsFencing && scenario.terms.fencing === 'unfenced') &&
  !(checker.needsOneHistory && mayDiverge(scenario)) &&
  !(checker.needsNoFencingOnFailure && fencesOnFailure(scenario.terms.settings));

/** Returns the checkers that apply only to some scenarios. */
const checkersOf = (
  cluster: ManagedCluster,
  { terms: { onFail, alertEvents, witness, isDatabase }, hasProcedures, hasAcknowledgments }: ManagedScenario,
  { volume }: RandomBehavior,
): readonly ManagedChecker[] => [
  ...(witness === undefined ? [] : witnessCheckers(cluster)),
  ...(volume ? [volume] : []),
  ...(isDatabase ? [new StaleReplicasAreNotPromoted(cluster)] : []),
  ...(hasProcedures ? [new ProceduresNeverFence(cluster)] : []),
  ...(hasAcknowledgments ? verdictCheckers(cluster, SCENARIO_VERDICT_CHECKS) : []),
  ...(alertEvents ? [new RecipientsGetTheirEvents(cluster, alertEvents)] : []),
  ...(onFail ? [new BlockedResourcesAreNotTouched(cluster, (operation) => onFail[operation] === 'block')] : []),
];

/** With conditions, capacities, a database, or blocked or ignored failures, the availability checker tests only promises. */
const watchedService = (
  { terms: { settings, onFail, shape }, database }: ManagedScenario,
  { volume, brokenAgents }: RandomBehavior,
  allowanceMs: number,
): WatchedService => ({
  resources: settings || onFail || shape || database ? [] : [DATA, ...SERVICE_MEMBERS],
  boundMs: AVAILABLE_WITHIN_MS + allowanceMs,
  hasBrokenAgent: ({ name }) => [...brokenAgents].some(({ node, operation }) => node === name && operation === 'start'),
  ...(volume && { volume }),
});

function ringOf({ nodeCount, terms }: ManagedScenario): ReturnType<typeof ringScenario> {
  const ring = ringScenario(nodeCount);
  if (terms.votes)
    return { ...ring, votes: terms.votes, quorum: { ...ring.quorum, twoNode: false, waitForAll: false } };
  return { ...ring, quorum: { ...ring.quorum, ...terms.settings?.find(({ quorum }) => quorum)?.quorum } };
}

const worldOf = (scenario: ManagedScenario): ManagedCluster['terms'] => ({
  ring: ringOf(scenario),
  document: scenario.database
    ? withDatabase(documentOf(scenario.terms), scenario.database)
    : documentOf(scenario.terms),
  noticesDeaths: scenario.noticesDeaths,
  clockSkewMaxMs: scenario.clockSkewMaxMs,
  hasOtherNetwork: scenario.hasOtherNetwork,
  bmcsDieWithHosts: scenario.bmcsDieWithHosts ?? false,
  ...(scenario.fenceAgents && { fenceAgents: scenario.fenceAgents }),
  detectionSkewMs: DETECTION_SKEW_MS,
});

export function runManagedSeed(options: ManagedRunOptions): ManagedRunResult {
  const { seed, skippedFaults, onTrace, except = [] } = options;
  const random = new SeededRandom(`managed seed ${seed}`);
  const scenario = makeManagedScenario(random.stream('scenario'), options.scenario ?? null);
  const behavior = new RandomBehavior(scenario, random.stream('behaviour'));
  const coverage = new ManagedCoverage();
  const faults: ManagedFault[] = [];
  const say = (words: string): void => onTrace?.(`${(cluster.queue.nowMs / 1000).toFixed(3).padStart(9)} ${words}`);
  const cluster: ManagedCluster = new ManagedCluster(worldOf(scenario), behavior, random.stream('world'), say);
  behavior.volume = scenario.terms.volume && new DrbdVolume(cluster, scenario.terms.volume);
  for (const { requester, kind } of scenario.unreachableDevices ?? [])
    cluster.devices.disconnect(requester, null, kind);
  if (scenario.hasProcedures || scenario.testsAdvice) shareStateDisks(cluster);
  else if (!isScripted(scenario)) drawDifferingSettings(cluster, random.stream('differing settings'));
  const isWanted = (checker: ManagedChecker): boolean =>
    appliesTo(scenario, checker) && !except.some((word) => checker.property.includes(word));
  const writers = new WritingAgents(cluster, random.stream('attributes'));
  const availability = new ServiceIsAvailable(cluster, watchedService(scenario, behavior, agentAllowanceMs(scenario)));
  const promises = scenario.testsPromises
    ? [new PromisedTakeovers(cluster, availability, random.stream('promises'))]
    : [];
  const site =
    scenario.site &&
    new SiteEvents(cluster, scenario.site, behavior, random.stream('scores'), (name) => coverage.count(name));
  const servers = scenario.database && new DatabaseServers(cluster, scenario.database);
  const checkers = [
    ...(servers ? [servers] : []),
    ...managedCheckers(cluster),
    ...checkersOf(cluster, scenario, behavior),
    availability,
    writers,
    ...promises,
    ...(site?.checkers ?? []),
  ].filter(isWanted);
  for (const checker of [coverage, ...checkers]) cluster.addChecker(checker);
  if (scenario.terms.votes) cluster.addChecker(new RingReloads(cluster));
  const releases = random.stream('releases');
  if (!isScripted(scenario) && !scenario.terms.shape && releases.chance(0.25))
    cluster.addChecker(new MixedReleases(cluster, scenario.terms.stickiness, releases));
  const operators = new Operators(cluster, scenario.terms);
  if (scenario.terms.shape && !site)
    cluster.addChecker(new ShapeAgents(cluster, operators, behavior, random.stream('shape')));
  const oldHosts = new ReplacedHostsStayPassive();
  const parts = { scenario, behavior, operators, availability, promises, oldHosts, coverage, site, servers };
  const nemesis = new ManagedNemesis(cluster, parts, random.stream('nemesis'), skippedFaults ?? new Set(), (fault) => {
    faults.push(fault);
    availability.restartClock();
    coverage.count(`fault: ${fault.name}`);
    say(`FAULT ${fault.index}: ${fault.words}`);
  });
  onTrace?.(cluster.terms.document);
  let violation: ManagedRunResult['violation'] = null;
  try {
    const canWrite = !scenario.terms.shape && !servers;
    if (canWrite && random.stream('agents that write').chance(operators.knowsWitness ? 0.1 : 0.5))
      writers.begin(scenario.firstBootsMs + scenario.faultPhaseMs + WRITES_AFTER_FAULTS_MS);
    runPhases(cluster, parts, nemesis, random.stream('boots'));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const property = error instanceof Violation ? error.property : 'the production code does not throw';
    const message = error instanceof Violation ? error.message : (error.stack ?? error.message);
    violation = { property, message };
    say(`VIOLATION ${message}`);
  }
  for (const { property, evaluations } of [...checkers, oldHosts])
    coverage.counts.set(`checked: ${property}`, evaluations);
  const steps = cluster.ring.pace.stepCount;
  return { seed, scenario, steps, virtualMs: cluster.queue.nowMs, violation, faults, coverage: coverage.counts };
}

interface RunParts {
  readonly scenario: ManagedScenario;
  readonly behavior: RandomBehavior;
  readonly coverage: ManagedCoverage;
  readonly operators: Operators;
  readonly availability: ServiceIsAvailable;
  readonly promises: readonly PromisedTakeovers[];
  /** Watches the hosts that have been replaced. */
  readonly oldHosts: ManagedChecker;
  readonly site: SiteEvents | undefined;
  readonly servers: DatabaseServers | undefined;
}

function runPhases(cluster: ManagedCluster, parts: RunParts, nemesis: ManagedNemesis, random: SeededRandom): void {
  const { scenario, operators, availability, promises, oldHosts } = parts;
  const { queue } = cluster;
  const runUntil = (untilMs: number): void => {
    while (queue.runNext(untilMs));
  };
  drawWitnessEquipment(cluster, random.stream('witness'));
  for (const host of cluster.hosts) cluster.boot(host, random.unit() * scenario.firstBootsMs);
  runUntil(scenario.faultsFromMs ?? scenario.firstBootsMs);
  if (scenario.testsAdvice) return new AdvisedRepair(cluster, parts, random.stream('advice')).perform();
  if (parts.servers)
    return new DatabaseFaults(cluster, parts.servers, random.stream('database')).perform((fault) =>
      nemesis.strikeSite(fault),
    );
  if (parts.site) return parts.site.perform(random.stream('site'), (event) => nemesis.strikeSite(event));
  if (scenario.hasAcknowledgments) {
    cluster.looksPerStatus = 2;
    cluster.addChecker(acknowledgingOperators(cluster, random.stream('acknowledgments')));
  }
  if (scenario.terms.hasSpareLink) flapSpareLink(cluster, random.pick(cluster.hosts), random.stream('links'));
  for (const each of promises) each.perform(() => nemesis.strikeNow());
  const faultsEndMs = queue.nowMs + scenario.faultPhaseMs;
  stepClocks(cluster, random.stream('clock steps'), faultsEndMs);
  if (scenario.hasProcedures)
    new Procedures(cluster, operators, random.stream('procedures'), () => nemesis.strikeNow()).perform(faultsEndMs);
  else if (scenario.hasSingleFailures) new SingleFailures(cluster, random.stream('failures')).perform(faultsEndMs);
  else if (scenario.terms.hasClientProbe) new ClientFaults(cluster, random.stream('clients')).perform(faultsEndMs);
  else if (scenario.interruptsFailovers) {
    const failovers = new InterruptedFailovers(cluster, operators, random.stream('restarts'), () =>
      nemesis.strikeNow(),
    );
    failovers.perform(faultsEndMs);
  } else nemesis.begin();
  if (scenario.damagesReporting) keepDamagingReporting(cluster, random.stream('reporting'), faultsEndMs);
  if (scenario.hasLaunchFaults) injectLaunchFaults(cluster, random.stream('launch faults'), faultsEndMs);
  if (scenario.hasReplacements) new Replacements(cluster, oldHosts, random.stream('replacements'), faultsEndMs).begin();
  runUntil(faultsEndMs);
  if (scenario.isUnattended) {
    nemesis.withdraw();
    availability.restartClock();
    cluster.say('no further faults, and no operator');
    cluster.say(availability.observe(UNATTENDED_MS, UNATTENDED_MS));
  }
  nemesis.healAll();
  availability.restartClock();
  cluster.say('all faults are repaired');
  const hasLastingFailures = scenario.terms.failureTimeout === 'default';
  // The retries must bring the service back before an operator clears the failures.
  if (hasLastingFailures) cluster.say(availability.observe(REST_MS, UNATTENDED_MS));
  const cleaner = scenario.terms.onFail || hasLastingFailures ? new FailureCleaner(cluster, operators) : undefined;
  const missing = (): string | null =>
    cleaner?.cleanUp() ?? describeIncompleteRecovery(cluster, (document) => operators.termsOf(document));
  const endMs = queue.nowMs + RECOVERY_MS + agentAllowanceMs(scenario);
  let wholeSinceMs: number | null = null;
  while (wholeSinceMs === null || queue.nowMs - wholeSinceMs < REST_MS) {
    runUntil(queue.nowMs + LOOK_MS);
    operators.release();
    const words = missing();
    if (words !== null) wholeSinceMs = null;
    else wholeSinceMs ??= queue.nowMs;
    if (words !== null && queue.nowMs > endMs)
      throw new Violation('every runnable resource runs once all faults are repaired', words);
  }
  cluster.rest();
}
