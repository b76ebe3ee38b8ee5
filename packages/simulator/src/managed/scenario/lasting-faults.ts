/** Faults that last until an operator repairs the right part of the right host. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { SimulatedClients } from '../world/clients.ts';
import { DATA, SERVICE_MEMBERS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { SICKNESSES } from '../world/sicknesses.ts';
import type { RandomBehavior } from './random-behavior.ts';

export type Part = 'disk' | 'launches' | 'network' | 'fence device' | 'witness' | 'replication' | 'agent';

interface LastingFault {
  readonly part: Part;
  /** The nodes on which it can be repaired. */
  readonly nodes: readonly string[];
  readonly resource?: string;
  /** True if Nyx finds it only when it needs the broken operation. */
  readonly isLatent?: boolean;
  readonly end: () => void;
  /** Injects it again after a repair of another fault, which may have ended an effect that both have. */
  readonly renew?: () => void;
}

/** Injects a fault, and returns its description. */
export type Strike = (host: ManagedHost, random: SeededRandom) => string;

export class LastingFaults {
  readonly open = new Set<LastingFault>();
  readonly #cluster: ManagedCluster;
  readonly #behavior: RandomBehavior;

  constructor(cluster: ManagedCluster, behavior: RandomBehavior) {
    this.#cluster = cluster;
    this.#behavior = behavior;
  }

  /** Ends the faults of this part on these nodes. Of the agents, it repairs only those of `resources`. */
  repair(part: Part, nodes: readonly string[], resources: readonly string[] = []): void {
    for (const fault of this.open) {
      if (fault.part !== part || !fault.nodes.some((node) => nodes.includes(node))) continue;
      if (fault.resource && !resources.includes(fault.resource)) continue;
      this.#cluster.say(`REPAIR: ${part} of ${fault.nodes.join(' and ')}`);
      this.open.delete(fault);
      fault.end();
    }
    for (const { renew } of this.open) renew?.();
  }

  /** Returns the faults that this cluster can have. */
  strikes(has: { devices: boolean; witness: boolean; clients: SimulatedClients | null }): readonly Strike[] {
    const cluster = this.#cluster;
    const { volume } = this.#behavior;
    const { clients } = has;
    const all: readonly (Strike | false | null | undefined)[] = [
      (host, random) => this.#takeDown(host, random),
      (host, random) => this.#sicken(host, random),
      (host) => this.#disconnect(host),
      (host, random) => this.#breakAgent(host, random),
      (host, random) => this.#ban(host, random),
      has.devices && ((host) => this.#refusePowerControl(host)),
      has.devices &&
        ((host, random) => {
          const { name } = host;
          this.open.add({ part: 'fence device', nodes: [name], end: cluster.devices.disconnect(null, name) });
          return `the fence device of ${name} is unreachable${random.chance(0.6) ? `, and ${this.#takeDown(host, random)}` : ''}`;
        }),
      has.witness &&
        (({ name }, random) => {
          const fault = random.pick(['cut', 'down', 'full'] as const);
          const node = random.pick([name, null]);
          this.open.add({ part: 'witness', nodes: [name], end: cluster.witness.fail(fault, node) });
          return `the witness is ${fault} for ${node ?? 'both nodes'}`;
        }),
      volume &&
        (({ name }) => {
          volume.isLinkBroken = true;
          const end = (): void => {
            volume.isLinkBroken = false;
          };
          this.open.add({ part: 'replication', nodes: [name], end });
          return 'the replication link is broken';
        }),
      clients &&
        (() => {
          if (clients.server) clients.hung.add(clients.server);
          return 'the web server hangs';
        }),
    ];
    return all.flatMap((strike) => strike || []);
  }

  /** Returns the faults after which a database has a stale replica, and no primary. */
  staleReplica(): readonly Strike[] {
    const cluster = this.#cluster;
    const primary = cluster.hosts.find(({ agents }) => agents?.promoted.has(DATA));
    const replicas = cluster.hosts.filter((each) => each !== primary);
    const breakOn = (hosts: readonly ManagedHost[]): string => {
      const nodes = hosts.map(({ name }) => name);
      this.#breakOperation(nodes, DATA, 'start');
      for (const { agents } of hosts) agents?.crashResource(DATA);
      return `${DATA} crashes, and its start fails on ${nodes.join(' and ')}`;
    };
    const losePrimary: Strike = (host, random) => {
      // A monitor finds the crash.
      for (const endMs = cluster.queue.nowMs + 12_000; cluster.queue.runNext(endMs););
      // The cause is gone, so only the ban keeps the replica stopped.
      for (const { name } of replicas) this.repair('agent', [name], [DATA]);
      return random.chance(0.25) ? breakOn([primary ?? host]) : this.#takeDown(primary ?? host, random);
    };
    return [() => breakOn(replicas), losePrimary];
  }

  #takeDown(host: ManagedHost, random: SeededRandom): string {
    const cluster = this.#cluster;
    switch (random.below(5)) {
      case 0:
        cluster.stopDaemon(host);
        return `nyxd is stopped on ${host.name}`;
      case 1:
        cluster.crashRing(host);
        return `nyxd crashes on ${host.name}`;
      case 2:
        for (const each of cluster.hosts) cluster.cutPower(each, 'injected fault');
        cluster.boot(host, 1000);
        return `all hosts lose power, and only ${host.name} boots`;
      default:
        cluster.cutPower(host, 'injected fault');
        return `${host.name} loses power`;
    }
  }

  #sicken(host: ManagedHost, random: SeededRandom): string {
    const [sickness, setSick] = random.pick(Object.entries(SICKNESSES));
    setSick(host, true);
    const part = sickness === 'no-launch' ? 'launches' : 'disk';
    this.open.add({ part, nodes: [host.name], end: () => setSick(host, false), renew: () => setSick(host, true) });
    return `${host.name} has the sickness ${sickness}`;
  }

