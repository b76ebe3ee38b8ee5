/** Checks that a reachable node is asked to stop its resources instead of being fenced. */
import type { ClusterCommand, Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from './checker.ts';
import { UnfitHosts } from './unfit-hosts.ts';

/** A node that is still in the ring may be fenced once its manager has been down or stalled for this long. */
const MANAGER_RETURNS_MS = 45_000;
/** How long a booting host has to join before it may be fenced. */
const BOOT_MS = 60_000;
/**
 * Fencing a node within this time after it rejoined the ring is not a violation, because the decision may predate its
 * return.
 */
const SETTLED_MS = 2000;

/** Error codes that mean that an operator's request may take effect despite the error. */
const CARRIED_OUT = ['NYX_CLUSTER_OUTCOME_UNKNOWN', 'NYX_CLUSTER_NOT_DURABLE'];

/** True if the operator's command explicitly fences a node. */
const requestsFencing = (
  command: ClusterCommand,
): command is Extract<ClusterCommand, { type: 'fence' | 'test-failover' | 'measure-fencing' }> =>
  command.type === 'fence' || command.type === 'test-failover' || command.type === 'measure-fencing';

export class NoNeedlessFencing implements ManagedChecker {
  readonly property = 'a reachable node is fenced only for a failed stop, or as unfit during an outage';
  readonly needsNoFencingOnFailure = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #unfit: UnfitHosts;
  readonly #wanted = new Set<string>();
  /** When each host last lost power. */
  readonly #powerLossMs = new Map<ManagedHost, number>();
  /**
   * When a power loss last left no ring daemon running on any host. The cluster may have forgotten node failures from
   * before that time.
   */
  #allDownMs = 0;
  /** For each pair of hosts, the time since which they have been in the same ring without interruption. */
  readonly #togetherSinceMs = new Map<string, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
    this.#unfit = new UnfitHosts(cluster);
  }

  onPowerLoss(host: ManagedHost): void {
    const { hosts, queue } = this.#cluster;
    this.#powerLossMs.set(host, queue.nowMs);
    if (!hosts.some(({ ring }) => ring.isUp)) this.#allDownMs = queue.nowMs;
  }

  onAnswer(request: OperatorRequest): void {
    const { command } = request;
    const code = refusalOf(request);
    if (requestsFencing(command) && (code === null || CARRIED_OUT.includes(code))) this.#wanted.add(command.node);
  }

  onLook(): void {
    this.#unfit.onLook();
    for (const host of this.#cluster.hosts) this.#noteCompany(host);
  }

  /**
   * Updates which hosts share a ring on every membership change, because the periodic check could miss a brief
   * separation.
   */
  onStep(host: ManagedHost, input: InputBody, { witness }: Effects): void {
    this.#unfit.onStep(host, input);
    if (input.type === 'membership') this.#noteCompany(host);
    // The manager repeats an order only to learn whether the reset is overdue.
    if (!witness.some(({ kind }) => kind === 'reset') || this.#cluster.watchdogs.isResetOrdered(host)) return;
    for (const peer of this.#cluster.hosts)
      if (peer !== host) this.onFencing(peer, { target: host.name, action: 'off' });
  }

  #noteCompany(host: ManagedHost): void {
    for (const other of this.#cluster.hosts) {
      const key = `${host.name} ${other.name}`;
      if (!this.#areTogether(host, other)) this.#togetherSinceMs.delete(key);
      else if (!this.#togetherSinceMs.has(key)) this.#togetherSinceMs.set(key, this.#cluster.queue.nowMs);
    }
  }

  onFencing(host: ManagedHost, { target }: FenceOrder): void {
    this.evaluations++;
    const reason = this.#needless(host, this.#cluster.host(target));
    if (reason !== null) throw new Violation(this.property, `${host.name} is fencing ${target}, ${reason}`);
  }

  #areTogether(host: ManagedHost, other: ManagedHost): boolean {
    const members = host.ring.body?.membership.view().configuration.members;
    return (
      members?.some(({ node, incarnation }) => node === other.id && incarnation === other.ring.incarnation) ?? false
    );
  }

  #needless(host: ManagedHost, target: ManagedHost): string | null {
    const { nowMs } = this.#cluster.queue;
    if (this.#wasAskedFor(target) || !target.isPowered) return null;
    // If a stop failed, the resource is still running and only fencing can stop it.
    if (target.hasLeft && target.agents?.stopFailed.size === 0) {
      const absent = host.ring.body?.membership.view().absent;
      const isKnown = absent?.some(({ node, state }) => node === target.id && state === 'left');
      return isKnown ? 'which it knows has shut down gracefully' : null;
    }
    if (!target.ring.isUp) {
      const isBooting = !target.hasStartedRing && nowMs - target.poweredSinceMs < BOOT_MS;
      // A node that saw the target fail cannot know that the target is already booting.
      const isMissed = (this.#powerLossMs.get(target) ?? 0) > this.#allDownMs;
      return isBooting && !isMissed ? 'which has only just been powered on' : null;
    }
    if (!this.#areTogether(host, target)) return null;
    const sinceMs = this.#togetherSinceMs.get(`${host.name} ${target.name}`) ?? nowMs;
    if (nowMs - sinceMs < SETTLED_MS || target.agents?.stopFailed.size !== 0) return null;
    if (this.#unfit.mayBeFenced(target)) return null;
    if (target.answers) return 'which is in its ring and responding';
    const awayMs = nowMs - (target.awaySinceMs ?? target.manager?.stalledSinceMs ?? nowMs);
    return awayMs < MANAGER_RETURNS_MS ? `whose manager has been down for only ${awayMs.toFixed(0)} ms` : null;
  }

  #wasAskedFor(target: ManagedHost): boolean {
    return (
      this.#wanted.has(target.name) ||
      this.#cluster.requests.some(({ command, answer }) => {
        return requestsFencing(command) && command.node === target.name && answer === null;
      })
    );
  }
}
