/** A cell of a matrix, and the simulated cluster in which it runs. All checkers apply throughout. */
import { type ClusterCommand, type OperationInFlight, pendingFencing } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { Violation } from '../../checkers/checker.ts';
import { SeededRandom } from '../../world/seeded-random.ts';
import { managedCheckers } from '../checkers/all-checkers.ts';
import type { OperatorRequest } from '../checkers/checker.ts';
import { type Outcome, ServicesRecover } from '../checkers/recovery.ts';
import { FollowedStepsWork } from '../checkers/working-advice.ts';
import { describeUnsettled } from '../scenario/full-recovery.ts';
import { DETECTION_SKEW_MS, ringScenario } from '../scenario/ring-scenario.ts';
import { LOOK_MS, StatusOperator } from '../scenario/status-operator.ts';
import { ScriptedBehavior } from '../script/scripted-behavior.ts';
import type { AgentRun } from '../world/host-agents.ts';
import { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { sharedEnvironment } from '../world/shared-environment.ts';
import { BYSTANDER, type CellSettings, cellDocument, clonedIn, HOME, PEER, serviceOf } from './shapes.ts';

export interface Cell {
  /** Unique within its matrix. The parts are the cell's coordinates, separated by slashes. */
  readonly name: string;
  /**
   * Throws a {@link Violation} if a checker fails, and may return a result to print. `onTrace` gets the configuration,
   * and a line for each event.
   */
  run(onTrace?: (line: string) => void): unknown;
}

export interface Layout {
  readonly nodeCount: number;
  readonly dc: string;
}

export const nameOfLayout = ({ nodeCount, dc }: Layout): string => `${nodeCount}-nodes-dc-${dc.at(-1)}`;

/** Replaces the normal run of an agent, or returns `null`. */
type AgentFault = (node: string, operation: OperationInFlight) => Partial<AgentRun> | null;

class CellBehavior extends ScriptedBehavior {
  fault: AgentFault = () => null;
  readonly brokenDevices = new Set<string>();

  override agent(host: ManagedHost, operation: OperationInFlight): AgentRun {
    return { ...super.agent(host, operation), ...this.fault(host.name, operation) };
  }
}

const STEP_MS = 20;
/** The operator reads the status this often, to keep a cell short. A fencing has passing states that need the usual pace. */
const QUICK_LOOK_MS = 200;
/** The limit for the steps that lead up to a fault. */
const PREPARATION_MS = 30_000;

const environment = sharedEnvironment();

/** A cluster whose agents and devices take fixed times. It has no checkers yet. */
export class CellCluster {
  readonly cluster: ManagedCluster;
  readonly behavior = new CellBehavior();
  readonly nodes: readonly string[];
  readonly dc: string;

  constructor(document: string, { nodeCount, dc }: Layout, onTrace?: (line: string) => void) {
    onTrace?.(document);
    this.dc = dc;
    this.cluster = new ManagedCluster(
      {
        ring: ringScenario(nodeCount),
        document,
        noticesDeaths: false,
        clockSkewMaxMs: 0,
        hasOtherNetwork: false,
        detectionSkewMs: DETECTION_SKEW_MS,
        environment,
      },
      this.behavior,
      new SeededRandom('matrix'),
      (words) => onTrace?.(`${(this.cluster.queue.nowMs / 1000).toFixed(3).padStart(9)} ${words}`),
    );
    this.nodes = this.cluster.hosts.map(({ name }) => name);
  }

  /** Powers on all hosts. */
  boot(): void {
    for (const host of this.cluster.hosts) {
      // The first member to write its state becomes the DC.
      host.disk.flushMs = host.name === this.dc ? [1, 1] : [8, 8];
      this.cluster.boot(host, host.name === this.dc ? 0 : 500);
    }
  }

  /** Waits until all nodes are members and have no work left. */
  settle(): void {
    // The DC must plan before it knows that the last event requires work.
    this.runFor(STEP_MS);
    this.runUntil(() => describeUnsettled(this.cluster) === null, 'the cluster settles');
  }

  runFor(durationMs: number): void {
    const untilMs = this.cluster.queue.nowMs + durationMs;
    while (this.cluster.queue.runNext(untilMs));
  }

  /** Advances time until the condition holds. A cell that does not get there would test nothing, so it fails. */
  runUntil(condition: () => boolean, what: string): void {
    const endMs = this.cluster.queue.nowMs + PREPARATION_MS;
    while (!condition()) {
      if (this.cluster.queue.nowMs > endMs) throw new Violation('a cell reaches its fault', `waited until ${what}`);
      this.runFor(STEP_MS);
    }
  }

  /** Sends a command to the node, or else to the last node that responds. */
  ask(command: ClusterCommand, node?: string): OperatorRequest {
    const host = this.cluster.hosts.findLast(({ name, answers }) => answers && (node ?? name) === name);
    const request = host && this.cluster.ask(host, command);
    assert(request, 'a manager takes the command');
    const text = JSON.stringify(command, (key, value) => (key === 'document' ? undefined : value));
    this.cluster.say(`COMMAND ${request.id}: ${text}`);
    return request;
  }
}

/** The cluster of a cell that states its outcome. */
export class CellRun extends CellCluster {
  /** The settings of the configuration that was submitted last. */
  settings: CellSettings;
  /** The nodes on which the fault keeps the service from running. */
  brokenNodes: readonly string[] = [];
  readonly #recovery: ServicesRecover;

  constructor(settings: CellSettings, dc: string, onTrace?: (line: string) => void) {
    const document = cellDocument(settings);
    super(document, { nodeCount: settings.nodeCount, dc }, onTrace);
    this.settings = settings;
    const reading = environment.readDocument(document, 'nyx.yaml');
    assert(reading.ok, reading.ok ? '' : reading.refusal.message);
    this.#recovery = new ServicesRecover(this.cluster, reading.configuration, {
      resources: serviceOf(settings.shape),
      hasBrokenAgent: ({ name }) => this.brokenNodes.includes(name),
    });
    const fencesOnFailure = settings.onFail?.policy === 'fence' && settings.onFail.operation !== 'stop';
    for (const checker of managedCheckers(this.cluster))
      if (!(checker.needsNoFencingOnFailure && fencesOnFailure)) this.cluster.addChecker(checker);
    this.cluster.addChecker(this.#recovery.availability);
    this.cluster.addChecker(this.#recovery);
  }

  /** Boots the cluster and waits until the service runs at its initial place. */
  start(): void {
    this.boot();
    this.settle();
    const { manager, agents } = this.cluster.host(HOME);
    assert(manager?.core.state.dc === this.dc, `${this.dc} is the DC`);
    const { layers, isSpread } = this.settings.shape;
    const atHome = isSpread ? layers[0].members : serviceOf(this.settings.shape);
    assert(
      atHome.every((resource) => agents?.active.has(resource)),
      `the service starts on ${HOME}`,
    );
  }

  /** Submits the configuration with changed settings. */
  configure(change: Partial<CellSettings>): OperatorRequest {
    this.settings = { ...this.settings, ...change };
    return this.ask({ type: 'configure', document: cellDocument(this.settings), origin: 'changed.yaml' });
  }

  /** Advances time until the cluster has reached the outcome. The Recovery checker limits that time. */
  expect(outcome: () => Outcome): void {
    this.#recovery.expect(outcome);
    while (this.#recovery.isWaiting) this.runFor(STEP_MS);
  }

  wasFenced(node: string): boolean {
    return this.#recovery.fenced.has(node);
  }

  /** Repairs all agents, links and hosts, and waits until every node is a member again. */
  repair(): void {
    const { cluster } = this;
    cluster.say('REPAIR: all faults end');
    this.behavior.fault = () => null;
    this.brokenNodes = [];
    this.#recovery.availability.restartClock();
    cluster.ring.network.healAll();
    for (const host of cluster.hosts) {
      if (host.isPowered) cluster.startRing(host);
      else cluster.boot(host);
    }
    this.settle();
  }

  /** After {@link repair}, lets an operator follow the steps of the status until it has no problem. */
  followAdvice(): void {
    const { cluster } = this;
    const terminal = cluster.host(PEER);
    const operator = new StatusOperator(cluster, terminal);
    const checker = new FollowedStepsWork(cluster, { server: () => undefined, isAgentBroken: () => false });
    cluster.addChecker(checker);
    const isFencing = ({ manager }: ManagedHost): boolean => !manager || pendingFencing(manager.core.state).length > 0;
    for (; ; this.runFor(cluster.hosts.some(isFencing) ? LOOK_MS : QUICK_LOOK_MS)) {
      const remaining = describeUnsettled(cluster) ?? terminal.manager?.core.status().verdict.problems[0]?.summary;
      if (remaining === undefined) return;
      const step = operator.look();
      if (step) checker.onFollowed(step);
      checker.expectProgress(remaining);
    }
  }

  /** Expects every resource to run, and runs the final checks. */
  finish(): void {
    const { shape } = this.settings;
    this.expect(() => [
      { type: 'runs', resources: [...serviceOf(shape), BYSTANDER], on: this.nodes },
      { type: 'replicated', resources: clonedIn(shape), on: this.nodes },
    ]);
    this.cluster.rest();
  }
}
