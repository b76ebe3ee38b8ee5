/** A node that can be asked is asked, and not switched off. */
import type { ClusterCommand, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from './checker.ts';

/** A manager that has ended is back within this, or somebody has to act. */
const MANAGER_RETURNS_MS = 45_000;
/** A host that was switched on has so long to be heard of. */
const BOOT_MS = 60_000;
/** Who was lost a moment ago may be isolated though it is back: the order was given before. */
const SETTLED_MS = 2000;

/** Refusals of requests that may be carried out all the same. */
const CARRIED_OUT = ['NYX_CLUSTER_OUTCOME_UNKNOWN', 'NYX_CLUSTER_NOT_DURABLE'];

/** Somebody asks for an isolation. */
const asksForIsolation = (
  command: ClusterCommand,
): command is Extract<ClusterCommand, { type: 'fence' | 'rehearse' }> =>
  command.type === 'fence' || command.type === 'rehearse';

export class OnlyTheUnreachableAreIsolated implements ManagedChecker {
  readonly property = 'no node is isolated that can be talked to and has stopped all that it should';
  readonly needsLenience = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #wanted = new Set<string>();
  /** When each host last lost its power. */
  readonly #powerLossMs = new Map<ManagedHost, number>();
  /** When last nobody's ring ran: what was known before may be known to nobody now. */
  #nobodyMs = 0;
  /** By host: since when it has been in one ring with each other, without a break. */
  readonly #togetherSinceMs = new Map<string, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onPowerLoss(host: ManagedHost): void {
    const { hosts, queue } = this.#cluster;
    this.#powerLossMs.set(host, queue.nowMs);
    if (!hosts.some(({ ring }) => ring.isUp)) this.#nobodyMs = queue.nowMs;
  }

  onAnswer(request: OperatorRequest): void {
    const { command } = request;
    const code = refusalOf(request);
    if (asksForIsolation(command) && (code === null || CARRIED_OUT.includes(code))) this.#wanted.add(command.node);
  }

  onLook(): void {
    for (const host of this.#cluster.hosts) this.#noteCompany(host);
  }

  /** A short break of a ring is over before the next look. */
  onStep(host: ManagedHost, { type }: InputBody): void {
    if (type === 'membership') this.#noteCompany(host);
  }

  #noteCompany(host: ManagedHost): void {
    for (const other of this.#cluster.hosts) {
      const key = `${host.name} ${other.name}`;
      if (!this.#areTogether(host, other)) this.#togetherSinceMs.delete(key);
      else if (!this.#togetherSinceMs.has(key)) this.#togetherSinceMs.set(key, this.#cluster.queue.nowMs);
    }
  }

  onIsolation(host: ManagedHost, { target }: FenceOrder): void {
    this.evaluations++;
    const reason = this.#needless(host, this.#cluster.host(target));
    if (reason !== null) throw new Violation(this.property, `${host.name} isolates ${target}, ${reason}`);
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
    // What could not be stopped runs on, and nothing else ends it.
    if (target.hasLeft && target.agents?.stopFailed.size === 0) {
      const absent = host.ring.body?.membership.view().absent;
      const isKnown = absent?.some(({ node, state }) => node === target.id && state === 'left');
      return isKnown ? 'which it knows to have taken leave in order' : null;
    }
    if (!target.ring.isUp) {
      const isBooting = !target.hasStartedRing && nowMs - target.poweredSinceMs < BOOT_MS;
      // Who has heard of its death cannot tell that it is on its way back.
      const isMissed = (this.#powerLossMs.get(target) ?? 0) > this.#nobodyMs;
      return isBooting && !isMissed ? 'which was switched on a moment ago' : null;
    }
    if (!this.#areTogether(host, target)) return null;
    const sinceMs = this.#togetherSinceMs.get(`${host.name} ${target.name}`) ?? nowMs;
    if (nowMs - sinceMs < SETTLED_MS || target.agents?.stopFailed.size !== 0) return null;
    if (target.answers) return 'which is in its ring and answers';
    const awayMs = nowMs - (target.awaySinceMs ?? target.manager?.stalledSinceMs ?? nowMs);
    return awayMs < MANAGER_RETURNS_MS ? `whose manager has been away for ${awayMs.toFixed(0)} ms` : null;
  }

  #wasAskedFor(target: ManagedHost): boolean {
    return (
      this.#wanted.has(target.name) ||
      this.#cluster.requests.some(({ command, answer }) => {
        return asksForIsolation(command) && command.node === target.name && answer === null;
      })
    );
  }
}
