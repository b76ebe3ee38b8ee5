/**
 * Checks that a failure lasts for its `failure-timeout` in true time, whatever the wall clocks say, and that the default
 * timeout of a failed start does not run while the resource truly serves nowhere.
 */
import { conditionalSettings, DEFAULT_FAILURE_TIMEOUT_MS, primitiveOf } from '@nyx/config';
import type { Effects, InputBody, ManagerCore, OperationInFlight } from '@nyx/crm/core';
import { schedule } from '@nyx/scheduler';
import { Violation } from '../../checkers/checker.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

/** The documented precision of the cluster time. */
const PRECISION_MS = 1000;
/** A shorter outage may be an ordinary restart or failover, which does not start the timeout again. */
const OUTAGE_MS = 60_000;

interface Outage {
  readonly role: 'active' | 'promoted';
  servedMs: number;
  /** The latest time at which the resource had served nowhere for long. */
  strandedMs: number;
}

export class FailuresLastTheirTimeout implements ManagedChecker {
  readonly property = 'a failure expires only after its failure-timeout has truly run';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** When each operation first failed, by its id. */
  readonly #failedMs = new Map<string, number>();
  /** The resources that have failed. */
  readonly #outages = new Map<string, Outage>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onAgent({ manager }: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    const { operationId, resource, expectedExitCode } = operation;
    if (!ending || ending.exitCode === expectedExitCode || this.#failedMs.has(operationId)) return;
    const { nowMs } = this.#cluster.queue;
    this.#failedMs.set(operationId, nowMs);
    const configuration = manager?.core.configuration;
    if (!configuration || this.#outages.has(resource)) return;
    const role = primitiveOf(configuration, resource)?.clone?.promotion ? 'promoted' : 'active';
    this.#outages.set(resource, { role, servedMs: nowMs, strandedMs: 0 });
  }

  onLook(): void {
    const { hosts, queue } = this.#cluster;
    for (const [resource, outage] of this.#outages) {
      if (hosts.some(({ agents }) => agents?.[outage.role].has(resource))) outage.servedMs = queue.nowMs;
      else if (queue.nowMs - outage.servedMs > OUTAGE_MS) outage.strandedMs = queue.nowMs;
    }
  }

  onStep({ manager }: ManagedHost, _input: InputBody, { send }: Effects): void {
    if (!send.some((body) => body.type === 'dispatch' && body.clearFailCounts.length > 0)) return;
    const model = manager?.core.schedulerModel();
    if (!manager || !model) return;
    // The dispatch does not say why it clears a fail count. A changed definition does so too.
    for (const { kind, reason, recordedAs, node } of schedule(model).graph.actions)
      if (kind === 'clearFailCount' && reason?.code === 'failure-expired' && recordedAs)
        this.#judge(manager.core, recordedAs, node);
  }

  #judge({ state, configuration }: ManagerCore, resource: string, node: string | null): void {
    const placed = configuration && primitiveOf(configuration, resource);
    if (!placed) return;
    const timeouts = [placed.meta, ...conditionalSettings(configuration, placed).map(({ settings }) => settings)]
      .map(({ failureTimeoutMs }) => failureTimeoutMs)
      .filter((each) => each !== undefined);
    const timeoutMs = Math.min(
      ...timeouts.map((each) => (each === 'default' ? DEFAULT_FAILURE_TIMEOUT_MS : (each ?? Infinity))),
    );
    const failures = state.instances.find((each) => each.resource === resource && each.node === node)?.failures ?? [];
    for (const { latest } of failures.filter(({ count }) => count > 0)) {
      const isSuspendable = latest.operation === 'start' && timeouts.every((each) => each === 'default');
      const strandedMs = isSuspendable ? (this.#outages.get(resource)?.strandedMs ?? 0) : 0;
      const ageMs = this.#cluster.queue.nowMs - Math.max(this.#failedMs.get(latest.id) ?? 0, strandedMs);
      this.evaluations++;
      if (ageMs < timeoutMs - PRECISION_MS)
        throw new Violation(
          this.property,
          `the failed ${latest.operation} of ${resource} on ${node} expired after ${Math.round(ageMs)} of ${timeoutMs} ms`,
        );
    }
  }
}
