/**
 * Strikes a healthy cluster with one fault or command at a time, and compares the history and the alerts with what a
 * client of the service saw.
 */
import { ALERT_TURN_MS, type ClusterCommand, clusterHistory, reportingOf } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { SimulatedClients } from '../world/clients.ts';
import { SERVICE, SERVICE_MEMBERS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { describeUnsettled } from './full-recovery.ts';

const LOOK_MS = 250;
const RECOVERY_MS = 120_000;
/** Longer than the time for which a recovery must last before it is logged and alerted. */
const REST_MS = 13_000;
/** What a probe can miss: one second without a response, and an interval on each side. */
const PROBE_ERROR_MS = 2000;
/** While the resources run, the silence must also last five seconds. */
const HANG_ERROR_MS = PROBE_ERROR_MS + 5000;

interface Scene {
  readonly cluster: ManagedCluster;
  readonly clients: SimulatedClients;
  readonly random: SeededRandom;
  /** The host that runs the service, and another one. */
  readonly holder: ManagedHost;
  readonly idle: ManagedHost;
  readonly ask: (command: ClusterCommand) => void;
  readonly wait: (durationMs: number) => void;
}

interface Fault {
  /** The code of the event that must be the cause of the outage, or `null` if clients must notice nothing. */
  readonly cause: string | null;
  readonly isPlanned?: true;
  /** With two nodes, the probes cannot tell it from a fault that affects all clients, so the history may list a possible outage. */
  readonly isAmbiguous?: true;
  readonly strike: (scene: Scene) => void;
}

function hang({ clients, holder, random, wait }: Scene, meanwhile = (): void => {}): void {
  clients.hung.add(holder);
  wait(random.pick([1000, 4000, 9000, 25_000]));
  meanwhile();
  wait(random.unit() * 5000);
  clients.hung.delete(holder);
}

const maintenance = (begins: boolean): ClusterCommand => ({ type: 'maintenance', begins, nodes: [], resources: [] });
const standby = ({ name }: ManagedHost): ClusterCommand => ({ type: 'standby', nodes: [name], stopServices: false });

const FAULTS: Readonly<Record<string, Fault>> = {
  'power loss': {
    cause: 'node-unresponsive',
    strike: ({ cluster, holder }) => cluster.cutPower(holder, 'injected fault'),
  },
  'resource crash': {
    cause: 'resource-failure-detected',
    strike({ clients, holder, random, wait }) {
      holder.agents?.crashResource(random.pick(SERVICE_MEMBERS));
      // A server can need time to answer after its restart, while the probe's last response is still recent.
      clients.isRefused = true;
      wait(random.pick([0, 20_000]));
      clients.isRefused = false;
    },
  },
  hang: { cause: 'outage-began', strike: (scene) => hang(scene) },
  'hang and manager crash': {
    cause: 'outage-began',
    strike(scene) {
      scene.clients.hung.add(scene.holder);
      scene.wait(HANG_ERROR_MS);
      hang(scene, () => scene.cluster.crashManager(scene.random.pick(scene.cluster.hosts)));
    },
  },
  'hang and restart': {
    cause: 'outage-began',
    strike({ clients, holder, ask, wait }) {
      clients.hung.add(holder);
      wait(HANG_ERROR_MS);
      ask({ type: 'restart', resource: SERVICE });
    },
  },
  'hang and power loss': {
    cause: 'outage-began',
    strike({ cluster, clients, holder, wait }) {
      clients.hung.add(holder);
      wait(2 * HANG_ERROR_MS);
      cluster.cutPower(holder, 'injected fault');
    },
  },
  'hang in maintenance mode': {
    cause: 'outage-began',
    isPlanned: true,
    strike(scene) {
      scene.ask(maintenance(true));
      scene.wait(2000);
      hang(scene);
      scene.wait(scene.random.unit() * 15_000);
      scene.ask(maintenance(false));
    },
  },
  fencing: {
    cause: 'fencing-requested',
    strike: ({ ask, holder }) => ask({ type: 'fence', node: holder.name, confirm: holder.name }),
  },
  standby: { cause: 'standby-started', isPlanned: true, strike: ({ ask, holder }) => ask(standby(holder)) },
  move: {
    cause: 'move-requested',
    isPlanned: true,
    strike: ({ ask, idle }) => ask({ type: 'move', resource: SERVICE, node: idle.name }),
  },
  restart: {
    cause: 'restart-requested',
    isPlanned: true,
    strike: ({ ask }) => ask({ type: 'restart', resource: SERVICE }),
  },
  'restart that breaks the service': {
    cause: 'restart-requested',
    isPlanned: true,
    strike({ clients, ask, wait, random }) {
      ask({ type: 'restart', resource: SERVICE });
      clients.isRefused = true;
      wait(random.pick([4000, 30_000]));
      clients.isRefused = false;
    },
  },
  'change that breaks the service': {
    cause: 'configuration-changed',
    isPlanned: true,
    strike({ clients, holder, ask, wait, random }) {
      const before = holder.manager?.core.state.committed.document ?? '';
      const changed = before.replace(`${random.pick(SERVICE_MEMBERS)}: { `, '$&parameters: { variant: "wrong" }, ');
      ask({ type: 'configure', document: changed, origin: 'changed.yaml' });
      for (let waitedMs = 0; clients.server && waitedMs < RECOVERY_MS; waitedMs++) wait(1);
      clients.isRefused = true;
      wait(30_000);
      const advice = holder.manager?.core.status().verdict.problems[0]?.nextStep?.text;
      if (!/config rollback \d+$/.test(advice ?? ''))
        throw new Violation('the status offers to undo the change that caused an outage', `it says: ${advice}`);
      ask({ type: 'configure', document: before, origin: 'nyx.yaml' });
      wait(10_000);
      clients.isRefused = false;
    },
  },
  'stop and start': {
    cause: 'stop-requested',
    isPlanned: true,
    strike({ ask, wait, random }) {
      ask({ type: 'stop', resource: SERVICE });
      wait(random.pick([3000, 20_000, 80_000]));
      ask({ type: 'start', resource: SERVICE });
    },
  },
  'power loss of an idle node': {
    cause: null,
    strike: ({ cluster, idle }) => cluster.cutPower(idle, 'injected fault'),
  },
  'standby of an idle node': { cause: null, strike: ({ ask, idle }) => ask(standby(idle)) },
  'manager crash': { cause: null, strike: ({ cluster, random }) => cluster.crashManager(random.pick(cluster.hosts)) },
  cleanup: { cause: null, strike: ({ ask }) => ask({ type: 'cleanup', resource: null, node: null }) },
  'failing probe of one node': {
    cause: null,
    isAmbiguous: true,
    strike({ cluster, clients, random, wait }) {
      clients.blind.add(random.pick(cluster.hosts));
      wait(20_000);
      clients.blind.clear();
    },
  },
};

export class ClientFaults implements ManagedChecker {
  readonly property = 'the history has exactly the interruptions that a client saw, each with its cause';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #clients: SimulatedClients;
  readonly #random: SeededRandom;
  /** The events of the service alerts since the last fault, by number. */
  readonly #alerts = new Map<number, string>();

  constructor(cluster: ManagedCluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#clients = new SimulatedClients(cluster);
    this.#random = random;
  }

  onAlert(...[, { payload }]: Parameters<NonNullable<ManagedChecker['onAlert']>>): void {
    if (payload.kind.startsWith('service-') || payload.kind === 'multiple-active')
      this.#alerts.set(payload.seq, payload.kind);
    if (payload.kind === 'service-back' && !this.#clients.server)
      throw new Violation(this.property, `the client gets no response, but an alert says: ${payload.text}`);
  }

  /** Advances the simulation through one fault after another. The last one begins before `untilMs`. */
  perform(untilMs: number): void {
    const [cluster, clients, random] = [this.#cluster, this.#clients, this.#random];
    const ask = (command: ClusterCommand): void => void cluster.ask(this.#observer(), command);
    cluster.addChecker(this);
    do {
      const holder = this.#rest(() => describeUnsettled(cluster));
      const idle = random.pick(cluster.hosts.filter((host) => host !== holder));
      const [name, fault] = random.pick(Object.entries(FAULTS));
      const [known, unservedMs] = [this.#outages().map(({ id }) => id), clients.unservedMs];
      this.#alerts.clear();
      const dc = cluster.hosts.find((host) => host.name === holder.manager?.core.state.dc) ?? holder;
      const sick = random.pick([dc, dc, dc, idle]);
      sick.alertRoute = random.pick(['working', 'working', 'failing', 'hung'] as const);
      cluster.say(`FAULT: ${name}; the alerts of ${sick.name} are ${sick.alertRoute}`);
      fault.strike({ cluster, clients, random, holder, idle, ask, wait: (durationMs) => this.#wait(durationMs) });
      this.#rest(() => null);
      this.#awaitAlerts(sick);
      const wrong = this.#judge(fault, known, clients.unservedMs - unservedMs);
      this.evaluations++;
      if (wrong) throw new Violation(this.property, `after the fault "${name}", ${wrong}`);
      for (const host of cluster.hosts) cluster.boot(host);
      ask({ type: 'unstandby', nodes: cluster.hosts.map((host) => host.name) });
    } while (cluster.queue.nowMs < untilMs);
  }

  #judge({ cause, isPlanned, isAmbiguous }: Fault, known: readonly number[], unservedMs: number): string | false {
    const [found, ...others] = this.#outages().filter(({ id }) => !known.includes(id));
    const seen = `the client had no response for ${unservedMs} ms`;
    if (!found?.outage)
      return (
        unservedMs > (cause === 'outage-began' ? HANG_ERROR_MS : PROBE_ERROR_MS) && `${seen}, but no outage is listed`
      );
    if (isAmbiguous && this.#cluster.hosts.length === 2 && !found.outage.certain && others.length === 0) return false;
    if (unservedMs === 0 || others.length > 0) return `${seen}, but ${1 + others.length} outages are listed`;
    const { code } = this.#history().incident(found.id)?.events[0] ?? {};
    if (code !== cause) return `the cause of the outage is ${code}: ${found.cause.message}`;
    const { downtimeMs, estimated } = found.outage;
    if (downtimeMs === null || (!estimated && Math.abs(downtimeMs - unservedMs) > PROBE_ERROR_MS))
      return `${seen}, but the downtime is ${downtimeMs} ms`;
    const alerts = [...this.#alerts.values()].join();
    return !(isPlanned ? /^$/ : /^(service-down,)?service-back$/).test(alerts) && `the alerts are: ${alerts}`;
  }

  /** Requires that the pending alerts arrive without the sick host, unless it is the only one left. Then repairs it. */
  #awaitAlerts(sick: ManagedHost): void {
    const { hosts, queue } = this.#cluster;
    const isAlone = hosts.every((host) => host === sick || !host.manager);
    if (isAlone) sick.alertRoute = 'working';
    const endMs = queue.nowMs + (isAlone ? RECOVERY_MS : 2 * hosts.length * ALERT_TURN_MS);
    while (hosts.some(({ manager }) => manager && reportingOf(manager.core.state).pendingAlerts.length > 0)) {
      if (queue.nowMs > endMs)
        throw new Violation(this.property, 'an alert is pending, although a node can deliver it');
      this.#wait(LOOK_MS);
    }
    sick.alertRoute = 'working';
  }

  #observer(): ManagedHost {
    const host = this.#cluster.hosts.find(({ manager, answers }) => answers && manager?.core.state.dc);
    if (!host) throw new Violation(this.property, 'no manager responds');
    return host;
  }

  #history() {
    const { state, configuration = null } = this.#observer().manager?.core ?? {};
    if (!state) throw new Violation(this.property, 'no manager responds');
    return clusterHistory({ state, configuration }, []);
  }

  #outages() {
    return this.#history().incidents({ only: 'outages', resource: SERVICE });
  }

  /** Waits until the client has been served without an interruption for a while, and returns its server. */
  #rest(describeWrong: () => string | null): ManagedHost {
    const { queue } = this.#cluster;
    const endMs = queue.nowMs + RECOVERY_MS;
    for (let sinceMs = queue.nowMs; ;) {
      const { unservedMs } = this.#clients;
      this.#wait(LOOK_MS);
      const { server } = this.#clients;
      const isBusy = this.#cluster.hosts.some(({ agents }) => agents?.isBusy);
      const wrong = unservedMs < this.#clients.unservedMs || isBusy ? 'the service is down' : describeWrong();
      if (wrong !== null && queue.nowMs > endMs) throw new Violation(this.property, wrong);
      if (wrong !== null) sinceMs = queue.nowMs;
      if (server && queue.nowMs - sinceMs >= REST_MS) return server;
    }
  }

  #wait(durationMs: number): void {
    const { queue } = this.#cluster;
    const untilMs = queue.nowMs + durationMs;
    while (queue.runNext(untilMs));
  }
}
