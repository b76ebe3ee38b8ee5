/** Records what really happened to hosts and resources, so that checkers can tell what a manager must know by now. */
import type { InputBody, OperationInFlight } from '@nyx/crm/core';
import { entryOf } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { thingOf } from '../world/things.ts';
import type { ManagedChecker } from './checker.ts';

/** Covers the detection of a lost node, a new ring, and the synchronization of its managers, at the default timing. */
const PROPAGATION_MS = 4000;
const NOT_RUNNING = 7;

/** The history of one primitive on one host. Times are -1 until the event has happened. */
export interface InstanceHistory {
  /** When it last started, stopped, or changed its role. */
  changedMs: number;
  /** When its agent last began an operation, or reported a result that differs from the one before. */
  reportedMs: number;
  report: 'pending' | 'running' | 'stopped' | 'failed' | null;
  /** When its agent last reported a failure. */
  failedMs: number;
  failedOperation?: string;
  /** When a recurring monitor last found it dead, after it had been running. */
  crashedMs: number;
  /** When a start or promotion last succeeded. */
  startedMs: number;
}

const primitiveOf = (resource: string): string => thingOf(resource).split(':')[0] ?? '';

/** True if any instance of the primitive has the role on the host. */
export const hasRoleOn = ({ agents }: ManagedHost, id: string, role: 'active' | 'promoted'): boolean =>
  [...(agents?.[role] ?? [])].some((resource) => primitiveOf(resource) === thingOf(id));

