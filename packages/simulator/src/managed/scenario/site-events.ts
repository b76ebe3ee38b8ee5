/**
 * Takes a site through one fault, repair or command after another. Most meet a cluster at rest, and the others meet the
 * moves and waits that the previous one has caused. A fault lasts until a later event repairs it. A second round has
 * the faults of the networks.
 */
import type { ClusterCommand } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker, OperatorRequest } from '../checkers/checker.ts';
import { InterruptionsAreJustified } from '../checkers/justified-interruptions.ts';
import { SiteFacts } from '../checkers/site-facts.ts';
import { NoServiceWaitsIdly, PromotionsAreJustified } from '../checkers/site-placement.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { SiteAgents, SYNCHRONIZATION_MS } from '../world/site-agents.ts';
import { clonesOf, partsOf, type Site, type SiteService } from '../world/sites.ts';
import type { RandomBehavior } from './random-behavior.ts';

const EVENT_COUNT = 8;
const STEP_MS = 250;
const REST_LIMIT_MS = 180_000;
/** Long enough for the first two retries. */
const RETRIES_MS = 35_000;

/** Returns its description. */
type Event = (random: SeededRandom) => string;

export class SiteEvents {
  /** In this order: the others judge an agent's result before the facts record it. */
  readonly checkers: readonly ManagedChecker[];
  readonly #cluster: ManagedCluster;
  readonly #behavior: RandomBehavior;
  readonly #agents: SiteAgents;
  readonly #facts: SiteFacts;
  readonly #interruptions: InterruptionsAreJustified;

