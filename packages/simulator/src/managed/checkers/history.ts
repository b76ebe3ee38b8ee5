/** Writes the agents' log of a simulated cluster, and has the history checker judge each entry at once. */
import { type InputBody, isOnline, type ManagerCore, type OperationInFlight, placedPrimitives } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { describeEntry, HISTORY_RULES, type HistoryEvent, type InstanceSelector } from '../../history/entries.ts';
import { HistoryChecker } from '../../history/history-checker.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, managedResources } from './checker.ts';

/** The operations that end a resource on purpose. If it stops running at any other time, it has crashed. */
const ENDING: readonly (string | undefined)[] = ['stop', 'migrate_to'];

export class HistoryFollowsConstraints implements ManagedChecker {
  readonly property = "the agents' log follows the order, restart and colocation rules";
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #checker = new HistoryChecker();
  /** The operation that each agent is running, by host and resource. */
  readonly #running = new Map<string, string>();
  /** The instances whose latest operation could not be launched, by host and resource. */
  readonly #unlaunched = new Map<string, InstanceSelector>();
  readonly #inquorate = new Set<string>();
  /** The configuration that each host's manager had at its latest step. */
  readonly #documents = new Map<ManagedHost, string>();
  #document = '';
  #unmanaged = '[]';
  /** How many looks in a row have found the cluster settled, with no entry in between. */
  #settledLooks = 0;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  #log(event: HistoryEvent): void {
    const cluster = this.#cluster;
    this.evaluations++;
    if (event.type !== 'settled') this.#settledLooks = 0;
    cluster.say(`LOG ${describeEntry(event)}`);
    const [finding] = this.#checker.add({ ...event, atMs: cluster.queue.nowMs });
    // A plan whose ordering was removed on purpose breaks the rules by design.
    if (finding && cluster.unorderedAction === null) throw new Violation(HISTORY_RULES[finding.rule], finding.message);
  }

  onAgent(host: ManagedHost, { resource, operation, notify }: OperationInFlight, ending: AgentEnding | null): void {
    const place = { node: host.name, resource };
    const key = `${host.name} ${resource}`;
    const isLaunched = ending?.status !== 'not-launched' && ending?.status !== 'not-installed';
    if (isLaunched) this.#unlaunched.delete(key);
    else this.#unlaunched.set(key, { node: host.name, resource: resource.split(':')[0] ?? resource });
    this.#noteUnmanaged();
    if (!isLaunched) return;
    if (ending === null) {
      if (operation === 'monitor') return;
      this.#running.set(key, operation);
      const notification = notify?.event && { notification: `${notify.event.type}-${notify.event.operation}` };
      return this.#log({ type: 'begin', ...place, operation, ...notification });
    }
    // A canceled probe says nothing about the resource.
    if (operation === 'monitor' ? ending.status === 'cancelled' : !this.#running.delete(key)) return;
    this.#log({ type: 'end', ...place, operation, exitCode: ending.status === 'done' ? ending.exitCode : null });
  }

  onActive({ name, agents }: ManagedHost, thing: string, isActive: boolean): void {
    const resources = agents?.namesOf(thing) ?? [];
    if (isActive || resources.some((resource) => ENDING.includes(this.#running.get(`${name} ${resource}`)))) return;
    for (const resource of resources) this.#log({ type: 'crash', node: name, resource });
  }

  onPowerLoss({ name }: ManagedHost): void {
    for (const known of [this.#running, this.#unlaunched])
      for (const key of known.keys()) if (key.startsWith(`${name} `)) known.delete(key);
    this.#log({ type: 'node-lost', node: name });
  }

  onRecovered(): void {
    if (this.#cluster.hosts.every(({ hasTakenPart }) => !hasTakenPart)) this.#log({ type: 'managers-lost' });
  }

  onStep(host: ManagedHost, { type }: InputBody): void {
    const core = host.manager?.core;
    if (!core?.configuration) return;
    const { document } = core.state.committed;
    if (this.#documents.get(host) !== document) this.#configure(document);
    this.#documents.set(host, document);
    if (type === 'plan') return;
    for (const each of this.#cluster.hosts) this.#noteQuorum(each);
  }

  #configure(document: string): void {
    if (document !== this.#document) this.#log({ type: 'configuration', document });
    this.#document = document;
  }

  /** A node counts as quorate again only after the operations that it began without quorum have ended. */
  #noteQuorum(host: ManagedHost): void {
    const { name, manager, agents } = host;
    const isQuorate =
      this.#cluster.canWrite(host) &&
      !this.#isMissedByShutdown(host) &&
      (manager?.core.quorate ?? !this.#inquorate.has(name));
    if (isQuorate !== this.#inquorate.has(name) || (isQuorate && agents?.isBusy)) return;
    if (isQuorate) this.#inquorate.delete(name);
    else this.#inquorate.add(name);
    this.#log({ type: 'quorum', node: name, isQuorate });
  }

  #isMissedByShutdown({ name, isPowered }: ManagedHost): boolean {
    return (
      isPowered &&
      this.#cluster.hosts.some(({ manager, hasTakenPart }) => {
        const nodes = hasTakenPart ? (manager?.core.state.nodes ?? []) : [];
        return (
          nodes.some(({ condition }) => condition === 'leaving') &&
          nodes.some((node) => node.name === name && ['lost', 'pending', 'left'].includes(node.condition))
        );
      })
    );
  }

  /** Managers learn of a change at different times, so an instance is unmanaged while any of them thinks so. */
  #noteUnmanaged(): void {
    const { hosts } = this.#cluster;
    const instances = new Map(this.#unlaunched);
    for (const { manager } of hosts)
      for (const { name: node } of hosts)
        for (const resource of manager ? unmanagedResources(manager.core, node) : [])
          instances.set(`${node} ${resource}`, { resource, node });
    const unmanaged = JSON.stringify([...instances.keys()].toSorted());
    if (unmanaged !== this.#unmanaged) this.#log({ type: 'unmanaged', instances: [...instances.values()] });
    this.#unmanaged = unmanaged;
  }

  onLook(): void {
    this.#settledLooks = this.#settledCore() ? this.#settledLooks + 1 : 0;
    // A result that is still on its way to the managers has arrived by the second look.
    if (this.#settledLooks === 2) this.atRest();
  }

  atRest(): void {
    const core = this.#settledCore();
    if (!core) return;
    this.#configure(core.state.committed.document);
    this.#noteUnmanaged();
    this.#log({ type: 'settled' });
  }

  /** Returns a manager if all managers are settled and have a true view of the nodes. */
  #settledCore(): ManagerCore | undefined {
    const { hosts } = this.#cluster;
    const present = hosts.filter(({ ring, agents }) => ring.isUp || (agents && agents.active.size > 0));
    const isSettled = ({ answers, agents, manager }: ManagedHost): boolean => {
      if (!answers || agents?.isBusy || !manager?.core.quorate || !manager.core.mayStartNewResources) return false;
      const { settled, nodes } = manager.core.state;
      const isPresent = (name: string): boolean => present.some((host) => host.name === name);
      return (
        settled &&
        nodes.every((node) => (isPresent(node.name) ? isOnline(node) : ['fenced', 'left'].includes(node.condition)))
      );
    };
    return present.every(isSettled) ? present[0]?.manager?.core : undefined;
  }
}

function unmanagedResources(core: ManagerCore, node: string): readonly string[] {
  const managed = managedResources(core, node);
  const placed = core.configuration ? placedPrimitives(core.configuration) : [];
  return placed.map(({ primitive }): string => primitive.id).filter((id) => !managed.includes(id));
}
