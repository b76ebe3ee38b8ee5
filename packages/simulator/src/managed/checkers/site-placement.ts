/** Checks the other parts of guarantee 25 on a site: where a volume is promoted, and that no service waits for nothing. */
import type { InputBody, OperationInFlight } from '@nyx/crm/core';
import { entryOf, Violation } from '../../checkers/checker.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { isPinnedTo, partsOf, type SiteService } from '../world/sites.ts';
import type { ManagedChecker } from './checker.ts';
import { DISPATCH_MS, type InterruptionsAreJustified } from './justified-interruptions.ts';
import type { SiteFacts } from './site-facts.ts';

/** Far longer than a result takes to reach the DC, and a plan to reach the nodes. */
const IDLE_MS = 3000;
/** How long clients must be unable to reach a host before that counts as a fault. */
const UNREACHED_MS = 3000;

export class PromotionsAreJustified implements ManagedChecker {
  readonly property = 'a promotion has the consent of the agent, and goes to the node that suits its own service';
  evaluations = 0;
  /** Called when a promotion that has failed is repeated because clients cannot reach the other host. */
  onBanYielded = (): void => {};
  readonly #cluster: ManagedCluster;
  readonly #facts: SiteFacts;
  readonly #interruptions: InterruptionsAreJustified;
  /** When each volume's agent was last seen to allow the promotion, by `HOST VOLUME`. */
  readonly #allowedMs = new Map<string, number>();
  /** Since when each host has been flawless for each service with the same attraction, by `HOST SERVICE`. */
  readonly #flawless = new Map<string, { readonly sinceMs: number; readonly attraction: number }>();
  /** When a separated service last had a claim to each host, by `HOST SERVICE`. */
  readonly #contestedMs = new Map<string, number>();
  /** The host on which each service has run last. Its stickiness can outlast its stop. */
  readonly #lastHosts = new Map<SiteService, ManagedHost>();
  /** The instances that count as promoted, as `HOST VOLUME`. One that has crashed does so until it is recovered. */
  readonly #primaries = new Set<string>();
  /** The end of each instance's last promotion, and the highest score of each primary since then. All by `HOST VOLUME`. */
  readonly #attempts = new Map<string, { readonly endedMs: number; readonly highest: Map<string, number> }>();
  /** The latest time during which clients could not reach each host. */
  readonly #unreached = new Map<ManagedHost, { readonly fromMs: number; untilMs: number }>();

  constructor(cluster: ManagedCluster, facts: SiteFacts, interruptions: InterruptionsAreJustified) {
    this.#cluster = cluster;
    this.#facts = facts;
    this.#interruptions = interruptions;
  }

