/**
 * A cluster of the simulator in the hands of a test: it lets time pass until something holds, asks as people do, and keeps a short diary of what
 * agents and devices did. What all worlds are checked for holds at each step here too.
 */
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
import { managedCheckers } from '../../src/managed/checkers/all-checkers.ts';
import type { ManagedChecker } from '../../src/managed/checkers/checker.ts';
import { DETECTION_SKEW_MS, ringScenario } from '../../src/managed/scenario/ring-scenario.ts';
import { conditionOf } from '../../src/managed/script/conditions.ts';
import type { FenceRun } from '../../src/managed/world/fence-devices.ts';
import type { AgentRun } from '../../src/managed/world/host-agents.ts';
import { type Behaviour, ManagedCluster } from '../../src/managed/world/managed-cluster.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import { document, GROUP } from './documents.ts';

/** What somebody was told who asked. */
export interface Answer {
  readonly acceptance?: Extract<Reply, { acceptance: unknown }>['acceptance'];
  readonly refusal?: Extract<Reply, { refusal: unknown }>['refusal'];
}

export interface SceneOptions {
  readonly nodeCount?: number;
  readonly document?: string;
  /** The file of one host, where it differs from that of the others. */
  readonly documents?: Readonly<Record<string, string>>;
  /** How a run of an agent goes instead of well. */
  readonly agent?: (operation: OperationInFlight, node: string) => Partial<AgentRun> | null;
  /** Whether a device isolates its node now. */
  readonly deviceWorks?: (target: string) => boolean;
  readonly deviceMs?: number;
  /** Devices tell whether their nodes have power; else they isolate them and no more. */
  readonly devicesTell?: boolean;
  /** Devices say that their nodes are off and do nothing. */
  readonly deviceLies?: boolean;
  /** What a device says now of the power of its node, whatever is so; `null`: the truth. */
  readonly deviceSays?: (target: string) => 'on' | 'off' | null;
  /** After so long without a sign of life, a node has been reset by its own watchdog. */
  readonly watchdogTimeoutMs?: number;
  /** For stories in which people say what is not so: then nothing can be promised. */
  readonly isUnjudged?: boolean;
}

const STEP_MS = 5;
/** A message has been delivered and a plan has been made by then. */
const PLANNING_MS = 10;
const AGENT_MS = 30;
const DEVICE_MS = 100;
const PATIENCE_MS = 120_000;

/** What agents did to resources, and which devices took whose power, one line each. */
class Diary implements ManagedChecker {
  readonly property = 'nothing: it writes down';
  evaluations = 0;
  readonly lines: string[] = [];
  readonly diverged: Extract<Write, { type: 'diverged' }>[] = [];
  /** What became of attributes that agents wrote, by the names of the writes. */
  readonly attributesWritten = new Map<string, Effects['attributesWritten'][number]>();
  /** The chat. */
  readonly told: string[] = [];
  /** How often a host's manager has written its whole state to the disk. */
  readonly stateWrites = new Map<string, number>();
  /** How often any manager has taken a turn to plan. */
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