export class WorldHistory implements ManagedChecker {
  readonly property = 'the true history is recorded';
  evaluations = 1;
  /** When an agent last began or ended an operation. Monitors may not be running until the cluster is idle. */
  busyMs = 0;
  /** The hosts that have been told that their clients cannot reach them. */
  readonly impaired = new Set<ManagedHost>();
  /** The hosts whose client probe gets no response. */
  readonly silent = new Set<ManagedHost>();
  /** When all managers last knew that a node, and that its second link, worked. By node name. */
  readonly workedMs = { node: new Map<string, number>(), link: new Map<string, number>() };
  readonly #cluster: ManagedCluster;
  readonly #instances = new Map<string, InstanceHistory>();
  readonly #operations = new Map<string, OperationInFlight>();
  /** When hosts, processes or connections last changed, or a process was stalled. */
  #disturbedMs = 0;
  #signature = '';
  #isConnected = false;
  /** The periods whose events reached all managers: the end of each, by its beginning. */
  readonly #calmPeriods = new Map<number, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  get #nowMs(): number {
    return this.#cluster.queue.nowMs;
  }

  get #propagationMs(): number {
    const timings = [...this.#cluster.ring.settings.nextTimings.values()];
    return PROPAGATION_MS + Math.max(0, ...timings.map(({ ring }) => ring.tokenTimeoutMs + ring.consensusTimeoutMs));
  }

  /** True if every powered host has a working manager and disk, and reaches all others. */
  get isConnected(): boolean {
    return this.#isConnected;
  }

  /** True if the managers have had enough undisturbed time to learn of an event at `atMs`, and of each other. */
  hasSpread(atMs = 0): boolean {
    return this.#nowMs - Math.max(atMs, this.#disturbedMs) > this.#propagationMs;
  }

  /** True if the host's manager has learned of an event at `atMs`, whatever has happened since. */
  isKnownTo({ manager }: ManagedHost, atMs: number): boolean {
    if (manager === null || manager.startedMs > atMs) return false;
    return [...this.#calmPeriods].some(([fromMs, untilMs]) => fromMs < atMs && atMs < untilMs);
  }

  instance({ name }: ManagedHost, resource: string): InstanceHistory {
    const blank = () => ({ changedMs: -1, reportedMs: -1, report: null, failedMs: -1, crashedMs: -1, startedMs: -1 });
    return entryOf(this.#instances, `${name} ${primitiveOf(resource)}`, blank);
  }

  onActive(host: ManagedHost, resource: string): void {
    this.instance(host, resource).changedMs = this.#nowMs;
  }

  /** A reset leaves the host powered at every look. */
  onReset(): void {
    this.#disturbedMs = this.#nowMs;
  }

  onPromoted(host: ManagedHost, resource: string): void {
    this.onActive(host, resource);
  }

  onOperation(host: ManagedHost, operation: OperationInFlight): void {
    this.busyMs = this.#nowMs;
    if (operation.operation === 'notify') return;
    this.#operations.set(operation.operationId, operation);
    this.#report(host, operation.resource, 'pending');
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (input.type === 'group' || input.type === 'silence') this.#disturbedMs = this.#nowMs;
    else if (input.type === 'network-failure') this.impaired.add(host);
    else if (input.type === 'client-probe' && input.isAnswered !== false) this.silent.delete(host);
    else if (input.type === 'client-probe') this.silent.add(host);
    else if (input.type === 'recurring-report') this.#noteResult(host, input, input);
    else if (input.type === 'operation-ended') {
      const operation = this.#operations.get(input.operationId);
      this.#operations.delete(input.operationId);
      if (operation) this.#noteResult(host, operation, input);
    }
  }

  #noteResult(
    host: ManagedHost,
    {
      resource,
      operation,
      intervalMs,
      expectedExitCode,
    }: Pick<OperationInFlight, 'resource' | 'operation' | 'intervalMs' | 'expectedExitCode'>,
    { status, exitCode }: { readonly status: string; readonly exitCode: number },
  ): void {
    const instance = this.instance(host, resource);
    const isProbe = operation === 'monitor' && intervalMs === 0;
    if (status !== 'done' || !(isProbe ? [0, NOT_RUNNING, 8] : [expectedExitCode]).includes(exitCode)) {
      instance.failedMs = this.#nowMs;
      instance.failedOperation = operation;
      if (instance.report === 'running' && exitCode === NOT_RUNNING) instance.crashedMs = this.#nowMs;
      return this.#report(host, resource, 'failed');
    }
    if (operation === 'start' || operation === 'promote') instance.startedMs = this.#nowMs;
    this.#report(host, resource, operation === 'stop' || exitCode === NOT_RUNNING ? 'stopped' : 'running');
  }

  #report(host: ManagedHost, resource: string, report: InstanceHistory['report']): void {
    const instance = this.instance(host, resource);
    if (instance.report !== report) Object.assign(instance, { report, reportedMs: this.#nowMs });
  }

  onLook(): void {
    const { hosts, ring } = this.#cluster;
    const powered = hosts.filter(({ isPowered }) => isPowered);
    let signature = '';
    let mostCuts = 0;
    this.#isConnected = true;
    for (const host of powered) {
      const cuts = powered.filter((other) => other !== host && !ring.network.passes(host.id, other.id)).length;
      const hasDisk = host.disk.condition === 'well' && host.disk.hungUntilMs <= this.#nowMs;
      signature += `${host.id} ${host.answers} ${cuts} ${hasDisk},`;
      this.#isConnected &&= host.answers && cuts === 0 && hasDisk;
      mostCuts = Math.max(mostCuts, cuts);
      if (host.manager ? !host.answers : host.ring.isUp && !host.ring.answers) this.#disturbedMs = this.#nowMs;
      if (host.agents?.isBusy) this.busyMs = this.#nowMs;
    }
    // A ring may keep re-forming while a node reaches only some of the others.
    if (signature !== this.#signature || (mostCuts > 0 && mostCuts < powered.length - 1))
      this.#disturbedMs = this.#nowMs;
    this.#signature = signature;
    if (!this.#isConnected || !this.hasSpread()) return;
    this.#calmPeriods.set(this.#disturbedMs, this.#nowMs - this.#propagationMs);
    for (const { name, spareLink } of powered.filter(({ hasTakenPart }) => hasTakenPart)) {
      this.workedMs.node.set(name, this.#nowMs);
      // The repair of a link shows only while the other end is running.
      if (powered.length === hosts.length && !spareLink.isCut && this.hasSpread(spareLink.changedMs))
        this.workedMs.link.set(name, this.#nowMs);
    }
  }
}
