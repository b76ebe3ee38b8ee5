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
  /** The last operation on each resource on each host, since that host booted. */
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
    // The cluster never starts an unmanaged member of a resource group, and starts the later members as if it were
    // running.
    if (!host.manager || !managedResources(host.manager.core, host.name).includes(before)) return;
    this.evaluations++;
    // It is not a violation if the preceding group member was started and has just crashed. Its monitor will detect the
    // crash.
    if (host.agents?.active.has(before) || this.#latest.get(`${host.name} ${before}`) === 'start') return;
    throw new Violation(this.property, `${host.name} is starting ${resource}, but ${before} is not running there`);
  }
}