  constructor(
    cluster: ManagedCluster,
    site: Site,
    behavior: RandomBehavior,
    random: SeededRandom,
    count: (name: string) => void,
  ) {
    this.#cluster = cluster;
    this.#behavior = behavior;
    this.#agents = new SiteAgents(
      cluster,
      site.flatMap(({ volumes }) => volumes),
      random,
    );
    this.#facts = new SiteFacts(cluster, site, this.#agents);
    this.#interruptions = new InterruptionsAreJustified(cluster, this.#facts);
    const promotions = new PromotionsAreJustified(cluster, this.#facts, this.#interruptions);
    this.#agents.onChange = (...score) => {
      this.#interruptions.expectScore(...score);
      promotions.onLook();
    };
    this.#facts.onAvoided = () => {
      this.#interruptions.expectChange();
      promotions.onLook();
    };
    promotions.onBanYielded = () => count('failed promotions repeated for lost clients');
    const waits = new NoServiceWaitsIdly(cluster, this.#facts);
    this.checkers = [this.#interruptions, promotions, waits, this.#facts, this.#agents];
  }

  /** `inject` numbers and records each event, or skips it while a failing seed is minimized. */
  perform(random: SeededRandom, inject: (event: Event) => void): void {
    // Runs are long and mostly idle, and statuses would take most of their time.
    this.#cluster.looksPerStatus = 40;
    this.#awaitRest();
    const general = Array.from({ length: EVENT_COUNT }, () => (ofEvent: SeededRandom) => this.#strike(ofEvent));
    this.#performRound(general, random, inject);
    this.#performRound(this.#networkEvents(random), random, inject);
    this.#cluster.rest();
  }

  #performRound(events: readonly Event[], random: SeededRandom, inject: (event: Event) => void): void {
    for (const event of events) {
      inject((ofEvent) => {
        this.#interruptions.expectChange();
        return event(ofEvent);
      });
      const [isHasty, pause] = [random.chance(0.2), random.unit()];
      if (isHasty) this.#run(300 + 4000 * pause);
      else this.#awaitRest();
      if (!isHasty && this.#behavior.brokenAgents.size > 0) this.#run(RETRIES_MS * pause);
    }
    for (const repair of this.#repairs()) {
      this.#awaitRest();
      this.#interruptions.expectChange();
      this.#cluster.say(`REPAIR: ${repair()}`);
    }
    this.#awaitRest();
  }

  /** The loss of the clients often follows a failed promotion, whose ban must yield to it. */
  #networkEvents(random: SeededRandom): readonly Event[] {
    const facts = this.#facts;
    const withVolumes = facts.site.filter(({ volumes }) => volumes.length > 0);
    const service = random.pick(withVolumes.length > 0 ? withVolumes : facts.site);
    const [volume] = service.volumes;
    const activeOrAny = (ofEvent: SeededRandom): ManagedHost =>
      (ofEvent.chance(0.8) && facts.hostOf(service)) || ofEvent.pick(facts.hosts);
    const ofVolume: Event = (ofEvent) =>
      ofEvent.chance(0.7)
        ? this.#failMove(service, ofEvent)
        : this.#waver(ofEvent.pick(facts.hosts), volume ?? '', ofEvent);
    return [
      (ofEvent) => this.#deafen(ofEvent),
      ...(volume ? [ofVolume] : []),
      (ofEvent) => this.#setReached(activeOrAny(ofEvent), false),
      (ofEvent) => this.#strike(ofEvent),
    ];
  }

  /** Lets a host receive nothing for a moment, which is no reason for any interruption. */
  #deafen(random: SeededRandom): string {
    const { hosts, queue, ring } = this.#cluster;
    const deaf = random.pick(hosts);
    const durationMs = random.between(350, 700);
    for (const { id } of hosts.filter((each) => each !== deaf)) {
      ring.network.cut(id, deaf.id, 0);
      queue.after(durationMs, () => ring.network.heal(id, deaf.id, 0));
    }
    return `${deaf.name} receives nothing for ${durationMs} ms`;
  }

  #setReached(host: ManagedHost, isReached: boolean): string {
    if (isReached) this.#facts.unreached.delete(host);
    else this.#facts.unreached.add(host);
    const failure = isReached ? null : { reason: 'its service interface has no carrier', affectsClients: true };
    host.manager?.take({ type: 'network-failure', failure });
    return isReached ? `clients reach ${host.name} again` : `clients cannot reach ${host.name}`;
  }

  /** Moves the service to a host on which its promotion fails. In most cases the agent works again ten seconds later. */
  #failMove(service: SiteService, random: SeededRandom): string {
    const to = random.pick(this.#facts.hosts.filter((each) => each !== this.#facts.hostOf(service)));
    const broken = { node: to.name, resource: random.pick(service.volumes), operation: 'promote' } as const;
    const { brokenAgents } = this.#behavior;
    brokenAgents.add(broken);
    if (random.chance(0.7)) this.#cluster.queue.after(10_000, () => brokenAgents.delete(broken));
    return `${this.#move(service, to)}, where ${broken.resource} cannot promote`;
  }

  #waver(host: ManagedHost, volume: string, random: SeededRandom): string {
    this.#agents.waver(host, volume, random);
    return `a monitor of ${volume} on ${host.name} changes its score twice`;
  }

  #strike(random: SeededRandom): string {
    const facts = this.#facts;
    const repairs = this.#repairs();
    if (repairs.length > 0 && random.chance(0.45)) return random.pick(repairs)();
    const service = random.pick(facts.site);
    const any = random.pick(facts.hosts);
    const host = (random.chance(0.6) && facts.hostOf(service)) || any;
    const id = random.pick([...partsOf(service), ...clonesOf(service)]);
    const volume = service.volumes.length > 0 && random.pick(service.volumes);
    // A second lost host would end the quorum.
    const isComplete = facts.hosts.every(({ hasTakenPart }) => hasTakenPart);
    const events = [
      ...(isComplete ? [() => this.#cutPower(host), () => this.#cutPower(host)] : []),
      ...(isComplete && facts.standby.size === 0 ? [() => this.#standby(host), () => this.#standby(host)] : []),
      ...(volume ? [() => this.#rescore(any, volume, random), () => this.#break([any], volume, 'promote')] : []),
      () => this.#move(service, any),
      () => this.#break([], id, 'start'),
      () => this.#break([host], id, 'start'),
      () => this.#break(facts.hosts, service.clone ?? id, 'start'),
    ];
    return random.pick(events)();
  }

  /** Returns a repair for each fault that lasts. */
  #repairs(): readonly (() => string)[] {
    const { hosts, standby, site } = this.#facts;
    const { brokenAgents } = this.#behavior;
    const ids = site.flatMap((service) => [...partsOf(service), ...clonesOf(service)]);
    const hasFailures = hosts.some((host) => ids.some((id) => this.#facts.instance(host, id).failures > 0));
    const boot = (host: ManagedHost) => (): string => {
      this.#cluster.boot(host);
      return `${host.name} is powered on`;
    };
    const endStandby = (): string => {
      standby.clear();
      this.#ask({ type: 'unstandby', nodes: 'all' });
      return 'the standby ends';
    };
    const repairAgents = (): string => {
      brokenAgents.clear();
      return 'all agents are repaired';
    };
    const cleanUp = (): string => {
      this.#ask({ type: 'cleanup', resource: null, node: null });
      return `${repairAgents()}, and an operator cleans up`;
    };
    return [
      ...hosts.filter(({ isPowered }) => !isPowered).map(boot),
      ...(standby.size > 0 ? [endStandby] : []),
      ...[...this.#facts.unreached].map((host) => () => this.#setReached(host, true)),
      ...(brokenAgents.size > 0 ? [repairAgents] : []),
      ...(hasFailures ? [cleanUp] : []),
    ];
  }

  #cutPower(host: ManagedHost): string {
    this.#cluster.cutPower(host, 'injected fault');
    return `${host.name} loses power`;
  }

  #standby({ name }: ManagedHost): string {
    this.#facts.standby.add(name);
    this.#ask({ type: 'standby', nodes: [name], stopServices: true });
    return `an operator puts ${name} in standby`;
  }

  #move(service: SiteService, { name }: ManagedHost): string {
    const request = this.#ask({ type: 'move', resource: service.id, node: name });
    if (request?.answer === null) this.#interruptions.moved.set(request, service);
    return `an operator moves ${service.id} to ${name}`;
  }

  #rescore(host: ManagedHost, volume: string, random: SeededRandom): string {
    this.#agents.rescore(host, volume, random);
    return `the agent of ${volume} on ${host.name} judges its data again`;
  }

  /** Makes the operation fail on the hosts from now on, and crashes the resource so that it is needed. */
  #break(hosts: readonly ManagedHost[], resource: string, operation: 'start' | 'promote'): string {
    for (const { name } of hosts) this.#behavior.brokenAgents.add({ node: name, resource, operation });
    const crashing = operation === 'start' && hosts.length > 0 ? hosts : this.#activeHosts(resource);
    for (const { agents } of crashing) agents?.crashResource(resource);
    const names = hosts.map(({ name }) => name).join(' and ');
    return hosts.length > 0 ? `${resource} crashes, and cannot ${operation} on ${names}` : `${resource} crashes`;
  }

  /** Returns the primary of a volume, or the first host that runs any other resource. */
  #activeHosts(resource: string): readonly ManagedHost[] {
    const { hosts } = this.#cluster;
    const having = (role: 'active' | 'promoted') => hosts.filter(({ agents }) => agents?.[role].has(resource));
    return [...having('promoted'), ...having('active')].slice(0, 1);
  }

  #ask(command: ClusterCommand): OperatorRequest | null {
    const host = this.#cluster.hosts.find(({ hasTakenPart }) => hasTakenPart);
    return host ? this.#cluster.ask(host, command) : null;
  }

  /** Advances time until the cluster has had no work for longer than a late score takes. */
  #awaitRest(): void {
    const { hosts, queue } = this.#cluster;
    const isIdle = ({ isPowered, hasTakenPart, manager, agents }: ManagedHost): boolean =>
      !isPowered || (hasTakenPart && manager?.core.state.settled === true && !agents?.isBusy);
    const endMs = queue.nowMs + REST_LIMIT_MS;
    // Retries leave shorter pauses at first.
    for (let idleMs = 0; idleMs <= SYNCHRONIZATION_MS; idleMs = hosts.every(isIdle) ? idleMs + STEP_MS : 0) {
      if (queue.nowMs > endMs)
        throw new Violation('a site comes to rest', `it still has work after ${REST_LIMIT_MS} ms`);
      this.#run(STEP_MS);
    }
  }

  #run(durationMs: number): void {
    const { queue } = this.#cluster;
    const untilMs = queue.nowMs + durationMs;
    while (queue.runNext(untilMs));
  }
}
