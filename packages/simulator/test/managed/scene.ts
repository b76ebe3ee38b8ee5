/**
 * A simulated cluster controlled by a test. The test can advance time until a condition holds, send operator commands,
 * and read a log of agent and fencing operations. The checkers of the random simulations apply at every step.
 */

import type { StatusView } from '@nyx/contract';
import {
  type AlertEffect,
  type AttributeChange,
  type ClusterCommand,
  type ClusterState,
  type Effects,
  findAttribute,
  type InputBody,
  type ManagerCore,
  type OperationInFlight,
  type Reply,
  type Write,
} from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { expect } from 'vitest';
import { managedCheckers, witnessCheckers } from '../../src/managed/checkers/all-checkers.ts';
import type { ManagedChecker } from '../../src/managed/checkers/checker.ts';
import { DETECTION_SKEW_MS, ringScenario } from '../../src/managed/scenario/ring-scenario.ts';
import { conditionOf } from '../../src/managed/script/conditions.ts';
import type { FenceRun } from '../../src/managed/world/fence-devices.ts';
import type { AgentRun } from '../../src/managed/world/host-agents.ts';
import { type ClusterBehavior, type ClusterTerms, ManagedCluster } from '../../src/managed/world/managed-cluster.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document, GROUP } from './documents.ts';

/** The reply to an operator command. */
export interface Answer {
  readonly acceptance?: Extract<Reply, { acceptance: unknown }>['acceptance'];
  readonly refusal?: Extract<Reply, { refusal: unknown }>['refusal'];
}

export interface SceneOptions {
  readonly nodeCount?: number;
  /** Leaves out the checkers of events, alerts and the verdict. */
  readonly damagesReporting?: boolean;
  /** Leaves out the checkers that assume fencing, for a takeover with `fencing: unfenced`. */
  readonly skipsFencing?: boolean;
  readonly document?: string;
  /** The configuration file of each host whose file differs from `document`. */
  readonly documents?: Readonly<Record<string, string>>;
  /** Overrides the timing or outcome of an agent run. Returns `null` for a normal run. */
  readonly agent?: (operation: OperationInFlight, node: string) => Partial<AgentRun> | null;
  /** If true, the test writes the promotion scores, and the agents set none. */
  readonly writesScores?: boolean;
  /** Returns whether the target's fence device currently works. */
  readonly deviceWorks?: (target: string) => boolean;
  readonly deviceMs?: number;
  /** If false, fence devices can fence a node but cannot report its power state. */
  readonly devicesReportPower?: boolean;
  /** If true, fence devices report success without cutting the power. */
  readonly deviceLies?: boolean;
  /**
   * Returns the power state that the target's device reports regardless of the real state, or `null` for the real
   * state.
   */
  readonly deviceSays?: (target: string) => 'on' | 'off' | null;
  /** The timeout of each node's watchdog. Without it, the nodes have no watchdog. */
  readonly watchdogTimeoutMs?: number;
  /** Whether the ring runs on the link layer, with heartbeats and datagrams. A watchdog implies that. */
  readonly hasLinks?: boolean;
  /** Overrides the ring's timing and links, or other terms of the cluster. */
  readonly terms?: Partial<ClusterTerms>;
  /** Disables the checkers, for tests in which an operator or a device breaks the assumptions behind the guarantees. */
  readonly isUnjudged?: boolean;
}

const STEP_MS = 5;
/** The time for a message to be delivered and a plan to be made. */
const PLANNING_MS = 10;
const AGENT_MS = 30;
const DEVICE_MS = 100;
const TIMEOUT_MS = 120_000;

/** Records resource operations and fencing, one line each. */
class OperationLog implements ManagedChecker {
  readonly property = 'no property: this checker only records';
  evaluations = 0;
  readonly lines: string[] = [];
  readonly diverged: Extract<Write, { type: 'diverged' }>[] = [];
  /** The results of attribute writes, by write ID. */
  readonly attributesWritten = new Map<string, Effects['attributesWritten'][number]>();
  /** The texts of the delivered alerts. */
  readonly alerts: string[] = [];
  /** How many times each host's manager has written the full cluster state to disk. */
  readonly stateWrites = new Map<string, number>();
  /** The total number of planning steps across all managers. */
  plans = 0;

