/** Decides from the true state of the hosts whether a member may be fenced as unfit. Part of guarantee 2. */
import { type InputBody, placedPrimitives } from '@nyx/crm/core';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { servesOn } from './true-verdict.ts';

/** A node retests an agent every 3 s, so the DC can miss a repair for about that long. */
const UNNOTICED_MS = 4000;

export class UnfitHosts {
  readonly #cluster: ManagedCluster;
  /** When each host was last unfit while a resource was down or its writes waited. */
  readonly #obstructedMs = new Map<ManagedHost, number>();
  readonly #frozen = new Set<ManagedHost>();
  #claimedMs = Number.NEGATIVE_INFINITY;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (input.type === 'submit' && input.command.type === 'claim-promotion')
      this.#claimedMs = this.#cluster.queue.nowMs;
    if (input.type !== 'copies') return;
    if (input.copies.some(({ frozen }) => frozen)) this.#frozen.add(host);
    else this.#frozen.delete(host);
  }

  onLook(): void {
    const { hosts, queue } = this.#cluster;
    for (const host of hosts) {
      if (!host.isPowered) this.#frozen.delete(host);
      const lacksAgent = host.unlaunchable.size + host.missingAgents.size + host.missingSecrets.size > 0;
      if (host.isFit && !lacksAgent) continue;
      const isWriteWaiting = this.#frozen.size > 0 || queue.nowMs - this.#claimedMs < UNNOTICED_MS;
      if (isWriteWaiting || (lacksAgent && this.#isAnyDown(host))) this.#obstructedMs.set(host, queue.nowMs);
    }
  }

  #isAnyDown({ manager }: ManagedHost): boolean {
    const configuration = manager?.core.configuration;
    return (configuration ? placedPrimitives(configuration) : []).some(
      (placed) => !this.#cluster.hosts.some((host) => servesOn(host, placed)),
    );
  }

  mayBeFenced(target: ManagedHost): boolean {
    this.onLook();
    const atMs = this.#obstructedMs.get(target);
    return atMs !== undefined && this.#cluster.queue.nowMs - atMs < UNNOTICED_MS;
  }
}
