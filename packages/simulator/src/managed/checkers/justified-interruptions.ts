/**
 * Checks guarantee 25 on a site: each interruption of a working service has one of the listed reasons, and no optional
 * move is undone or repeated unless something new has happened.
 */
import type { OperationInFlight } from '@nyx/crm/core';
import { entryOf, Violation } from '../../checkers/checker.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { Occasion } from '../world/site-agents.ts';
import { isPinnedTo, partsOf, type SiteService } from '../world/sites.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from './checker.ts';
import type { SiteFacts } from './site-facts.ts';
import { hasFailed } from './true-failures.ts';

interface Reason {
  /** True if the service could go on working where it is, and no operator wants it to go. */
  readonly isOptional: boolean;
  /** The priority of the service for whose sake an optional move is made. It can displace several others in a chain. */
  readonly priority: number;
}

const FORCED: Reason = { isOptional: false, priority: Infinity };

/** An operation can begin this long after the plan that decided it has become outdated. */
export const DISPATCH_MS = 200;

export class InterruptionsAreJustified implements ManagedChecker {
  readonly property = 'a working service is interrupted only for a reason, and no optional move is undone';
  evaluations = 0;
  /** The services that an operator has asked to move, until the cluster is at rest. */
  readonly moved = new Map<OperatorRequest, SiteService>();
  readonly #cluster: ManagedCluster;
  readonly #facts: SiteFacts;
  /** The services whose interruption has begun, until one of their parts starts again. */
  readonly #leaving = new Map<SiteService, Reason>();
  /** The hosts that each service has left in an optional move, since the last fault, command or score. */
  readonly #left = new Map<SiteService, Set<ManagedHost>>();
  /** For each such service that worked completely, the replicas whose first scores it should have awaited, as `HOST VOLUME`. */
  readonly #awaited = new Map<SiteService, ReadonlySet<string>>();
  /** Until when each service may be interrupted for a reason that has just ended. */
  readonly #excusedUntilMs = new Map<SiteService, number>();

  constructor(cluster: ManagedCluster, facts: SiteFacts) {
    this.#cluster = cluster;
    this.#facts = facts;
  }

  /**
   * Call this just before a score changes. The score does not excuse the return of a service that should have waited for it:
   * a first score that was pending when the service left, or one from the same operation as the score for which it left.
   */
  expectScore({ name }: ManagedHost, volume: string, occasion: Occasion): void {
    this.expectChange((service) => {
      const awaited = this.#awaited.get(service);
      if (!awaited || occasion === 'other') return true;
      return occasion === 'first' && !awaited.has(`${name} ${volume}`);
    });
  }

