/**
 * Says where the services of a site run and could run. It goes by the hosts, the agents and the operator's commands, and
 * shares no code with the scheduler.
 */
import { type Effects, type InputBody, type OperationInFlight, reportingOf } from '@nyx/crm/core';
import { entryOf } from '../../checkers/checker.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { SiteAgents } from '../world/site-agents.ts';
import { clonesOf, partsOf, type Site, type SiteService } from '../world/sites.ts';
import type { ManagedChecker } from './checker.ts';
import { hasFailed, placedOn } from './true-failures.ts';

/** The attribute with which a node reports that clients have reached only other nodes for some time, and what that weighs. */
const AVOIDED = '#service-network-avoided';
const REACH_SCORE = 100_000;

/** What the agent of one primitive has done on one host. Failures count since the last cleanup. */
interface Instance {
  /** True from the end of a successful start until a stop begins. */
  isStarted: boolean;
  isProbed: boolean;
  failures: number;
  /** How many promotions in a row have failed. */
  failedPromotions: number;
  /** False after a boot or a successful start. Whether the earlier failures still ban the node depends on retries and other hosts. */
  hasFailedLately: boolean;
}

type Entry = ReturnType<typeof reportingOf>['journal'][number];

/** A cleanup clears all failures, and the recovery of a host's network clears those that it may have caused. */
const clearsFailures = ({ code, node, parameters }: Entry, host: string, id: string): boolean =>
  code === 'failures-cleared' ||
  (code === 'network-recovered' && node === host && [parameters.resources].flat().includes(id));

export class SiteFacts implements ManagedChecker {
  readonly property = 'the true state of a site is recorded';
  evaluations = 1;
  readonly site: Site;
  readonly hosts: readonly ManagedHost[];
  /** The names of the hosts in standby. */
  readonly standby = new Set<string>();
  /** The hosts that clients cannot reach. */
  readonly unreached = new Set<ManagedHost>();
  /** Called just before a host begins to be avoided for that reason. */
  onAvoided = (): void => {};
  readonly #avoided = new Set<ManagedHost>();
  readonly #agents: SiteAgents;
  readonly #instances = new Map<ManagedHost, Map<string, Instance>>();
  #seenSeq = 0;

  constructor({ hosts }: ManagedCluster, site: Site, agents: SiteAgents) {
    this.site = site;
    this.hosts = hosts;
    this.#agents = agents;
  }