  onOperation({ name }: ManagedHost, { operation, resource }: OperationInFlight): void {
    if (operation !== 'monitor') this.lines.push(`${operation} ${resource} ${name}`);
  }

  onStep({ name }: ManagedHost, input: InputBody, effects: Effects): void {
    if (input.type === 'plan') this.plans += 1;
    for (const written of effects.attributesWritten) this.attributesWritten.set(written.writeId, written);
    if (input.type === 'fence-ended' && input.succeeded && input.target !== name)
      this.lines.push(`fenced ${input.target} by ${name}`);
    for (const body of effects.send)
      if (body.type === 'fencing' && body.step === 'succeeded' && body.action === 'status')
        this.lines.push(`fenced ${body.target} by ${name}`);
  }

  onAlert(_host: ManagedHost, { payload }: AlertEffect): void {
    this.alerts.push(payload.text);
  }

  onReset({ name }: ManagedHost): void {
    this.lines.push(`reset ${name}`);
  }

  onRegistered({ name }: ManagedHost): void {
    this.lines.push(`unfenced ${name}`);
  }

  onWritten({ name }: ManagedHost, write: Write): void {
    if (write.type === 'state') this.stateWrites.set(name, (this.stateWrites.get(name) ?? 0) + 1);
    if (write.type === 'diverged') this.diverged.push(write);
  }
}

export class Scene {
  readonly cluster: ManagedCluster;
  readonly #operationLog = new OperationLog();
  readonly #traceLines: string[] = [];
  #writes = 0;

