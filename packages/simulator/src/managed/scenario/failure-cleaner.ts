/** Simulates the operator whom `on-fail: block`, `ignore` and the default `failure-timeout` need once the faults are repaired. */
import { listFailures } from '@nyx/crm/core';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { Operators } from './operators.ts';

/** A cleanup can be rejected, or lost when its manager exits. */
const REPEAT_MS = 5000;

export class FailureCleaner {
  readonly #cluster: ManagedCluster;
  readonly #operators: Operators;
  #repeatMs = 0;

  constructor(cluster: ManagedCluster, operators: Operators) {
    this.#cluster = cluster;
    this.#operators = operators;
  }

  /** Requests a cleanup if one is due. Returns the reason to wait, or `null` if no failure is left. */
  cleanUp(): string | null {
    const { hosts, queue } = this.#cluster;
    const host = hosts.find(({ answers }) => answers);
    if (!host?.manager) return 'no manager is responding';
    const { state } = host.manager.core;
    const failed = listFailures(state).map(({ resource }) => resource);
    if (failed.length === 0) return null;
    if (queue.nowMs >= this.#repeatMs) {
      // An unmanaged resource that runs with outdated parameters fails again after each cleanup, until Nyx may restart it.
      const terms = this.#repeatMs > 0 ? this.#operators.termsOf(state.committed.document) : null;
      if (terms && failed.some((resource) => terms.unmanaged === 'all' || terms.unmanaged.includes(resource)))
        this.#operators.manageAll(host, terms);
      this.#repeatMs = queue.nowMs + REPEAT_MS;
      this.#cluster.ask(host, { type: 'cleanup', resource: null, node: null, acceptDataLoss: true });
    }
    return 'failures have not been cleaned up';
  }
}
