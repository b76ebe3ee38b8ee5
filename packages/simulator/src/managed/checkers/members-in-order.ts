/** Checks that each member of a resource group starts only after the preceding member is running on the same node. */
import type { OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { SERVICE_MEMBERS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, managedResources } from './checker.ts';

export class MembersStartInOrder implements ManagedChecker {
  readonly property = 'a group member starts only after the preceding member';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** By host and resource: the last operation since the host booted. */
  readonly #latest = new Map<string, string>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onBoot({ name }: ManagedHost): void {
    for (const resource of SERVICE_MEMBERS) this.#latest.delete(`${name} ${resource}`);
  }

  onOperation(host: ManagedHost, { operation, resource }: OperationInFlight): void {
    if (operation === 'monitor') return;
    this.#latest.set(`${host.name} ${resource}`, operation);
    const before = SERVICE_MEMBERS[SERVICE_MEMBERS.indexOf(resource) - 1];
    if (operation !== 'start' || before === undefined || this.#cluster.unorderedAction === 'start') return;
    // An unmanaged member is never started. The following members proceed as if it were running.
    if (!host.manager || !managedResources(host.manager.core, host.name).includes(before)) return;
    this.evaluations++;
    // The preceding member may have just crashed after its start. Its monitor will detect that.
    if (host.agents?.active.has(before) || this.#latest.get(`${host.name} ${before}`) === 'start') return;
    throw new Violation(this.property, `${host.name} is starting ${resource}, but ${before} is not running there`);
  }
}