  #disconnect(host: ManagedHost): string {
    const { hosts, ring } = this.#cluster;
    for (const peer of hosts.filter((each) => each !== host)) {
      const set = (change: 'cut' | 'heal'): void => {
        ring.network[change](host.id, peer.id, 0);
        ring.network[change](peer.id, host.id, 0);
      };
      set('cut');
      this.open.add({ part: 'network', nodes: [host.name, peer.name], end: () => set('heal') });
    }
    return `${host.name} is disconnected`;
  }

  /** The daemon also crashes, so that the device is needed. */
  #refusePowerControl(host: ManagedHost): string {
    const { name } = host;
    const lists = [this.#behavior.brokenDevices, this.#behavior.refusingDevices];
    for (const list of lists) list.add(name);
    const end = (): void => {
      for (const list of lists) list.delete(name);
    };
    this.open.add({ part: 'fence device', nodes: [name], isLatent: true, end });
    this.#cluster.crashRing(host);
    return `the fence device of ${name} refuses to switch the power, and nyxd crashes there`;
  }

  #ban({ name, manager }: ManagedHost, random: SeededRandom): string {
    const resource = random.pick(SERVICE_MEMBERS);
    const changes = [{ scope: 'ban', owner: name, name: resource, value: 'true', delayMs: null }] as const;
    manager?.take({ type: 'write-attributes', writeId: `ban-${this.#cluster.queue.nowMs}`, changes });
    return `the agent of ${resource} bans it from ${name}`;
  }

  /** The resource also crashes, so that its broken operation is needed. */
  #breakAgent(host: ManagedHost, random: SeededRandom): string {
    const { hosts } = this.#cluster;
    const { volume } = this.#behavior;
    const resource = random.pick([...SERVICE_MEMBERS, ...(volume ? [DATA] : [])]);
    const operation = resource === DATA ? 'start' : random.pick(['start', 'start', 'stop']);
    const nodes = (random.chance(0.5) ? hosts : [host]).map(({ name }) => name);
    this.#breakOperation(nodes, resource, operation);
    for (const each of hosts) if (!volume?.isHeldOpen(each, resource)) each.agents?.crashResource(resource);
    return `${resource} crashes, and its ${operation} fails on ${nodes.join(' and ')}`;
  }

  #breakOperation(nodes: readonly string[], resource: string, operation: string): void {
    const { brokenAgents } = this.#behavior;
    for (const node of nodes) {
      const broken = { node, resource, operation };
      brokenAgents.add(broken);
      this.open.add({ part: 'agent', nodes: [node], resource, isLatent: true, end: () => brokenAgents.delete(broken) });
    }
  }
}
