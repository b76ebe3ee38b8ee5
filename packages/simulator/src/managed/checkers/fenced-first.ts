/**
 * Checks that a lost node is fenced before a resource that it may still run, or have promoted, is started or promoted
 * elsewhere.
 */
import type { InputBody, OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { nodesAllowedFor, promotionsAllowedFor } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { thingOf } from '../world/things.ts';
import type { ManagedChecker } from './checker.ts';
import { disregardedHosts } from './unfenced-starts.ts';
import { continuesByWitness } from './votes.ts';

export class LostNodesAreFencedFirst implements ManagedChecker {
  readonly property = 'a lost node is fenced before its resources are started or promoted elsewhere';
  readonly needsFencing = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The host on which each exclusive resource last ran, or each clone was last promoted. */
  readonly #lastHost = new Map<string, ManagedHost>();
  /** For each host, the hosts that had joined the cluster when its manager got its latest membership. */
  readonly #joinedAtLastView = new Map<ManagedHost, readonly ManagedHost[]>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    if (isActive && nodesAllowedFor(resource) === 1) this.#lastHost.set(resource, host);
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    if (isPromoted) this.#lastHost.set(resource, host);
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (input.type !== 'membership') return;
    const joined = this.#cluster.hosts.filter((other) => other.hasTakenPart);
    this.#joinedAtLastView.set(host, joined);
  }

  /**
   * True if `other` joined while `host` was stalled. The host then wakes up with an outdated membership and continues
   * its operations. It is itself the lost node, and `other` must fence it before a takeover.
   */
  #missedJoin(host: ManagedHost, other: ManagedHost): boolean {
    const { hosts } = this.#cluster;
    const isOutdated = hosts.some((peer) => host.manager?.sees(peer.id) && peer.manager?.sees(host.id) === false);
    const isLost = other.manager?.core.state.nodes.some((node) => node.name === host.name && node.condition === 'lost');
    return isOutdated && isLost === true && !this.#joinedAtLastView.get(host)?.includes(other);
  }

  onOperation(host: ManagedHost, { operation, resource }: OperationInFlight): void {
    // Restarting in place is safe: the other side of a partition fences this host before starting a resource that last
    // ran here.
    if (
      operation !== (nodesAllowedFor(resource) > 1 ? 'promote' : 'start') ||
      this.#lastHost.get(thingOf(resource)) === host
    )
      return;
    // Like a start of a clone, a promotion that is not exclusive is judged by the number of instances alone.
    if (promotionsAllowedFor(resource) > 1) return;
    const disregarded = disregardedHosts(this.#cluster, host, resource);
    for (const other of this.#cluster.hosts) {
      if (other === host || host.manager?.sees(other.id) || disregarded.includes(other)) continue;
      this.evaluations++;
      // Ignore a lost node whose manager is down or never joined the cluster, or that is fabric-fenced. It cannot start
      // a conflicting resource.
      if (other.manager === null || !other.hasTakenPart || !this.#cluster.canWrite(other)) continue;
      // A node that knows it was removed from the configuration starts no resources.
      if (!other.manager.core.configuration?.nodes.some(({ name }) => name === other.name)) continue;
      // This is safe if the lost node also records this host as the resource's last location, because it would fence
      // this host before starting the resource.
      if (other.manager.core.state.lastNode[resource] === host.name) continue;
      if (this.#missedJoin(host, other)) continue;
      // A node that has lost at the witness may fence itself by stopping. It must then start nothing, which is checked too.
      const held = operation === 'promote' ? other.agents?.promoted : other.agents?.active;
      if (host.manager && continuesByWitness(host.manager.core) && !held?.has(resource)) continue;
      throw new Violation(
        this.property,
        `${host.name} is about to ${operation} ${resource}, but the lost node ${other.name} is still running`,
      );
    }
  }
}
