/**
 * Strikes a healthy cluster with a witness and watchdogs with one failure at a time. After each, the service must run in
 * time without an operator, and only a host that held the service and could not keep it may be fenced or reset.
 */
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { type ManagedChecker, refusalOf } from '../checkers/checker.ts';
import { SERVICE_MEMBERS } from '../world/documents.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { describeUnreadyWitness, describeUnsettled } from './full-recovery.ts';
import { RESTART_ANNOUNCEMENT } from './procedures.ts';
import { cutLinks, disconnect, disturbStore } from './witness-faults.ts';

/** The documented wait for a 3 s watchdog by a slow clock, plus the time that fast agents need to start the service. */
const TAKEOVER_MS = 10_000;
const REPAIR_MS = 60_000;
const LOOK_MS = 100;

interface Failure {
  readonly strike: (cluster: ManagedCluster, host: ManagedHost, random: SeededRandom) => unknown;
  /** `leaving` means that the host hands its service over. `dead` means that the host's manager can do nothing, so even a standby is reset. */
  readonly host: 'unharmed' | 'leaving' | 'disconnected' | 'dead';
}

/** `systemctl restart nyxd`, as `deploy/nyxd-stop` performs it: a node waits for its turn. */
function restart(cluster: ManagedCluster, host: ManagedHost, random: SeededRandom): void {
  const { queue } = cluster;
  const request = cluster.ask(host, RESTART_ANNOUNCEMENT);
  const look = (): void => {
    if (request && request.answer === null) return void queue.after(random.unit() * 50, look);
    if (!request || refusalOf(request) !== null) return void queue.after(200, () => restart(cluster, host, random));
    cluster.crashRing(host);
    queue.after(random.unit() * 1500, () => cluster.startRing(host));
  };
  look();
}

/** A planned departure needs no witness, so the witness may fail at the same moment. */
function withoutWitness(strike: Failure['strike']): Failure['strike'] {
  return (cluster, host, random) => {
    if (random.chance(0.6)) cluster.say(disturbStore(cluster, random));
    return strike(cluster, host, random);
  };
}

const FAILURES: Readonly<Record<string, Failure>> = {
  'power loss': { host: 'dead', strike: (cluster, host) => cluster.cutPower(host, 'injected fault') },
  'power loss with the fence device': {
    host: 'dead',
    strike(cluster, host) {
      cluster.cutPower(host, 'injected fault');
      cluster.devices.disconnect(null, host.name);
    },
  },
  hang: { host: 'dead', strike: (cluster, host, random) => cluster.stall(host, TAKEOVER_MS, random.chance(0.5)) },
  'ring crash': { host: 'dead', strike: (cluster, host) => cluster.crashRing(host) },
  disconnection: { host: 'disconnected', strike: disconnect },
  'manager crash': { host: 'unharmed', strike: (cluster, host) => cluster.crashManager(host) },
  shutdown: {
    host: 'leaving',
    strike: withoutWitness((cluster, host) => cluster.ask(host, { type: 'leave', stopServices: true })),
  },
  'restart of both nodes': {
    host: 'unharmed',
    strike: withoutWitness((cluster, _host, random) => {
      for (const host of random.shuffled(cluster.hosts)) restart(cluster, host, random);
    }),
  },
  'cut links': { host: 'unharmed', strike: cutLinks },
  'witness fault': { host: 'unharmed', strike: (cluster, _host, random) => cluster.say(disturbStore(cluster, random)) },
};

const serves = ({ agents }: ManagedHost): boolean => SERVICE_MEMBERS.every((member) => agents?.active.has(member));

export class SingleFailures implements ManagedChecker {
  readonly property = 'after a single failure the service runs in time, and no host is fenced or reset without need';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #random: SeededRandom;
  #expendable: ManagedHost | null = null;
  /** The host on which the service must keep running. */
  #undisturbed: ManagedHost | null = null;

  constructor(cluster: ManagedCluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /** Advances the simulation through one failure after another. The last one begins before `untilMs`. */
  perform(untilMs: number): void {
    const cluster = this.#cluster;
    cluster.addChecker(this);
    this.#repair();
    do {
      const [name, failure] = this.#random.pick(Object.entries(FAILURES));
      const host = this.#random.pick(cluster.hosts);
      const moves = serves(host) && failure.host !== 'unharmed';
      const expected = cluster.hosts.find((each) => serves(each) !== moves) ?? host;
      this.#expendable = (moves && failure.host !== 'leaving') || failure.host === 'dead' ? host : null;
      this.#undisturbed = moves ? null : expected;
      cluster.say(`FAULT: ${name} (${host.name})`);
      failure.strike(cluster, host, this.#random);
      this.#run(TAKEOVER_MS);
      this.evaluations++;
      if (!serves(expected))
        throw new Violation(this.property, `the service does not run on ${expected.name} after: ${name}`);
      this.#repair();
    } while (cluster.queue.nowMs < untilMs);
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    if (!isActive && host === this.#undisturbed && SERVICE_MEMBERS.includes(resource))
      throw new Violation(this.property, `${resource} has stopped on ${host.name}`);
  }

  onReset(host: ManagedHost): void {
    if (host !== this.#expendable) throw new Violation(this.property, `${host.name} is reset`);
    // The takeover must not depend on the host's return.
    this.#cluster.queue.after(0, () => this.#cluster.cutPower(host, 'it does not boot'));
  }

  onFencing({ name }: ManagedHost, { target }: FenceOrder): void {
    if (target !== this.#expendable?.name) throw new Violation(this.property, `${name} is fencing ${target}`);
  }

  #repair(): void {
    const cluster = this.#cluster;
    const { hosts, queue } = cluster;
    cluster.ring.network.healAll();
    cluster.devices.reconnectAll();
    cluster.witness.repair();
    const endMs = queue.nowMs + REPAIR_MS;
    // Requests that were lost before the repair have yet to time out.
    const restMs = 4000 + 2000 * this.#random.unit();
    for (let healthyMs = 0; healthyMs < restMs;) {
      for (const host of hosts) {
        cluster.boot(host);
        if (host.hasLeft) cluster.startRing(host);
      }
      this.#run(LOOK_MS);
      const wrong =
        describeUnsettled(cluster) ??
        describeUnreadyWitness(cluster) ??
        (hosts.some(serves) ? null : 'the service is down');
      healthyMs = wrong === null ? healthyMs + LOOK_MS : 0;
      if (wrong !== null && queue.nowMs > endMs) throw new Violation(this.property, `after the repair, ${wrong}`);
    }
  }

  #run(durationMs: number): void {
    const { queue } = this.#cluster;
    const untilMs = queue.nowMs + durationMs;
    while (queue.runNext(untilMs));
  }
}
