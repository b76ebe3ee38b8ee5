/** A client of the service group, the managers' client probes, and a web server that can hang while its monitor passes. */
import { type ResponseReport, ResponseTracker } from '@nyx/foundation';
import { SERVICE_MEMBERS } from './documents.ts';
import type { ManagedCluster } from './managed-cluster.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

const CLIENT_EVERY_MS = 50;
const PROBE_EVERY_MS = 500;

export class SimulatedClients {
  readonly hung: ManagedCluster['hungServers'];
  /** The hosts whose own probes do not reach the service. */
  readonly blind = new Set<ManagedHost>();
  /** No web server answers, even after a restart. */
  isRefused = false;
  /** The total time for which the client has had no response. */
  unservedMs = 0;
  readonly #cluster: ManagedCluster;
  readonly #probes = new WeakMap<ManagerProcess, { readonly service: string; readonly responses: ResponseTracker }>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
    this.hung = cluster.hungServers;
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
    if (this.isRefused) return undefined;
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
    const { service } = target;
    const known = this.#probes.get(manager);
    const report = (change: ResponseReport): void => manager.take({ type: 'client-probe', ...target, ...change });
    const responses = known?.service === service ? known.responses : new ResponseTracker(nowMs, report);
    this.#probes.set(manager, { service, responses });
    const request = responses.noteRequest(nowMs, manager.core.recoveredMs(service));
    responses.noteResult(request, this.server && !this.blind.has(host) ? null : 'the connection was refused', nowMs);
  }
}
