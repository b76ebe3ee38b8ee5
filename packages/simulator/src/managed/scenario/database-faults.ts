/**
 * Strikes a replicated database with overlapping faults. After their repair, an operator follows the status, and the
 * database must take writes again and have a current replica. Only a forced step or replaced files may need that operator.
 */

import type { ClusterCommand } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { DatabaseServers } from '../world/database-servers.ts';
import { DATA } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';

const PROPERTY = 'a database comes back with a current replica, and needs an operator only after a forced step';
const ROUNDS = 3;
const RECOVERY_MS = 240_000;
const LOOK_MS = 1000;
/** The operator acts only when the status has asked for this long. */
const OPERATOR_MS = 20_000;

export class DatabaseFaults {
  readonly #cluster: ManagedCluster;
  readonly #servers: DatabaseServers;
  readonly #random: SeededRandom;
  #mayNeedOperator = false;

  constructor(cluster: ManagedCluster, servers: DatabaseServers, random: SeededRandom) {
    this.#cluster = cluster;
    this.#servers = servers;
    this.#random = random;
  }

  /** `strike` runs a fault under its number, so that a failing seed can be reduced. */
  perform(strike: (fault: (random: SeededRandom) => string) => void): void {
    this.#recover();
    for (let round = 0; round < ROUNDS; round++) {
      for (let left = this.#random.pick([1, 2, 3, 5]); left > 0; left--) {
        strike((random) => this.#strike(random));
        this.#runFor(this.#random.pick([50, 500, 2500, 5000, 15_000, 40_000]));
      }
      this.#repairAll();
      this.#recover();
    }
  }

  #runFor(durationMs: number): void {
    const endMs = this.#cluster.queue.nowMs + durationMs;
    while (this.#cluster.queue.runNext(endMs));
  }

  #ask(host: ManagedHost, command: ClusterCommand): string {
    this.#servers.expect({ command });
    this.#cluster.ask(host, command);
    return `an operator sends ${JSON.stringify(command)} to ${host.name}`;
  }