  /** Call this just before each fault, repair and command. */
  expectChange(isNewsFor: (service: SiteService) => boolean = () => true): void {
    for (const service of this.#facts.site) {
      if (isNewsFor(service)) this.#left.delete(service);
      const host = this.#facts.hostOf(service);
      if (host && this.#reasonFor(service, host, []))
        this.#excusedUntilMs.set(service, this.#cluster.queue.nowMs + DISPATCH_MS);
    }
  }

  onAgent(_host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    if (ending && hasFailed(operation, ending)) this.expectChange();
  }

  onAnswer(request: OperatorRequest): void {
    if (refusalOf(request) !== null) this.moved.delete(request);
  }

  onLook(): void {
    const isAtRest = ({ agents, manager }: ManagedHost): boolean =>
      !agents?.isBusy &&
      (!manager || (manager.core.state.settled && manager.core.state.committed.overrides.length === 0));
    if (!this.#cluster.hosts.every(isAtRest)) return;
    for (const request of this.moved.keys()) if (request.answer !== null) this.moved.delete(request);
    this.#leaving.clear();
  }

  onOperation(host: ManagedHost, { kind, resource }: OperationInFlight): void {
    const service = this.#facts.site.find((each) => [...partsOf(each), ...each.volumes].includes(resource));
    if (!service) return;
    const index = partsOf(service).indexOf(resource);
    if (kind === 'start' && index >= 0) this.#onStart(service, host);
    const isInterrupting = kind === (index < 0 ? 'demote' : 'stop');
    if (isInterrupting && Math.max(index, 0) < this.#facts.working(service, host)) this.#onInterruption(service, host);
  }

  #onStart(service: SiteService, host: ManagedHost): void {
    this.#leaving.delete(service);
    if (this.#left.get(service)?.has(host))
      throw new Violation(
        this.property,
        `${service.id} returns to ${host.name}, but nothing has changed since it left`,
      );
  }

  #onInterruption(service: SiteService, host: ManagedHost): void {
    if (this.#leaving.has(service)) return;
    this.evaluations++;
    const { hosts, queue } = this.#cluster;
    const isOutdated =
      queue.nowMs <= (this.#excusedUntilMs.get(service) ?? -1) ||
      hosts.some((peer) => !peer.isPowered && host.manager?.sees(peer.id));
    const reason = this.#reasonFor(service, host, []);
    if (reason === null && !isOutdated)
      throw new Violation(this.property, `${service.id} works on ${host.name}, and is interrupted without a reason`);
    this.#leaving.set(service, reason ?? FORCED);
    if (!reason?.isOptional || isOutdated) return;
    entryOf(this.#left, service, () => new Set<ManagedHost>()).add(host);
    // A service that is down in part does not wait for the others.
    if (this.#facts.working(service, host) < partsOf(service).length) this.#awaited.delete(service);
    else this.#awaited.set(service, new Set(hosts.flatMap((each) => this.#pendingScoresOn(each))));
  }

  #pendingScoresOn(host: ManagedHost): readonly string[] {
    return this.#facts.site.flatMap((service) =>
      service.volumes.flatMap((id) => (this.#facts.isPending(service, host, id) ? `${host.name} ${id}` : [])),
    );
  }

  /** True if the service is leaving the host, or has a reason to. */
  mayLeave(service: SiteService, host: ManagedHost): boolean {
    return this.#leaving.has(service) || this.#reasonFor(service, host, []) !== null;
  }

  /** `asking` are the services whose own reason depends on this one, and so cannot be its reason. */
  #reasonFor(service: SiteService, host: ManagedHost, asking: readonly SiteService[]): Reason | null {
    if (this.#mustLeave(service, host)) return FORCED;
    const others = [...this.#facts.separatedFrom(service), ...(service.onReplicaOf ? [service.onReplicaOf] : [])];
    const reasons = others
      .filter((other) => !asking.includes(other))
      .flatMap((other) => this.#reasonFrom(other, service, host, [...asking, service]) ?? []);
    if (this.#prefersAnother(service, host)) reasons.push({ isOptional: true, priority: service.priority });
    return reasons.toSorted((left, right) => right.priority - left.priority)[0] ?? null;
  }

  /** True for a command, a veto of a volume's agent, a promoted replica, lost clients, and a failed part that another node could run. */
  #mustLeave(service: SiteService, host: ManagedHost): boolean {
    const facts = this.#facts;
    if (facts.lacksReplica(service, host)) return true;
    if (facts.isAvoided(host) && facts.hosts.some((to) => !facts.isAvoided(to) && facts.reach(service, to, 'most') > 0))
      return true;
    const here = facts.reach(service, host, 'least');
    const isMoved = [...this.moved.values()].includes(service);
    return isMoved || here === 0 || facts.hosts.some((to) => to !== host && facts.reach(service, to, 'most') > here);
  }

  #prefersAnother(service: SiteService, host: ManagedHost): boolean {
    const facts = this.#facts;
    const working = facts.working(service, host);
    const hold = facts.attraction(service, host) + service.stickiness * working;
    return facts.hosts.some(
      (to) => to !== host && facts.isReady(service, to, Math.max(working, 1)) && facts.attraction(service, to) > hold,
    );
  }

  /** Returns the reason that `other` gives `service` to leave the host, which the two cannot share. */
  #reasonFrom(
    other: SiteService,
    service: SiteService,
    host: ManagedHost,
    asking: readonly SiteService[],
  ): Reason | null {
    const facts = this.#facts;
    const from = facts.hostOf(other);
    const working = from ? facts.working(other, from) : 0;
    const own = this.#leaving.get(other) ?? (from && working > 0 ? this.#reasonFor(other, from, asking) : FORCED);
    // The promotion alone ends a replica, even if the rest of its service cannot start.
    if (service.onReplicaOf === other) return own && FORCED;
    if (own === null || facts.reach(other, host, 'most') === 0) return null;
    const yields = service.separateFrom === other;
    if (yields && !own.isOptional) return FORCED;
    const priority = own.isOptional ? Math.max(own.priority, other.priority) : other.priority;
    if (priority < service.priority) return null;
    if ([...this.moved.values()].includes(other)) return FORCED;

    const elsewhere = facts.hosts.filter((each) => each !== host);
    const count = Math.max(facts.working(service, host), 1);
    const hasDestination = elsewhere.some((to) => facts.isReady(service, to, count));
    const isDue = yields
      ? facts.isReady(other, host, Math.max(working, 1)) &&
        (hasDestination || !elsewhere.some((to) => facts.isPreparing(service, to)))
      : hasDestination && !isPinnedTo(service, host.name) && !facts.hosts.some((on) => facts.isPreparing(other, on));
    return isDue ? { isOptional: true, priority } : null;
  }
}
