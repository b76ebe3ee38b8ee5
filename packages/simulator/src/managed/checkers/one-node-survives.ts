/**
 * Checks that of two nodes, one that can serve survives.
 *
 * They never power each other off; a device executes an order even if its sender is dead by then. And a node that is giving
 * up its services neither fences nor locks out a successor that has not had its turn. The managers supply only the committed
 * settings, the agents' bans and failures, the fencing requests and the arbitration terms.
 */
import {
  type Effects,
  type InputBody,
  isFencingRequested,
  type ManagerCore,
  onFailOf,
  placedPrimitives,
} from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { HostAgents } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import { type ManagedChecker, managedResources, type OperatorRequest, refusalOf } from './checker.ts';
import { hasRoleOn } from './world-history.ts';

/** One boot of a host. Each boot has its own agents. */
type Boot = HostAgents;

/** How long the managers may take to learn that a host could serve. */
const NOTICED_MS = 1000;

/** True if an agent has banned a resource from the node, or has failed there with `on-fail: standby`. */
const isBarredByAgents = ({ state, configuration }: ManagerCore, name: string): boolean =>
  state.agentAttributes.some(({ scope, owner }) => scope === 'ban' && owner === name) ||
  state.instances.some(
    ({ node, resource, failures }) =>
      node === name &&
      failures.some(({ latest }) => configuration && onFailOf(configuration, resource, latest) === 'standby'),
  );

export class OneNodeSurvives implements ManagedChecker {
  readonly property = 'of two nodes, one that can serve survives';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #senders = new WeakMap<FenceOrder, { readonly name: string; readonly boot: Boot }>();
  /** For each boot that fencing has ended, the boot that sent the order. */
  readonly #endedBy = new WeakMap<Boot, Boot>();
  /** The managers that have been told to shut down, and those that have been told of a network failure. */
  readonly #leaving = new WeakSet<ManagerProcess>();
  readonly #impaired = new WeakSet<ManagerProcess>();
  /** The hosts that could serve while both were in contact and ever since, and that have not had a turn. */
  readonly #successors = new Map<ManagedHost, { readonly sinceMs: number; metMs: number }>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  #isDeparting({ name, manager }: ManagedHost): boolean {
    return (
      manager !== null &&
      (this.#leaving.has(manager) || manager.core.state.committed.attributes[name]?.standby === true)
    );
  }

  #canSucceed(host: ManagedHost, peer: ManagedHost): boolean {
    const { manager } = host;
    const configuration = manager?.core.configuration;
    if (!manager || configuration?.nodes.length !== 2 || !host.answers || !peer.answers || !host.hasTakenPart)
      return false;
    if (!host.isFit || this.#impaired.has(manager) || this.#isDeparting(host)) return false;
    const all = placedPrimitives(configuration);
    const isRestricted =
      manager.core.state.committed.overrides.length > 0 ||
      isBarredByAgents(manager.core, host.name) ||
      managedResources(manager.core, peer.name).length < all.length ||
      configuration.constraints.some((each) => each.kind === 'location' && each.nodes !== peer.name && each.score < 0);
    const hasReplicas = all.every(
      ({ clone, primitive }) => !clone?.promotion || hasRoleOn(host, primitive.id, 'active'),
    );
    return all.length > 0 && !isRestricted && hasReplicas && this.#cluster.canWrite(host);
  }

  onLook(): void {
    const { hosts, ring, queue } = this.#cluster;
    for (const host of hosts.length === 2 ? hosts : []) {
      const peer = hosts.find((each) => each !== host) ?? host;
      const paths = [ring.network.passes(host.id, peer.id), ring.network.passes(peer.id, host.id)];
      const areTogether = !paths.includes(false) && host.manager?.sees(peer.id) && peer.hasTakenPart;
      const sinceMs = this.#successors.get(host)?.sinceMs ?? queue.nowMs;
      // A node that has contact with its lost peer starts its wait again, and can so miss its turn.
      if (!this.#canSucceed(host, peer) || (!areTogether && !paths.includes(false))) this.#successors.delete(host);
      else if (areTogether) this.#successors.set(host, { sinceMs, metMs: queue.nowMs });
    }
  }

  onAnswer(request: OperatorRequest): void {
    const { manager } = this.#cluster.host(request.host);
    if (manager && request.command.type === 'leave' && refusalOf(request) === null) this.#leaving.add(manager);
    // The peer of a node that has announced a restart waits for it instead of taking its turn.
    if (request.command.type === 'announce-restart') this.#successors.clear();
  }

  onStep(host: ManagedHost, input: InputBody, { send, witness }: Effects): void {
    const { manager } = host;
    if (manager && input.type === 'shut-down') this.#leaving.add(manager);
    if (manager && input.type === 'network-failure' && input.failure) this.#impaired.add(manager);
    if (send.some((body) => body.type === 'fencing' && body.step === 'no-device')) this.#successors.delete(host);
    if (!manager || !witness.some(({ kind }) => kind === 'read')) return;
    const { nodes, arbitration } = manager.core.state;
    if (!nodes.some(({ condition }) => condition === 'lost')) return;
    if (arbitration?.terms.castingVote === null && !arbitration.change) this.#checkTurn(host, 'tries to win');
    else this.#successors.clear();
  }

  /** Checks the first attempt of either host to exclude the other. */
  #checkTurn(host: ManagedHost, what: string): void {
    this.onLook();
    this.#successors.delete(host);
    for (const [successor, { sinceMs, metMs }] of this.#successors) {
      if (!this.#isDeparting(host) || metMs - sinceMs < NOTICED_MS) continue;
      throw new Violation(
        this.property,
        `${host.name} is giving up its services, but ${what} before ${successor.name}`,
      );
    }
    this.#successors.clear();
  }

  onFencing(host: ManagedHost, order: FenceOrder): void {
    const { name, agents, manager } = host;
    const state = manager?.core.state;
    const isLost = state?.nodes.some((node) => node.name === order.target && node.condition === 'lost');
    // An operator's `nyxctl node fence` of a lost node does not wait for a turn. That is a documented exception.
    if (isLost && state && isFencingRequested(state, order.target)) return;
    if (isLost && !state?.arbitration?.terms.witness) this.#checkTurn(host, 'fences');
    if (agents) this.#senders.set(order, { name, boot: agents });
  }

  onPowerCut(order: FenceOrder): void {
    const sender = this.#senders.get(order);
    const victim = this.#cluster.host(order.target).agents;
    if (!sender || !victim) return;
    this.evaluations++;
    this.#endedBy.set(victim, sender.boot);
    if (this.#endedBy.get(sender.boot) === victim)
      throw new Violation(
        this.property,
        `${order.target} has powered off ${sender.name}, whose order now powers it off`,
      );
  }
}
