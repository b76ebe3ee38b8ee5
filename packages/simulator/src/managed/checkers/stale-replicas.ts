/**
 * Checks that no write is lost to a database replica that a failed start has left stale. Part of guarantee 23.
 *
 * The database's agent has no protection of its own. A replica catches up as soon as it runs beside a primary.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { DATA } from '../world/documents.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { hasFailed } from './true-failures.ts';

export class StaleReplicasAreNotPromoted implements ManagedChecker {
  readonly property = 'a replica that has failed and missed writes is not promoted';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The hosts whose start has failed while another host took writes, until they have caught up. */
  readonly #stale = new Set<ManagedHost>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  get #hasPrimary(): boolean {
    return this.#cluster.hosts.some(({ agents }) => agents?.promoted.has(DATA));
  }

  onAgent(host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    if (ending === null || operation.resource !== DATA || operation.kind !== 'start' || !this.#hasPrimary) return;
    if (hasFailed(operation, ending)) this.#stale.add(host);
    else if (ending.status === 'done') this.#stale.delete(host);
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    if (resource !== DATA || !isPromoted || this.#stale.size === 0) return;
    this.evaluations++;
    if (this.#stale.has(host)) throw new Violation(this.property, `${DATA} is promoted on ${host.name}`);
    for (const each of this.#stale) if (each.agents?.active.has(DATA)) this.#stale.delete(each);
  }
}