  #setReached(host: ManagedHost, isReached: boolean): void {
    if (isReached) this.#servers.unreached.delete(host);
    else this.#servers.unreached.add(host);
    const failure = isReached ? null : { reason: 'its service interface has no carrier', affectsClients: true };
    host.manager?.take({ type: 'network-failure', failure });
  }

  #strike(random: SeededRandom): string {
    const [cluster, servers] = [this.#cluster, this.#servers];
    const pair = cluster.hosts.slice(0, 2);
    const host = random.chance(0.4) ? (servers.primary ?? random.pick(pair)) : random.pick(pair);
    const others = cluster.hosts.filter((each) => each !== host);
    const faults: Readonly<Record<string, () => unknown>> = {
      'replication breaks': () => (servers.isLinkBroken = true),
      'replication breaks or returns': () => (servers.isLinkBroken = !servers.isLinkBroken),
      'the replica stops applying': () => servers.pauseReplica(true),
      'the replica discards its relay log': () => servers.discardRelayLog(),
      'the replica discards a backlog, and the primary loses power': () => {
        servers.pauseReplica(true);
        this.#runFor(2000);
        servers.isLinkBroken = true;
        servers.discardRelayLog();
        if (servers.primary) cluster.cutPower(servers.primary, 'injected fault');
      },
      [`${host.name} loses power`]: () => cluster.cutPower(host, 'injected fault'),
      'all hosts lose power': () => cluster.hosts.map((each) => cluster.cutPower(each, 'injected fault')),
      [`${host.name} is powered on`]: () => cluster.boot(host),
      [`the server on ${host.name} crashes`]: () => host.agents?.crashResource(DATA),
      [`the manager of ${host.name} crashes`]: () => cluster.crashManager(host),
      [`${host.name} loses all links`]: () => {
        servers.isLinkBroken = true;
        for (const other of others) {
          cluster.ring.network.cut(host.id, other.id, 0);
          cluster.ring.network.cut(other.id, host.id, 0);
        }
      },
      [`${host.name} loses the service network`]: () => {
        servers.isLinkBroken ||= random.chance(0.5);
        this.#setReached(host, false);
      },
      'an operator moves the database': () => {
        if (random.chance(0.5)) {
          cluster.say('replication breaks just before the move');
          servers.isLinkBroken = true;
          this.#runFor(500);
        }
        this.#ask(host, { type: 'move', resource: DATA, node: null });
      },
      'an operator turns maintenance mode on': () =>
        this.#ask(host, { type: 'maintenance', begins: true, nodes: [], resources: [] }),
      [`an operator puts ${host.name} in standby`]: () =>
        this.#ask(host, { type: 'standby', nodes: [host.name], stopServices: true }),
      [`${host.name} boots with an old backup`]: () => {
        cluster.cutPower(host, 'injected fault');
        this.#mayNeedOperator = servers.restoreBackup(host) || this.#mayNeedOperator;
        cluster.boot(host);
      },
      [`an operator recovers ${host.name} alone`]: () => this.#recoverAlone(host, others, random.chance(0.3)),
      [`${host.name} is off for a while, and an operator then recovers it alone`]: () => {
        cluster.cutPower(host, 'injected fault');
        this.#runFor(30_000);
        this.#recoverAlone(host, others, random.chance(0.3));
      },
    };
    const words = random.pick(Object.keys(faults));
    faults[words]?.();
    return words;
  }

  #recoverAlone(host: ManagedHost, others: readonly ManagedHost[], promotes: boolean): void {
    this.#mayNeedOperator = true;
    for (const other of others) this.#cluster.cutPower(other, 'switched off by the operator');
    this.#cluster.boot(host);
    this.#runFor(3000);
    if (others.some(({ isPowered }) => isPowered)) return;
    this.#ask(host, { type: 'recover', confirm: others.map(({ name }) => name) });
    this.#runFor(3000);
    if (promotes) this.#ask(host, { type: 'promote-database', resource: DATA, node: host.name, acceptDataLoss: true });
  }

  #repairAll(): void {
    this.#cluster.say('all faults are repaired');
    this.#cluster.ring.network.healAll();
    this.#servers.isLinkBroken = false;
    this.#servers.pauseReplica(false);
    for (const host of [...this.#servers.unreached]) this.#setReached(host, true);
  }

  #recover(): void {
    const { queue, hosts } = this.#cluster;
    const startedMs = queue.nowMs;
    let askedSinceMs = startedMs;
    for (;;) {
      for (const host of hosts) this.#cluster.boot(host);
      this.#runFor(LOOK_MS);
      const host = hosts.find(({ answers }) => answers);
      const status = host?.manager?.core.status();
      const states = status?.databases[0]?.copies.map(({ state }) => state).toSorted();
      const isWhole =
        status?.settled && status.overrides.length === 0 && status.nodes.every(({ state }) => state === 'online');
      if (isWhole && states?.join() === 'current,primary' && queue.nowMs - this.#servers.lastAcknowledgedMs < LOOK_MS)
        break;
      if (queue.nowMs - startedMs > RECOVERY_MS)
        throw new Violation(PROPERTY, JSON.stringify([status?.verdict, status?.databases]));
      if (!host || !status) continue;
      if (status.overrides.length > 0)
        this.#ask(host, { type: 'maintenance', begins: false, nodes: [], resources: [] });
      if (status.nodes.some(({ standby }) => standby)) this.#ask(host, { type: 'unstandby', nodes: 'all' });
      const steps = status.verdict.problems.map(({ nextStep }) => nextStep?.text).join(' ');
      const [, verb, node] = steps.match(/nyxctl database (rebuild|promote) \S+ (node-\d|NODE)/) ?? [];
      if (node === undefined || !isWhole) askedSinceMs = queue.nowMs;
      else if (queue.nowMs - askedSinceMs >= OPERATOR_MS) this.#follow(host, verb === 'rebuild', node, steps);
    }
    this.#mayNeedOperator = false;
  }

  #follow(host: ManagedHost, rebuilds: boolean, node: string, steps: string): void {
    if (!this.#mayNeedOperator) throw new Violation(PROPERTY, `after ordinary faults, the status asks: ${steps}`);
    const chosen = node === 'NODE' ? this.#random.pick(['node-1', 'node-2']) : node;
    const subject = { resource: DATA, node: chosen };
    this.#cluster.say(
      this.#ask(
        host,
        rebuilds
          ? { type: 'rebuild-database', ...subject }
          : { type: 'promote-database', ...subject, acceptDataLoss: true },
      ),
    );
  }
}
