/**
 * Models the data of the promotable resource on two hosts, as DRBD keeps it. A promoted instance that loses its peer writes
 * again once its promotion claim is acknowledged. The peer's data is then stale until the two have reconnected.
 */
import { Violation } from '../../checkers/checker.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from '../checkers/checker.ts';
import { DATA } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';

export class ReplicatedData implements ManagedChecker {
  readonly property = 'stale data is never promoted';
  readonly needsOneHistory = true;
  evaluations = 0;
  readonly #isCalm: () => boolean;
  readonly #cluster: ManagedCluster;
  /** The only host with current data, or `null` if both have it. */
  #current: ManagedHost | null = null;
  readonly #latest = new Map<ManagerProcess, OperatorRequest | null>();

  /** After the fault phase, when `isCalm` returns true, the data synchronizes even if an operator has stopped a replica. */
  constructor(cluster: ManagedCluster, isCalm: () => boolean) {
    this.#isCalm = isCalm;
    this.#cluster = cluster;
  }

  get #isConnected(): boolean {
    const { hosts, ring } = this.#cluster;
    const replicates = ({ agents, id }: ManagedHost): boolean =>
      agents?.active.has(DATA) === true && hosts.every((peer) => peer.id === id || ring.network.passes(id, peer.id));
    return this.#isCalm() || hosts.every(replicates);
  }

  onLook(): void {
    if (this.#isConnected) this.#current = null;
    for (const host of this.#cluster.hosts) {
      const { manager, name, agents } = host;
      if (!manager || this.#latest.get(manager)?.answer === null) continue;
      const hasClaim = manager.core.state.committed.overrides.some(
        ({ resource, node }) => resource === DATA && node === name,
      );
      if (this.#isConnected && hasClaim)
        this.#latest.set(manager, this.#cluster.ask(host, { type: 'release-promotion', resource: DATA }));
      else if (!this.#isConnected && agents?.promoted.has(DATA) && this.#current !== host)
        this.#latest.set(manager, this.#cluster.ask(host, { type: 'claim-promotion', resource: DATA, node: name }));
    }
  }

  onAnswer(request: OperatorRequest): void {
    const host = this.#cluster.host(request.host);
    if (request.command.type !== 'claim-promotion' || refusalOf(request) !== null) return;
    if (this.#isConnected || !host.agents?.promoted.has(DATA)) return;
    this.onPromoted(host, DATA, true);
    this.#current = host;
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    if (resource !== DATA || !isPromoted || this.#current === null || this.#isConnected) return;
    this.evaluations++;
    if (this.#current !== host)
      throw new Violation(
        this.property,
        `${DATA} is promoted on ${host.name}, but ${this.#current.name} has written alone`,
      );
  }
}
