/** Simulates the operator whom `on-fail: block`, `ignore` and the default `failure-timeout` need once the faults are repaired. */
import { listFailures } from '@nyx/crm/core';
import type { ManagedCluster } from '../world/managed-cluster.ts';

/** A cleanup can be rejected, or lost when its manager exits. */
const REPEAT_MS = 5000;

export class FailureCleaner {
  readonly #cluster: ManagedCluster;
  #repeatMs = 0;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  /** Requests a cleanup if one is due. Returns the reason to wait, or `null` if no failure is left. */
  cleanUp(): string | null {
    const { hosts, queue } = this.#cluster;
    const host = hosts.find(({ answers }) => answers);
    if (!host?.manager) return 'no manager is responding';
    if (listFailures(host.manager.core.state).length === 0) return null;
    if (queue.nowMs >= this.#repeatMs) {
      this.#repeatMs = queue.nowMs + REPEAT_MS;
      this.#cluster.ask(host, { type: 'cleanup', resource: null, node: null, acceptDataLoss: true });
    }
    return 'failures have not been cleaned up';
  }
}