  onAlert(_host: ManagedHost, { news }: AlertEffect): void {
    this.told.push(news.text);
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
  readonly #diary = new Diary();
  readonly #story: string[] = [];
  #writes = 0;

  constructor(options: SceneOptions = {}) {
    const { nodeCount = 2, documents = {}, isUnjudged = false, watchdogTimeoutMs = null } = options;
    const text = options.document ?? document('', nodeCount);
    const cluster: ManagedCluster = new ManagedCluster(
      {
        ring: { ...ringScenario(nodeCount), watchdogTimeoutMs, linkCount: watchdogTimeoutMs === null ? 0 : 1 },
        document: text,
        noticesDeaths: false,
        clockSkewMaxMs: 0,
        hasOtherNetwork: false,
        detectionSkewMs: DETECTION_SKEW_MS,
      },
      behaviourOf(options),
      new SeededRandom('scene'),
      (words) => this.#story.push(`${(cluster.queue.nowMs / 1000).toFixed(3).padStart(9)} ${words}`),
    );
    this.cluster = cluster;
    cluster.ring.watchdogs.begin(cluster.ring.hosts);
    for (const host of cluster.hosts) host.document = documents[host.name] ?? text;
    if (!isUnjudged) for (const checker of managedCheckers(cluster)) cluster.addChecker(checker);
    cluster.addChecker(this.#diary);
  }

  /** A cluster that has come to rest; node-1 runs the service. */
  static started(options: SceneOptions = {}): Scene {
    const scene = new Scene(options);
    scene.boot();
    scene.settle();
    return scene;
  }

  // Time.

  get nowMs(): number {
    return this.cluster.queue.nowMs;
  }

  runFor(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    while (this.cluster.queue.runNext(endMs));
  }

  runUntil(done: () => boolean, limitMs = PATIENCE_MS, what = 'the awaited state'): void {
    const endMs = this.nowMs + limitMs;
    while (!done()) {
      if (this.nowMs >= endMs) throw new Error(`${what} was not reached in ${limitMs} ms\n${this.story()}`);
      this.runFor(STEP_MS);
    }
  }

  /** Until every manager takes part and nobody has anything left to do. */
  settle(): void {
    // Until it has planned, the DC does not know that what has just happened leaves something to do.
    this.runFor(PLANNING_MS);
    this.runUntil(() => conditionOf(this.cluster, null, 'settled') === null, PATIENCE_MS, 'a settled cluster');
  }

  // Hosts.

  host(name: string): ManagedHost {
    return this.cluster.host(name);
  }

  core(name: string): ManagerCore {
    const { manager } = this.host(name);
    assert(manager, `${name} runs no manager`);
    return manager.core;
  }

  /** Switches hosts on: all, where none is named. */
  boot(...names: readonly string[]): void {
    for (const host of this.cluster.hosts) {
      if (names.length === 0 || names.includes(host.name)) this.cluster.boot(host);
    }
  }

  kill(...names: readonly string[]): void {
    for (const name of names) this.cluster.cutPower(this.host(name), 'the test wants it');
  }

  /** A person writes the configuration file of a node; `digest` is of what it says then. */
  writeFile(name: string, digest: string): void {
    this.host(name).manager?.take({ type: 'file-written', digest });
  }

  /** The manager ends, and its ring starts another. */
  restartManager(name: string, restMs?: number): void {
    this.cluster.crashManager(this.host(name), restMs);
  }

  /** The ring ends without a farewell, its manager with it, and both are started again; what runs on the host goes on. */
  restartRing(name: string, restMs: number): void {
    const host = this.host(name);
    this.cluster.crashRing(host);
    this.cluster.queue.after(restMs, () => this.cluster.startRing(host));
  }

  /** The node's kernel shows that its own networks are broken, or with `null` that they are not any more. */
  impair(name: string, reason: string | null): void {
    const trouble = reason === null ? null : { reason, affectsClients: true };
    this.host(name).manager?.take({ type: 'impairment', trouble });
  }

  /** Nobody of `names` reaches anybody else. */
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

  /** A resource ends by itself. */
  crash(resource: string): void {
    for (const { agents } of this.cluster.hosts) agents?.crashResource(resource);
  }

  /** What the disk of a host's manager has. */
  onDisk(name: string): ClusterState | null {
    return this.host(name).disk.read();
  }

  /** Cuts the power of one of two nodes and waits until it is isolated and all is done that follows. */
  lose(name: string): void {
    this.kill(name);
    const isFenced = ({ manager }: ManagedHost): boolean =>
      manager?.core.status().nodes.some((node) => node.name === name && node.state === 'fenced') ?? false;
    this.runUntil(() => this.cluster.hosts.some(isFenced), 30_000, `${name} fenced`);
    this.settle();
  }

  // People.

  /** Gives a command and returns where its answer will be. */
  submit(name: string, command: ClusterCommand): { readonly answer: Reply | null } {
    const request = this.cluster.ask(this.host(name), command);
    assert(request, `${name} runs no manager`);
    return request;
  }

  /** Gives a command and waits for its answer. */
  ask(name: string, command: ClusterCommand): Answer {
    const request = this.submit(name, command);
    this.runUntil(() => request.answer !== null, 30_000, `an answer to ${command.type}`);
    return request.answer ?? {};
  }

  // Agents.

  /** An agent on a host writes attributes, and waits until it can read them: also while members come together. */
  write(name: string, ...changes: readonly AttributeChange[]): void {
    this.#writes += 1;
    const writeId = `write-${this.#writes}`;
    this.host(name).manager?.take({ type: 'write-attributes', writeId, changes });
    this.runUntil(() => this.#diary.attributesWritten.has(writeId), 30_000, 'attributes written');
    const refusal = this.#diary.attributesWritten.get(writeId)?.refusal ?? null;
    if (refusal?.code !== 'NYX_CLUSTER_NOT_READY') return expect(refusal, this.story()).toBeNull();
    this.runFor(STEP_MS);
    this.write(name, ...changes);
  }

  /** What an agent on a host reads. */
  read(name: string, attribute: Pick<AttributeChange, 'scope' | 'owner' | 'name'>): string | null {
    return findAttribute(this.core(name).state.agentAttributes, attribute)?.value ?? null;
  }

  /** How often any manager has taken a turn to plan. */
  get plans(): number {
    return this.#diary.plans;
  }

  /** How often a host's manager has written its whole state to the disk. */
  stateWrites(name: string): number {
    return this.#diary.stateWrites.get(name) ?? 0;
  }

  // What is so.

  /** Where a resource really runs. */
  placeOf(resource: string): string | null {
    return this.cluster.hosts.find(({ agents }) => agents?.active.has(resource))?.name ?? null;
  }

  /** What agents and devices did: `start web node-1`, `fenced node-1 by node-2`. */
  get log(): readonly string[] {
    return this.#diary.lines;
  }

  get fenced(): readonly string[] {
    return this.log.filter((line) => line.startsWith('fenced'));
  }

  /** What people have read in the chat. */
  get told(): readonly string[] {
    return this.#diary.told;
  }

  /** Second histories that members set aside. */
  get diverged(): readonly { readonly document: string }[] {
    return this.#diary.diverged;
  }

  /** The codes of what a manager warns of. */
  warnings(name: string): readonly string[] {
    return this.core(name)
      .status()
      .warnings.map(({ code }) => code);
  }

  /** All that has happened, for a failing test. */
  story(): string {
    return this.#story.join('\n');
  }

  /** The whole service really runs on `node`. */
  expectService(node: string): void {
    for (const resource of GROUP) expect(this.placeOf(resource), this.story()).toBe(node);
  }
}

function behaviourOf(options: SceneOptions): Behaviour {
  const { agent, deviceWorks = () => true, deviceMs = DEVICE_MS, deviceLies = false, devicesTell = true } = options;
  return {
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
      says: options.deviceSays?.(target) ?? null,
      succeeds: devicesTell && deviceWorks(target),
    }),
    managerRestMs: () => 200,
    bootMs: () => 3000,
  };
}