  /** Also call this just before a score changes. */
  onLook(): void {
    const facts = this.#facts;
    const { nowMs } = this.#cluster.queue;
    for (const service of facts.site) {
      for (const host of facts.hosts) {
        for (const volume of service.volumes) this.#noteScore(host, volume);
        const [key, attraction] = [`${host.name} ${service.id}`, facts.attraction(service, host)];
        if (facts.separatedFrom(service).some((other) => this.#mayClaim(other, host)))
          this.#contestedMs.set(key, nowMs);
        if (!facts.isFlawless(service, host)) this.#flawless.delete(key);
        else if (this.#flawless.get(key)?.attraction !== attraction)
          this.#flawless.set(key, { sinceMs: nowMs, attraction });
      }
    }
  }

  /** False if the service cannot run on the host, or works on another one that suits it at least as well and that it will keep. */
  #mayClaim(service: SiteService, host: ManagedHost): boolean {
    const facts = this.#facts;
    const home = facts.hostOf(service);
    if (home === host || service.volumes.some((each) => this.#primaries.has(`${host.name} ${each}`))) return true;
    if (facts.reach(service, host, 'most') === 0) return facts.isPreparing(service, host);
    return (
      !home ||
      facts.working(service, home) < partsOf(service).length ||
      facts.attraction(service, host) > facts.attraction(service, home) ||
      this.#interruptions.mayLeave(service, home)
    );
  }

  #noteScore(host: ManagedHost, volume: string): void {
    const key = `${host.name} ${volume}`;
    if (this.#facts.allowsPromotion(host, volume)) this.#allowedMs.set(key, this.#cluster.queue.nowMs);
    if (!this.#primaries.has(key)) return;
    const score = this.#facts.scoreOf(host, volume) ?? 0;
    for (const { highest } of this.#attempts.values()) highest.set(key, Math.max(score, highest.get(key) ?? score));
  }

  onAgent({ name }: ManagedHost, { kind, resource }: OperationInFlight, ending: AgentEnding | null): void {
    const key = `${name} ${resource}`;
    if (kind === 'demote' || kind === 'stop') this.#primaries.delete(key);
    if (kind !== 'promote') return;
    this.#primaries.add(key);
    if (ending) this.#attempts.set(key, { endedMs: this.#cluster.queue.nowMs, highest: new Map() });
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (input.type !== 'network-failure') return;
    const { nowMs } = this.#cluster.queue;
    const last = entryOf(this.#unreached, host, () => ({ fromMs: -Infinity, untilMs: -Infinity }));
    if (!input.failure?.affectsClients) last.untilMs = Math.min(last.untilMs, nowMs);
    else if (last.untilMs < Infinity) this.#unreached.set(host, { fromMs: nowMs, untilMs: Infinity });
  }

  onPowerLoss(host: ManagedHost): void {
    this.#unreached.delete(host);
    for (const volume of this.#facts.site.flatMap(({ volumes }) => volumes))
      this.#primaries.delete(`${host.name} ${volume}`);
  }

  /** True if `other` has a fault for which the failed promotion of `volume` on `host` has not been repeated yet. */
  #hasNewFault(other: ManagedHost, { volumes }: SiteService, host: ManagedHost, volume: string): boolean {
    const facts = this.#facts;
    const attempt = this.#attempts.get(`${host.name} ${volume}`);
    const { fromMs = 0, untilMs = -Infinity } = this.#unreached.get(other) ?? {};
    const isUnreached = untilMs >= this.#cluster.queue.nowMs - DISPATCH_MS;
    const isFirst = facts.instance(host, volume).failedPromotions === 1;
    if (isUnreached && (fromMs + UNREACHED_MS > (attempt?.endedMs ?? 0) || isFirst)) {
      this.onBanYielded();
      return true;
    }
    const scoreOf = (each: string): number => facts.scoreOf(other, each) ?? 0;
    return volumes.some((each) => scoreOf(each) < (attempt?.highest.get(`${other.name} ${each}`) ?? -Infinity));
  }

  onActive(host: ManagedHost, resource: string, isActive: boolean): void {
    const service = this.#facts.site.find(({ members }) => members.includes(resource));
    if (service && isActive) this.#lastHosts.set(service, host);
  }

  onOperation(host: ManagedHost, { kind, resource }: OperationInFlight): void {
    const facts = this.#facts;
    const service = facts.site.find(({ volumes }) => volumes.includes(resource));
    if (kind !== 'promote' || !service) return;
    this.evaluations++;
    this.onLook();
    const knownMs = this.#cluster.queue.nowMs - DISPATCH_MS;
    const violation = (words: string): Violation =>
      new Violation(this.property, `${resource} is promoted on ${host.name}, ${words}`);
    if ((this.#allowedMs.get(`${host.name} ${resource}`) ?? -Infinity) < knownMs)
      throw violation(`where its score is ${facts.scoreOf(host, resource) ?? 'not set'}`);

    const isSteady = ({ name }: ManagedHost): boolean =>
      (this.#flawless.get(`${name} ${service.id}`)?.sinceMs ?? Infinity) < knownMs;
    const isUncontested = ({ name }: ManagedHost): boolean =>
      (this.#contestedMs.get(`${name} ${service.id}`) ?? -Infinity) < knownMs;
    const choices = facts.hosts.filter((to) => to !== host && isSteady(to) && isUncontested(to));
    const hasFailedPromotion = facts.instance(host, resource).failedPromotions > 0;
    const sound = hasFailedPromotion && choices.find((to) => !this.#hasNewFault(to, service, host, resource));
    if (sound)
      throw violation(`where that has failed, although ${sound.name} can run ${service.id} and has no new fault`);

    const better = choices.find((to) => facts.attraction(service, to) > facts.attraction(service, host));
    const isFree = this.#lastHosts.get(service) !== host && ![...this.#interruptions.moved.values()].includes(service);
    if (better && isFree && isSteady(host) && service.volumes.length === 1)
      throw violation(`although its scores and its service prefer ${better.name}`);
  }
}

export class NoServiceWaitsIdly implements ManagedChecker {
  readonly property = 'no wait lasts while a service is down and nothing is in progress';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #facts: SiteFacts;
  readonly #idleSinceMs = new Map<SiteService, number>();

  constructor(cluster: ManagedCluster, facts: SiteFacts) {
    this.#cluster = cluster;
    this.#facts = facts;
  }

  onOperation(): void {
    this.#idleSinceMs.clear();
  }

  onLook(): void {
    const facts = this.#facts;
    const { nowMs } = this.#cluster.queue;
    const isInProgress = facts.hosts.some((host) => (host.isPowered ? isBusy(host) : !this.#isFenced(host)));
    for (const service of facts.site) {
      const isDown = !facts.hosts.some((host) => facts.working(service, host) === partsOf(service).length);
      if (isDown && !isInProgress) this.evaluations++;
      const able = isDown && !isInProgress ? facts.hosts.find((host) => this.#mustServe(service, host)) : undefined;
      const sinceMs = this.#idleSinceMs.get(service) ?? nowMs;
      if (!able) this.#idleSinceMs.delete(service);
      else if (nowMs - sinceMs < IDLE_MS) this.#idleSinceMs.set(service, sinceMs);
      else throw new Violation(this.property, `${service.id} stays down, but ${able.name} could run it`);
    }
  }

  #isFenced(host: ManagedHost): boolean {
    return this.#facts.hosts.some(({ manager }) =>
      manager?.core.state.nodes.some(({ name, condition }) => name === host.name && condition === 'fenced'),
    );
  }

  #mustServe(service: SiteService, host: ManagedHost): boolean {
    const facts = this.#facts;
    const other = service.separateFrom;
    if (!facts.isFlawless(service, host)) return false;
    if (facts.lacksReplica(service, host)) return false;
    if (!other || facts.hostOf(other) !== host) return true;
    const canMakeRoom = facts.hosts.some(
      (to) => to !== host && facts.isFlawless(other, to) && !facts.hasSeparatedOn(other, to),
    );
    return other.priority <= service.priority && !isPinnedTo(other, host.name) && canMakeRoom;
  }
}

const isBusy = ({ agents, hasTakenPart }: ManagedHost): boolean => !hasTakenPart || agents?.isBusy === true;
