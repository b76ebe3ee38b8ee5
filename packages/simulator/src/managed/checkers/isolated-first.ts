/** Whoever may still run something, or have it promoted, is isolated before that is so elsewhere. */
import type { OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { nodesAllowedFor } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

export class LostNodesAreIsolatedFirst implements ManagedChecker {
  readonly property = 'nothing that a lost node may run is started or promoted before the node was isolated';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** Where each resource last ran, or was promoted. */
  readonly #lastHost = new Map<string, ManagedHost>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    if (isActive && nodesAllowedFor(resource) === 1) this.#lastHost.set(resource, host);
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    if (isPromoted) this.#lastHost.set(resource, host);
  }

  onOperation(host: ManagedHost, { operation, resource }: OperationInFlight): void {
    // The other side of a cut isolates this host before it starts what last ran here.
    if (operation !== (nodesAllowedFor(resource) > 1 ? 'promote' : 'start') || this.#lastHost.get(resource) === host)
      return;
    for (const other of this.#cluster.hosts) {
      if (other === host || host.manager?.sees(other.id)) continue;
      this.evaluations++;
      // Only a manager that has been a member since it started can start something there.
      if (other.manager === null || !other.hasTakenPart || !this.#cluster.canWrite(other)) continue;
      // Taken out of the configuration, it is given nothing, and knows that.
      if (!other.manager.core.configuration?.nodes.some(({ name }) => name === other.name)) continue;
      // To the other side too it is at home here.
      if (other.manager.core.state.lastNode[resource] === host.name) continue;
      throw new Violation(
        this.property,
        `${host.name} is to ${operation} ${resource}, and ${other.name}, which it has lost, is on`,
      );
    }
  }
}