  instance(host: ManagedHost, id: string): Instance {
    return entryOf(
      entryOf(this.#instances, host, () => new Map<string, Instance>()),
      id,
      () => ({ isStarted: false, isProbed: false, failures: 0, failedPromotions: 0, hasFailedLately: false }),
    );
  }

  onAgent(host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    const { kind, resource } = operation;
    const instance = this.instance(host, resource);
    if (kind === 'stop') instance.isStarted = false;
    if (ending === null) return;
    const isFailure = hasFailed(operation, ending);
    if (kind === 'probe') instance.isProbed = true;
    if (kind === 'start') Object.assign(instance, { isStarted: !isFailure, hasFailedLately: isFailure });
    if (kind === 'promote') instance.failedPromotions = isFailure ? instance.failedPromotions + 1 : 0;
    if (!isFailure) return;
    instance.failures += kind === 'start' ? Infinity : 1;
    instance.hasFailedLately = true;
  }

  onPowerLoss(host: ManagedHost): void {
    this.unreached.delete(host);
    this.#avoided.delete(host);
    for (const instance of this.#instances.get(host)?.values() ?? [])
      Object.assign(instance, {
        isStarted: false,
        isProbed: false,
        failedPromotions: 0,
        hasFailedLately: false,
      });
  }

  /** A cleanup takes effect when it is logged. An operation that fails between that and the answer still counts. */
  onStep(host: ManagedHost, _input: InputBody, { send }: Effects): void {
    const { manager } = host;
    for (const { name, value } of send.flatMap((body) => (body.type === 'attributes' ? body.changes : [])))
      if (name === AVOIDED) this.#noteAvoidance(host, value !== null && this.unreached.has(host));
    const journal = manager ? reportingOf(manager.core.state).journal : [];
    const news = journal.slice(journal.findLastIndex(({ seq }) => seq <= this.#seenSeq) + 1);
    this.#seenSeq = news.at(-1)?.seq ?? this.#seenSeq;
    for (const entry of news)
      for (const [{ name }, instances] of this.#instances)
        for (const [id, instance] of instances)
          if (clearsFailures(entry, name, id))
            Object.assign(instance, { failures: 0, failedPromotions: 0, hasFailedLately: false });
  }

  #noteAvoidance(host: ManagedHost, isAvoided: boolean): void {
    if (!isAvoided) return void this.#avoided.delete(host);
    this.onAvoided();
    this.#avoided.add(host);
  }

  /** True if clients cannot reach the host, and its manager has waited long enough for that to end. */
  isAvoided(host: ManagedHost): boolean {
    return this.#avoided.has(host);
  }

  isAvailable(host: ManagedHost): boolean {
    return host.hasTakenPart && !this.standby.has(host.name);
  }

  /** True if the primitive has started on the host, and has neither crashed nor begun to stop. */
  runs(host: ManagedHost, id: string): boolean {
    return this.instance(host, id).isStarted && host.agents?.active.has(id) === true;
  }

  scoreOf(host: ManagedHost, volume: string): number | null {
    return this.#agents.replica(host, volume).score;
  }

  allowsPromotion(host: ManagedHost, volume: string): boolean {
    return (this.scoreOf(host, volume) ?? -1) >= 0;
  }

  /** True if the service follows a replica, and the host has the primary. */
  lacksReplica({ onReplicaOf }: SiteService, { agents }: ManagedHost): boolean {
    const volume = onReplicaOf?.volumes[0];
    return volume !== undefined && agents?.promoted.has(volume) === true;
  }

  /** Returns how many leading parts of the service run on the host, with all that they need. */
  working(service: SiteService, host: ManagedHost): number {
    if (!service.volumes.every((each) => host.agents?.promoted.has(each))) return 0;
    return leadingParts(service, (id) => this.runs(host, id));
  }

  /** Returns the host on which a part of the service runs, even if it lacks a prerequisite. */
  hostOf(service: SiteService): ManagedHost | undefined {
    return this.hosts.find(({ agents }) => partsOf(service).some((id) => agents?.active.has(id)));
  }

  /**
   * Returns how many leading parts of the service the host could run, whatever other services run there. `most` and
   * `least` differ in the failures that a boot may have cleared, or a retry waived.
   */
  reach(service: SiteService, host: ManagedHost, bound: 'most' | 'least'): number {
    if (!this.isAvailable(host) || !service.volumes.every((each) => this.allowsPromotion(host, each))) return 0;
    return leadingParts(service, (id) => {
      const { failures, hasFailedLately } = this.instance(host, id);
      const isBanned = failures >= (placedOn(host, id)?.meta.migrationThreshold ?? Infinity);
      return this.runs(host, id) || !isBanned || (bound === 'most' && !hasFailedLately);
    });
  }

  /** True if the host could run the first `count` parts at once: it is probed, and their clones run and have scores there. */
  isReady(service: SiteService, host: ManagedHost, count = partsOf(service).length): boolean {
    return (
      this.reach(service, host, 'most') >= count &&
      partsOf(service).every((id) => this.instance(host, id).isProbed) &&
      clonesOf(service, count).every((id) => this.runs(host, id))
    );
  }

  /** True if the host is ready for the whole service, and nothing of the service has failed there. */
  isFlawless(service: SiteService, host: ManagedHost): boolean {
    const all = [...partsOf(service), ...clonesOf(service)];
    return this.isReady(service, host) && all.every((id) => this.instance(host, id).failures === 0);
  }

  /** True if an instance that the service needs has yet to start on the host, or to show whether it gets a score. */
  isPreparing(service: SiteService, host: ManagedHost): boolean {
    return clonesOf(service, service.members.length).some((id) => this.isPending(service, host, id));
  }

  /** True if the instance of one of the service's clones has yet to start, or to show whether it gets a score. */
  isPending(service: SiteService, host: ManagedHost, id: string): boolean {
    const { isProbed, failures } = this.instance(host, id);
    if (!this.isAvailable(host) || !isProbed || failures > 0) return false;
    const { score, isMonitored } = this.#agents.replica(host, id);
    return !this.runs(host, id) || (service.volumes.includes(id) && score === null && !isMonitored);
  }

  /** Returns the sum of the service's preference for the host, its promotion scores there, and the reach of clients. */
  attraction({ preference, volumes }: SiteService, host: ManagedHost): number {
    const preferred = preference?.node === host.name ? preference.score : 0;
    return volumes.reduce(
      (sum, each) => sum + (this.scoreOf(host, each) ?? 0),
      preferred - (this.isAvoided(host) ? REACH_SCORE : 0),
    );
  }

  /** Returns the services that must not share a node with this one. */
  separatedFrom(service: SiteService): Site {
    return this.site.filter((other) => other.separateFrom === service || service.separateFrom === other);
  }

  hasSeparatedOn(service: SiteService, host: ManagedHost): boolean {
    return this.separatedFrom(service).some((other) => this.hostOf(other) === host);
  }
}

/** Counts the parts from the first on for which the part itself and the clones that it needs pass the test. */
function leadingParts(service: SiteService, passes: (id: string) => boolean): number {
  const parts = partsOf(service);
  const failing = parts.findIndex((id, index) => ![id, ...clonesOf(service, index + 1)].every(passes));
  return failing < 0 ? parts.length : failing;
}
