/**
 * Checks that an exclusive resource runs on at most one host, and a clone on no more hosts than it has instances. It counts
 * the things on the hosts, so a copy under a former name counts too.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { nodesAllowedFor, promotionsAllowedFor } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { UnfencedStarts } from './unfenced-starts.ts';

export class ExclusiveResourcesRunOnce implements ManagedChecker {
  readonly property = 'an exclusive resource runs on one node at most, not counting fabric-fenced nodes';
  readonly needsFencing = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #unfencedStarts: UnfencedStarts;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
    this.#unfencedStarts = new UnfencedStarts(cluster);
  }

  onOperation(host: ManagedHost, operation: OperationInFlight): void {
    this.#unfencedStarts.note(host, operation);
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    if (!isActive) return;
    this.#refuseTwo(host, resource);
    const ways = host.agents?.waysOf(resource) ?? [];
    if (ways.length > 1) {
      throw new Violation(this.property, `${resource} runs on ${host.name} twice, as ${ways.join(' and as ')}`);
    }
  }

  onRegistered(host: ManagedHost): void {
    for (const resource of host.agents?.active ?? []) this.#refuseTwo(host, resource);
  }

  #refuseTwo(host: ManagedHost, resource: string): void {
    this.evaluations++;
    const others = this.#cluster.hosts
      .filter((each) => each !== host && each.agents?.active.has(resource) && this.#cluster.canWrite(each))
      .filter((each) => !this.#unfencedStarts.excuses(resource, host, each))
      .map(({ name }) => name);
    if (others.length >= nodesAllowedFor(resource) && this.#cluster.canWrite(host))
      throw new Violation(this.property, `${resource} runs on ${others.join(', on ')} and on ${host.name}`);
  }
}

export class ResourcesArePromotedOnce implements ManagedChecker {
  readonly property = 'a resource is promoted on one node at most';
  readonly needsFencing = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    if (isPromoted) this.#refuseTwo(host, resource);
  }

  onRegistered(host: ManagedHost): void {
    for (const resource of host.agents?.promoted ?? []) this.#refuseTwo(host, resource);
  }

  #refuseTwo(host: ManagedHost, resource: string): void {
    this.evaluations++;
    const others = this.#cluster.hosts.filter(
      (each) => each !== host && each.agents?.promoted.has(resource) && this.#cluster.canWrite(each),
    );
    if (others.length < promotionsAllowedFor(resource) || !this.#cluster.canWrite(host)) return;
    const names = others.map(({ name }) => name);
    throw new Violation(this.property, `${resource} is promoted on ${names.join(', on ')} and on ${host.name}`);
  }
}
