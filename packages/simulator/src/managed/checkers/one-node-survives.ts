/** Checks that two nodes never power each other off. A device executes an order even if its sender is dead by then. */
import { isFencingRequested } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { HostAgents } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

/** One boot of a host. Each boot has its own agents. */
type Boot = HostAgents;

export class OneNodeSurvives implements ManagedChecker {
  readonly property = 'one node survives: two nodes never power each other off';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #senders = new WeakMap<FenceOrder, { readonly name: string; readonly boot: Boot }>();
  /** For each boot that fencing has ended, the boot that sent the order. */
  readonly #endedBy = new WeakMap<Boot, Boot>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onFencing({ name, agents, manager }: ManagedHost, order: FenceOrder): void {
    const state = manager?.core.state;
    const isLost = state?.nodes.some((node) => node.name === order.target && node.condition === 'lost');
    // An operator's `nyxctl node fence` of a lost node does not wait for a turn. That is a documented exception.
    if (isLost && state && isFencingRequested(state, order.target)) return;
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
