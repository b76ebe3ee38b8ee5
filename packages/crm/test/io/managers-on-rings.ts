/**
 * Runs real managers on real rings in one process, with loopback sockets, files and timers. Agents and fence devices
 * are faked, because the agents package tests their effects on a host.
 */

import { randomBytes, randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type {
  AlertDelivery,
  DeathDetection,
  FenceRequest,
  FenceResult,
  OperationRequest,
  OperationResult,
  RecurringReport,
} from '@nyx/agents/contract';
import { type Log, nodeId, nodeName, type Random } from '@nyx/foundation';
import { type RunningRing, startRing, TIMING_PROFILES } from '@nyx/membership';
import { connectRing, type RingClient } from '@nyx/membership/client';
import { loopbackAddress } from '../../../membership/test/loopback-address.ts';
import { type RunningManager, startManager } from '../../src/index.ts';
import type { OperationExecutorPort } from '../../src/ports.ts';

/** A log that records its lines. */
class KeptLog implements Log {
  readonly lines: string[] = [];
  log(level: string, message: string, fields?: Readonly<Record<string, unknown>>): void {
    this.lines.push(`${level}: ${message} ${fields ? JSON.stringify(fields) : ''}`);
  }
  child(): Log {
    return this;
  }
}

const random: Random = { bytes: (count) => randomBytes(count), below: (bound) => randomInt(bound) };

/** The common result fields of an agent run that is instant and prints nothing. */
const QUIET_RUN = { exitReason: '', stdoutTail: '', stderrTail: '', durationMs: 1 } as const;

/** A fake agent executor that tracks a host's active resources in a set. */
export class ModelledExecutor implements OperationExecutorPort {
  readonly active = new Set<string>();
  readonly requests: OperationRequest[] = [];
  private readonly timers = new Map<string, { readonly request: OperationRequest; timer: NodeJS.Timeout }>();
  private listener: ((report: RecurringReport) => void) | null = null;

  async execute(request: OperationRequest): Promise<OperationResult> {
    this.requests.push(request);
    if (request.action !== 'monitor') this.cancelOf(request.resource);
    await Promise.resolve();
    if (request.action === 'start') this.active.add(request.resource);
    if (request.action === 'stop') this.active.delete(request.resource);
    return this.resultOf(request);
  }

  private resultOf(request: OperationRequest): OperationResult {
    const { operationId, resource, action, intervalMs } = request;
    const exitCode = action === 'monitor' && !this.active.has(resource) ? 7 : 0;
    return { operationId, resource, action, intervalMs, status: 'done', exitCode, ...QUIET_RUN };
  }

  private cancelOf(resource: string): void {
    for (const [key, entry] of this.timers) {
      if (entry.request.resource !== resource) continue;
      clearTimeout(entry.timer);
      this.timers.delete(key);
    }
  }

  cancel(): boolean {
    return false;
  }

  scheduleRecurring(request: OperationRequest): void {
    const key = `${request.resource}/${request.intervalMs}`;
    const look = (cause: RecurringReport['cause']): void => {
      const result = this.resultOf(request);
      if (cause === 'first' || result.exitCode !== 0) {
        this.listener?.({ request, result, cause: result.exitCode === 0 ? cause : 'failed', trigger: 'interval' });
      }
      this.timers.set(key, { request, timer: setTimeout(() => look('changed'), 100) });
    };
    this.timers.set(key, { request, timer: setTimeout(() => look('first'), 1) });
  }

  updateRecurring(): void {}

  cancelRecurring(resource: string, _action: string, intervalMs: number): boolean {
    const key = `${resource}/${intervalMs}`;
    clearTimeout(this.timers.get(key)?.timer);
    return this.timers.delete(key);
  }

  recurring(): readonly OperationRequest[] {
    return [...this.timers.values()].map((entry) => entry.request);
  }

  onRecurringReport(listener: (report: RecurringReport) => void): () => void {
    this.listener = listener;
    return () => {
      this.listener = null;
    };
  }

  deathDetection(): DeathDetection {
    return { by: 'monitor interval', reason: 'the fake executor has no kernel events' };
  }

  runningAs(): null {
    return null;
  }

  hasExited(): boolean {
    return false;
  }

  testLaunch(): Promise<null> {
    return Promise.resolve(null);
  }

  sweepLeftovers(): Promise<readonly []> {
    return Promise.resolve([]);
  }

  close(): void {
    for (const entry of this.timers.values()) clearTimeout(entry.timer);
    this.timers.clear();
    this.listener = null;
  }
}

export interface NodeUnderTest {
  readonly name: string;
  readonly log: KeptLog;
  executor: ModelledExecutor;
  ring: RunningRing | null;
  client: RingClient | null;
  manager: RunningManager | null;
}

/** A two-node test cluster. `close` stops it and deletes its files. */
export class ManagerFixture {
  readonly directory = mkdtempSync(join(tmpdir(), 'nyx-managers-'));
  readonly nodes = new Map<string, NodeUnderTest>();
  readonly alerts: AlertDelivery[] = [];
  readonly fenced: string[] = [];
  private readonly names: readonly string[];

  constructor(names: readonly string[], document: string) {
    this.names = names;
    for (const name of names) writeFileSync(this.fileOf(name), document);
  }

  node(name: string): NodeUnderTest {
    const node = this.nodes.get(name);
    if (!node) throw new Error(`there is no node ${name}`);
    return node;
  }

  manager(name: string): RunningManager {
    const { manager } = this.node(name);
    if (!manager) throw new Error(`${name} runs no manager`);
    return manager;
  }

  /** Returns the path of the node's local configuration file. */
  fileOf(name: string): string {
    return join(this.directory, `${name}.yaml`);
  }

  /** Boots a node. Only its disk survives from the previous boot. */
  async boot(name: string): Promise<void> {
    const log = new KeptLog();
    rmSync(join(this.directory, `run-${name}`), { recursive: true, force: true });
    const ring = await startRing({
      cluster: 'nyx',
      self: nodeName(name),
      nodes: this.names.map((each, index) => ({
        id: nodeId(index + 1),
        name: nodeName(each),
        addresses: [loopbackAddress(index, 0), loopbackAddress(index, 1)],
      })),
      port: 16_405,
      keys: [new Uint8Array(32).fill(1)],
      // All rings and managers share one event loop, which stalls for up to a second on a busy machine. With the
      // default timeouts, one node would then fence the other.
      timing: { ...TIMING_PROFILES.default, suspicionTimeoutMs: 4000, tokenTimeoutMs: 8000 },
      quorum: { twoNode: true, waitForAll: true },
      stateDirectory: join(this.directory, `ring-${name}`),
      runDirectory: join(this.directory, `run-${name}`),
      log,
      realtime: { active: false, reason: 'a test' },
      manager: () => ({ state: 'up', restarts: 0, reason: 'a test' }),
    });
    this.nodes.set(name, { name, log, executor: new ModelledExecutor(), ring, client: null, manager: null });
    await this.startManager(name);
  }

  async startManager(name: string): Promise<void> {
    const node = this.node(name);
    if (!node.ring) throw new Error(`${name} runs no ring`);
    node.client = await connectRing({ socketPath: node.ring.socketPath });
    node.manager = await startManager({
      ring: node.client,
      executor: node.executor,
      fencing: {
        execute: (request) => this.fence(request),
        cancel: () => false,
        prepare: () => Promise.resolve(null),
      },
      alerts: {
        send: (alert) => {
          this.alerts.push(alert);
          return Promise.resolve({ delivered: true });
        },
      },
      network: {
        watch: () => {},
        impairment: () => Promise.resolve(null),
        onImpairment: () => () => {},
        watchConflicts: () => {},
        kernelAnswer: () => Promise.resolve('unknown'),
        answersOf: () => Promise.resolve(null),
      },
      databases: { carryOut: async () => ({ error: null, formerDirectory: null }), listen() {} },
      replication: {
        resetConnection: async () => {},
        forcePrimary: async () => {},
        watch: () => {},
        onChange: () => () => {},
        copies: async () => [],
        volumes: async () => [],
        thaw: async () => {},
      },
      clients: { watch: () => {}, listen: () => {} },
      openWitness: () => Promise.reject(new Error('these clusters have no witness')),
      describeAgent: (agent) => Promise.resolve({ agent, operations: [] }),
      queryWorkerProgram: new URL('../query-worker/worker-program.ts', import.meta.url),
      resolveSecret: (secret) => `the value of ${secret}`,
      stateDirectory: join(this.directory, `state-${name}`),
      runDirectory: join(this.directory, `run-${name}`),
      configurationFile: { path: this.fileOf(name), text: readFileSync(this.fileOf(name), 'utf8') },
      node: name,
      clock: { nowMs: () => performance.now() },
      wallClock: { epochMs: () => performance.timeOrigin + performance.now() },
      random,
      log: node.log,
    });
  }

  /** Simulates a manager crash. The node's resources keep running. */
  async killManager(name: string): Promise<void> {
    const node = this.node(name);
    node.client?.close();
    await node.manager?.stop();
    node.manager = null;
    const { active } = node.executor;
    node.executor.close();
    node.executor = new ModelledExecutor();
    for (const resource of active) node.executor.active.add(resource);
  }

  /** Simulates a power loss. */
  async kill(name: string): Promise<void> {
    const node = this.nodes.get(name);
    if (!node?.ring) return;
    const { ring } = node;
    node.ring = null;
    node.executor.close();
    node.executor.active.clear();
    // Stop the ring first. If the manager stopped first, peers would see a manager exit instead of a lost node.
    await ring.close();
    node.client?.close();
    await node.manager?.stop();
  }

  private async fence(request: FenceRequest): Promise<FenceResult> {
    const { operationId, device, action, target = null } = request;
    if (action === 'off' && target !== null) {
      await this.kill(target);
      this.fenced.push(target);
    }
    const ending = { status: 'done', succeeded: true, exitCode: 0, power: 'unknown' } as const;
    return { operationId, device, action, target, ...ending, ...QUIET_RUN };
  }

  /** Returns the nodes on which the resource is really active. */
  placesOf(resource: string): readonly string[] {
    return [...this.nodes.values()].filter((node) => node.executor.active.has(resource)).map((node) => node.name);
  }

  /** Returns each node's status and recent log, for failure messages. */
  describe(): string {
    return [...this.nodes.values()]
      .map(
        (node) => `== ${node.name}\n${JSON.stringify(node.manager?.status())}\n${node.log.lines.slice(-60).join('\n')}`,
      )
      .join('\n');
  }

  async close(): Promise<void> {
    for (const name of this.nodes.keys()) await this.kill(name);
    rmSync(this.directory, { recursive: true, force: true });
  }
}

const POLL_MS = 5;

/** Polls until `isReached` is true. After `deadlineMs`, fails with the output of `describe`. */
export async function reached(isReached: () => boolean, describe: () => string, deadlineMs = 20_000): Promise<void> {
  const startMs = performance.now();
  while (!isReached()) {
    if (performance.now() - startMs > deadlineMs) throw new Error(`not reached within ${deadlineMs} ms: ${describe()}`);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
