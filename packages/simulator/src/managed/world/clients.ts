/** A client of the service group, the managers' client probes, and a web server that can hang while its monitor passes. */
import { SERVICE_ADDRESS, SERVICE_MEMBERS } from './documents.ts';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

const CLIENT_EVERY_MS = 50;
const PROBE_EVERY_MS = 500;
/** As in the daemon, a probe is silent once this many requests in a row have gone unanswered. */
const UNANSWERED_MAX = 2;

export class SimulatedClients {
  /** The hosts whose web server answers no request until it is stopped. */
  readonly hung = new Set<ManagedHost>();
  /** The hosts whose own probes do not reach the service. */
  readonly blind = new Set<ManagedHost>();
  /** The total time for which the client has had no response. */
  unservedMs = 0;
  readonly #cluster: ManagedCluster;
  readonly #probes = new WeakMap<
    ManagerProcess,
    { service: string; isAnswered: boolean | null; unanswered: number; lastMs: number }
  >();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
    this.#every(CLIENT_EVERY_MS, () => {
      for (const host of this.hung) if (!host.agents?.active.has('web')) this.hung.delete(host);
      if (!this.server) this.unservedMs += CLIENT_EVERY_MS;
    });
    this.#every(PROBE_EVERY_MS, () => {
      for (const host of cluster.hosts) this.#probe(host);
    });
  }

  /** The host that answers requests now. */
  get server(): ManagedHost | undefined {
    return this.#cluster.hosts.find(
      (host) => !this.hung.has(host) && SERVICE_MEMBERS.every((member) => host.agents?.active.has(member)),
    );
  }

  #every(intervalMs: number, act: () => void): void {
    this.#cluster.queue.after(intervalMs, () => {
      act();
      this.#every(intervalMs, act);
    });
  }

  #probe(host: ManagedHost): void {
    const { manager } = host;
    const [target] = manager?.core.configuration?.clients ?? [];
    if (!manager || !target || !host.answers) return;
    const { nowMs } = this.#cluster.queue;
    const known = this.#probes.get(manager);
    const probe =
      known?.service === target.service
        ? known
        : { service: target.service, isAnswered: null, unanswered: 0, lastMs: nowMs };
    this.#probes.set(manager, probe);
    const isAnswered = this.server !== undefined && !this.blind.has(host);
    const silentMs = nowMs - probe.lastMs;
    if (isAnswered) Object.assign(probe, { unanswered: 0, lastMs: nowMs });
    else if (probe.unanswered++ < UNANSWERED_MAX) return;
    if (isAnswered === probe.isAnswered) return;
    probe.isAnswered = isAnswered;
    manager.take({ type: 'client-probe', service: target.service, address: SERVICE_ADDRESS, isAnswered, silentMs });
  }
}
