/**
 * The only exception to "a resource never runs twice": `requires: quorum` or `nothing`, with the two copies on different
 * sides of a partition. The rule is stated here independently of the manager's code, so that a mistake there is caught.
 */
import { isMember, type ManagerCore, type OperationInFlight, placedPrimitives } from '@nyx/crm/core';
import { nodesAllowedFor } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { thingOf } from '../world/things.ts';
import { continuesByWitness, hasMostVotes } from './votes.ts';

/** True if the configuration that the host knows lets it start the resource now, without waiting for fencing. */
function skipsFencing({ manager }: ManagedHost, resource: string): boolean {
  const configuration = manager?.core.configuration;
  const placed =
    configuration && placedPrimitives(configuration).find(({ primitive }) => primitive.id === resource.split(':')[0]);
  if (!manager || !configuration || !placed) return false;
  // Every simulated file system is local and writable.
  if (placed.clone?.promotion || placed.primitive.agent.endsWith(':Filesystem')) return false;
  if (placed.meta.requires !== 'quorum') return placed.meta.requires === 'nothing';
  // The witness's vote makes a majority. Another checker ensures that only one node has it.
  if (continuesByWitness(manager.core)) return true;
  const present = configuration.nodes.filter(({ id, name }) => manager.sees(id) || isInRing(manager.core, name));
  return !configuration.quorum.twoNode && hasMostVotes(configuration.nodes, present);
}

/** The resources on the host that must be stopped or demoted before it counts as fenced, by the configuration of `core`. */
export function exclusiveResources({ agents }: ManagedHost, { configuration }: ManagerCore): readonly string[] {
  const weak = (configuration ? placedPrimitives(configuration) : []).filter(
    ({ meta }) => meta.requires === 'quorum' || meta.requires === 'nothing',
  );
  return [...(agents?.active ?? [])].filter(
    (resource) =>
      agents?.promoted.has(resource) ||
      (nodesAllowedFor(resource) === 1 && !weak.some(({ primitive }) => thingOf(primitive.id) === resource)),
  );
}

/** Goes by the manager's state, which follows the ring's membership with a delay. */
const isInRing = ({ state }: ManagerCore, node: string): boolean =>
  state.nodes.some((each) => each.name === node && (isMember(each) || each.condition === 'manager-gone'));

/** Returns the hosts that `host` may disregard when it starts the resource now. Empty for most resources. */
export function disregardedHosts(cluster: ManagedCluster, host: ManagedHost, resource: string): readonly ManagedHost[] {
  const core = host.manager?.core;
  if (!core || !skipsFencing(host, resource)) return [];
  return cluster.hosts.filter((other) => other !== host && !isInRing(core, other.name));
}

/** Remembers, for each copy of a resource, the hosts that were rightly disregarded when it was started. */
export class UnfencedStarts {
  readonly #cluster: ManagedCluster;
  readonly #disregarded = new Map<string, readonly ManagedHost[]>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  note(host: ManagedHost, { operation, resource, migration }: OperationInFlight): void {
    if (operation !== 'start' && operation !== 'migrate_to') return;
    const target = migration ? this.#cluster.host(migration.target) : host;
    this.#disregarded.set(`${thingOf(resource)} ${target.name}`, disregardedHosts(this.#cluster, host, resource));
    // After a merge, a copy from the time of the partition excuses no further start.
    for (const other of this.#cluster.hosts) {
      if (other === target || !host.manager || !isInRing(host.manager.core, other.name)) continue;
      const remaining = this.#of(resource, other).filter((each) => each !== target);
      this.#disregarded.set(`${thingOf(resource)} ${other.name}`, remaining);
    }
  }

  /** True if the resource may run on both hosts, because one of the copies was started without regard to the other host. */
  excuses(resource: string, left: ManagedHost, right: ManagedHost): boolean {
    return this.#of(resource, left).includes(right) || this.#of(resource, right).includes(left);
  }

  #of(resource: string, host: ManagedHost): readonly ManagedHost[] {
    return this.#disregarded.get(`${thingOf(resource)} ${host.name}`) ?? [];
  }
}