  constructor(options: SceneOptions = {}) {
    const { nodeCount = 2, documents = {}, isUnjudged = false, watchdogTimeoutMs = null } = options;
    const { hasLinks = watchdogTimeoutMs !== null } = options;
    const text = options.document ?? document('', nodeCount);
    const cluster: ManagedCluster = new ManagedCluster(
      {
        ring: { ...ringScenario(nodeCount), watchdogTimeoutMs, linkCount: hasLinks ? 1 : 0 },
        document: text,
        noticesDeaths: false,
        clockSkewMaxMs: 0,
        hasOtherNetwork: false,
        detectionSkewMs: DETECTION_SKEW_MS,
        ...options.terms,
      },
      behaviorOf(options),
      new SeededRandom('scene'),
      (words) => this.#traceLines.push(`${(cluster.queue.nowMs / 1000).toFixed(3).padStart(9)} ${words}`),
    );
    this.cluster = cluster;
    if (options.writesScores) cluster.scores.isSetByOthers = () => true;
    cluster.ring.watchdogs.begin(cluster.ring.hosts);
    for (const host of cluster.hosts) host.document = documents[host.name] ?? text;
    if (!isUnjudged)
      for (const checker of [...managedCheckers(cluster), ...witnessCheckers(cluster)])
        if (!(options.damagesReporting && checker.isAboutReporting) && !(options.skipsFencing && checker.needsFencing))
          cluster.addChecker(checker);
    cluster.addChecker(this.#operationLog);
  }

  /** Returns the code of the event that is recorded as the cause of the resource's last move. */
  causeOfMove(resource: string): string | undefined {
    const { journal = [] } = this.cluster.hosts.find(({ answers }) => answers)?.manager?.reporting ?? {};
    const move = journal.findLast((entry) => entry.kind === 'failover' && entry.resource === resource);
    const cause = journal.find(({ seq }) => seq === move?.data.originSeq);
    return cause?.code;
  }

  /** Returns a booted and settled cluster. By default, node-1 runs the service. */
  static started(options: SceneOptions = {}): Scene {
    const scene = new Scene(options);
    scene.boot();
    scene.settle();
    return scene;
  }

  // Methods that read and advance virtual time.

  get nowMs(): number {
    return this.cluster.queue.nowMs;
  }

  runFor(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    while (this.cluster.queue.runNext(endMs));
  }

  runUntil(done: () => boolean, limitMs = TIMEOUT_MS, what = 'the expected state'): void {
    const endMs = this.nowMs + limitMs;
    while (!done()) {
      if (this.nowMs >= endMs) throw new Error(`${what} was not reached in ${limitMs} ms\n${this.trace()}`);
      this.runFor(STEP_MS);
    }
  }

  /** Runs event by event until the manager of `peer` has joined the group, and `name` waits for its summary. */
  awaitRound(name: string, peer: string): void {
    const endMs = this.nowMs + 15_000;
    while (this.host(peer).manager === null || this.core(name).schedulerModel() !== null)
      assert(this.cluster.queue.runNext(endMs), `${peer} did not join`);
  }

  /** Runs until every manager is a member and no work is pending. */
  settle(): void {
    // Let the DC plan first. Until then, it does not know that the last event requires any work.
    this.runFor(PLANNING_MS);
    this.runUntil(() => conditionOf(this.cluster, null, 'settled') === null, TIMEOUT_MS, 'a settled cluster');
  }

  /** Runs until the record names both nodes, the configured watchdogs are promised, and no work is pending. */
  awaitWitness(): void {
    this.runUntil(() => conditionOf(this.cluster, null, 'witness ready') === null, TIMEOUT_MS, 'a ready witness');
    this.settle();
  }

  // Methods that act on the simulated hosts.

  host(name: string): ManagedHost {
    return this.cluster.host(name);
  }

  core(name: string): ManagerCore {
    const { manager } = this.host(name);
    assert(manager, `${name} runs no manager`);
    return manager.core;
  }

  /** Powers on the named hosts, or all hosts if none is named. */
  boot(...names: readonly string[]): void {
    for (const host of this.cluster.hosts) {
      if (names.length === 0 || names.includes(host.name)) this.cluster.boot(host);
    }
  }

  kill(...names: readonly string[]): void {
    for (const name of names) this.cluster.cutPower(this.host(name), 'test action');
  }

  /** Reports that a node's configuration file was rewritten. `digest` is the digest of the new content. */
  writeFile(name: string, digest: string): void {
    this.host(name).manager?.take({
      type: 'file-written',
      digest,
      differs: digest !== this.core(name).state.committed.documentDigest,
    });
  }

  /** Crashes the manager. The ring daemon starts a new one. */
  restartManager(name: string, restMs?: number): void {
    this.cluster.crashManager(this.host(name), restMs);
  }

  /**
   * Crashes the ring daemon and the manager, and starts both again after `restMs`. The host's resources keep running.
   */
  restartRing(name: string, restMs: number): void {
    const host = this.host(name);
    this.cluster.crashRing(host);
    this.cluster.queue.after(restMs, () => this.cluster.startRing(host));
  }

  /** Reports a local network failure on the node, or its end if `reason` is `null`. */
  impair(name: string, reason: string | null): void {
    const failure = reason === null ? null : { reason, affectsClients: true };
    this.host(name).manager?.take({ type: 'network-failure', failure: failure });
  }

  /** Partitions the named nodes from all other nodes. */
  cut(...names: readonly string[]): void {
    const { hosts, ring } = this.cluster;
    for (const left of hosts) {
      for (const right of hosts) {
        if (names.includes(left.name) !== names.includes(right.name)) ring.network.cut(left.id, right.id, 0);
      }
    }
  }

  heal(): void {
    this.cluster.ring.network.healAll();
  }

  /** Crashes a resource wherever it runs. */
  crash(resource: string): void {
    for (const { agents } of this.cluster.hosts) agents?.crashResource(resource);
  }

  /** Returns the cluster state stored on a host's disk. */
  onDisk(name: string): ClusterState | null {
    return this.host(name).disk.read();
  }

  /** Cuts a node's power, then waits until the node is fenced and the cluster has settled. */
  lose(name: string): void {
    this.kill(name);
    const isFenced = ({ manager }: ManagedHost): boolean =>
      manager?.core.status().nodes.some((node) => node.name === name && node.state === 'fenced') ?? false;
    this.runUntil(() => this.cluster.hosts.some(isFenced), 30_000, `${name} fenced`);
    this.settle();
  }

  // Methods that send commands as an operator would.

  /** Sends a command and returns an object whose `answer` is set when the reply arrives. */
  submit(name: string, command: ClusterCommand, reason = ''): { readonly answer: Reply | null } {
    const request = this.cluster.ask(this.host(name), command, reason);
    assert(request, `${name} runs no manager`);
    return request;
  }

  /** Sends a command and waits for the reply. */
  ask(name: string, command: ClusterCommand, reason = ''): Answer {
    const request = this.submit(name, command, reason);
    this.runUntil(() => request.answer !== null, 30_000, `an answer to ${command.type}`);
    return request.answer ?? {};
  }

  // Methods that read and write attributes as a resource agent would.

  /**
   * Writes attributes as an agent on the host would, and waits for the acknowledgment. Retries while the cluster is not
   * ready.
   */
  write(name: string, ...changes: readonly AttributeChange[]): void {
    this.#writes += 1;
    const writeId = `write-${this.#writes}`;
    this.host(name).manager?.take({ type: 'write-attributes', writeId, changes });
    this.runUntil(() => this.#operationLog.attributesWritten.has(writeId), 30_000, 'attributes written');
    const refusal = this.#operationLog.attributesWritten.get(writeId)?.refusal ?? null;
    if (refusal?.code !== 'NYX_CLUSTER_NOT_READY') return expect(refusal, this.trace()).toBeNull();
    this.runFor(STEP_MS);
    this.write(name, ...changes);
  }

  /** Returns an attribute's value as an agent on the host would read it. */
  read(name: string, attribute: Pick<AttributeChange, 'scope' | 'owner' | 'name'>): string | null {
    return findAttribute(this.core(name).state.agentAttributes, attribute)?.value ?? null;
  }

  /** The total number of planning steps across all managers. */
  get plans(): number {
    return this.#operationLog.plans;
  }

  /** Returns how many times a host's manager has written the full state to disk. */
  stateWrites(name: string): number {
    return this.#operationLog.stateWrites.get(name) ?? 0;
  }

  // Methods that inspect the simulated cluster.

  /** Returns the host on which a resource really runs, or `null`. */
  placeOf(resource: string): string | null {
    return this.cluster.hosts.find(({ agents }) => agents?.active.has(resource))?.name ?? null;
  }

  /** The log of agent and fencing operations, such as `start web node-1` and `fenced node-1 by node-2`. */
  get log(): readonly string[] {
    return this.#operationLog.lines;
  }

  get fenced(): readonly string[] {
    return this.log.filter((line) => line.startsWith('fenced'));
  }

  /** The texts of the delivered alerts. */
  get alerts(): readonly string[] {
    return this.#operationLog.alerts;
  }

  /** The conflicting versions of the cluster state that members saved after their histories diverged. */
  get diverged(): readonly { readonly document: string }[] {
    return this.#operationLog.diverged;
  }

  /** Returns the codes of the problems in a manager's verdict. */
  warnings(name: string): readonly string[] {
    return codedProblems(this.core(name).status()).map(({ code }) => code);
  }

  /** Returns the full trace, for the message of a failing test. */
  trace(): string {
    return this.#traceLines.join('\n');
  }

  /** Asserts that every member of the service really runs on `node`. */
  expectService(node: string): void {
    for (const resource of GROUP) expect(this.placeOf(resource), this.trace()).toBe(node);
  }
}

function behaviorOf(options: SceneOptions): ClusterBehavior {
  const {
    agent,
    deviceWorks = () => true,
    deviceMs = DEVICE_MS,
    deviceLies = false,
    devicesReportPower = true,
  } = options;
  const calledOff = new Set<string>();
  const deviceSays = (target: string): 'on' | 'off' | null => {
    const says = options.deviceSays?.(target) ?? null;
    if (says === 'off') calledOff.add(target);
    return says;
  };
  return {
    calledOff,
    agent: ({ name }, operation) => {
      const wanted = agent?.(operation, name) ?? {};
      return { durationMs: AGENT_MS, effectAt: 0.5, takesEffect: true, exitCode: null, ...wanted };
    },
    device: (target): FenceRun =>
      deviceWorks(target)
        ? { cutMs: deviceLies ? null : deviceMs, answerMs: deviceMs, succeeds: true }
        : { cutMs: null, answerMs: deviceMs, succeeds: false },
    power: (target) => ({
      answerMs: deviceMs,
      looksAt: 0.5,
      says: deviceSays(target),
      succeeds: devicesReportPower && deviceWorks(target),
    }),
    managerRestMs: () => 200,
    bootMs: () => 3000,
  };
}

/** Returns the problems that have a code, with all that they say about the fault and about its remedy. */
export const codedProblems = ({ verdict }: StatusView) =>
  verdict.problems.flatMap(({ code, summary, cause, nextStep, details }) =>
    code
      ? { code, message: [summary, cause].join(' ').trim(), remedy: [nextStep?.text, details].join(' ').trim() }
      : [],
  );
