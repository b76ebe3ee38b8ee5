/**
 * Checks the guarantee "Availability": if a node could safely run the service, the service runs within a bound, without
 * an operator.
 *
 * Whether a node could is decided from the true state of hosts, links, devices and data. The managers supply only the
 * operator's committed settings and the arbitration terms. The status is read for its promises, and never excuses an outage.
 */
import { type OperationInFlight, type PlacedPrimitive, placedPrimitives, unmanagedBy } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { DrbdVolume } from '../world/drbd-volume.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { thingOf } from '../world/things.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from './checker.ts';
import { hasRetries, TrueFailures } from './true-failures.ts';
import { essentialMembers, servesOn } from './true-verdict.ts';
import { hasMostVotes } from './votes.ts';

/** The time that `docs/reference/guarantees.md` states for the reference shape. */
export const AVAILABLE_WITHIN_MS = 120_000;
/** A promised takeover needs no retry, and no deadline has to expire first. */
export const TAKEOVER_MS = 90_000;

/**
 * The only reasons for which a service may stay down, in the order in which they are tested for each node. Another one
 * needs a written scenario in which acting would lose data or run a service twice.
 */
const EXCEPTIONS = [
  'operator setting',
  'no fit node',
  'no authority',
  'unfenceable peer',
  'data not provably current',
  'failed stop',
  'retries are off',
  'running prerequisites',
  'higher priority',
] as const;
export type AvailabilityException = (typeof EXCEPTIONS)[number];

export interface WatchedService {
  /** The primitives that clients need, as far as they are configured. */
  readonly resources: readonly string[];
  readonly boundMs: number;
  readonly volume?: DrbdVolume;
  /** True if an agent that the service needs fails on the host however often it is tried. */
  readonly hasBrokenAgent?: (host: ManagedHost) => boolean;
}

/** "If `from` fails now, `to` takes over", according to the status of `by`. */
interface TakeoverPromise {
  readonly by: string;
  readonly service: string;
  readonly from: string;
  readonly to: string;
  readonly members: readonly PlacedPrimitive[];
}

type Configuration = Parameters<typeof placedPrimitives>[0];

const MUST_NOT = -1_000_000;
const STEP_MS = 250;

const hasName = ({ primitive, group, clone }: PlacedPrimitive, id: string): boolean =>
  [primitive.id, group, clone?.id].some((name) => name === id);

export class ServiceIsAvailable implements ManagedChecker {
  readonly property = 'if a node could safely run the service, it runs in time';
  evaluations = 0;
  /** Why the service was allowed to be down at the last look. `null` if it ran, or had to run. */
  exception: AvailabilityException | null = null;
  /**
   * For how long the service has been down without an exception since the last fault or repair. An exception or a
   * brief start only pauses this time, so a loop of reboots or restarts cannot hide an outage.
   */
  downMs = 0;
  readonly #cluster: ManagedCluster;
  readonly #service: WatchedService;
  #lookedMs = 0;
  #configuration: Configuration | null = null;
  /** The hosts that have been in a cluster with all others since their boot, or since an operator has restarted `nyxd`. */
  readonly #hasMetAll = new Set<ManagedHost>();
  /** The ring process of each host that has announced its restart. */
  readonly #restarting = new Map<ManagedHost, ManagedHost['ring']['incarnation']>();
  /** The hosts that an operator has left running the service without Nyx, until they rejoin or lose power. */
  readonly #leftRunning = new Set<ManagedHost>();
  /** The unfit members that Nyx has powered off. They count as present: Nyx cannot create its own exception. */
  readonly #sacrificed = new Set<ManagedHost>();
  /** The hosts on which an explicit `on-fail` keeps the service from running, until the operator cleans up. */
  readonly #barredByPolicy = new Set<ManagedHost>();
  /** The resources that count as running on each host despite a failure, until their next stop there. */
  readonly #ignored = new Map<ManagedHost, Set<string>>();
  readonly #failures = new TrueFailures();
  /** The host that has continued alone, while its peer has stayed off. */
  #lastSurvivor: ManagedHost | null = null;
  #aloneMs = 0;

  constructor(cluster: ManagedCluster, service: WatchedService) {
    this.#cluster = cluster;
    this.#service = service;
  }

  /** Starts the bound again. Call it for each injected fault, command and repair. */
  restartClock(): void {
    this.downMs = 0;
    this.exception = null;
    this.#lookedMs = this.#cluster.queue.nowMs;
  }

  /** True if every primitive of the service has its highest role on a host that can write the data. */
  get isRunning(): boolean {
    const { hosts } = this.#cluster;
    return this.#configuration !== null && this.#members.every((each) => hosts.some((on) => this.#serves(on, each)));
  }

  get #members(): readonly PlacedPrimitive[] {
    const all = this.#configuration ? placedPrimitives(this.#configuration) : [];
    return all.filter(({ primitive }) => this.#service.resources.includes(thingOf(primitive.id)));
  }

  #serves(host: ManagedHost, placed: PlacedPrimitive): boolean {
    return servesOn(host, placed) && this.#cluster.canWrite(host) && !this.#service.volume?.isFrozen(host);
  }

  onLook(): void {
    const { hosts, queue } = this.#cluster;
    const elapsedMs = queue.nowMs - this.#lookedMs;
    this.#lookedMs = queue.nowMs;
    this.#configuration = hosts.find((host) => host.hasTakenPart)?.manager?.core.configuration ?? this.#configuration;
    for (const host of hosts) {
      if (host.ring.isUp) this.#sacrificed.delete(host);
      if (host.hasTakenPart) this.#leftRunning.delete(host);
      if (this.#restarting.get(host) !== host.ring.incarnation && this.#restarting.delete(host))
        this.#hasMetAll.delete(host);
      if (hosts.every((peer) => peer.hasTakenPart && host.manager?.sees(peer.id))) this.#hasMetAll.add(host);
    }
    this.#noteLastSurvivor(elapsedMs);
    const configuration = this.#configuration;
    // A cluster that has never formed has no configuration.
    this.exception = configuration === null ? 'no authority' : null;
    if (configuration === null || this.isRunning) return;
    this.evaluations++;
    const obstacles = hosts.map((host) => this.#obstacleOf(host, configuration));
    const able = hosts[obstacles.indexOf(null)];
    if (!able) {
      this.exception = EXCEPTIONS.findLast((each) => obstacles.includes(each)) ?? null;
      return;
    }
    this.downMs += elapsedMs;
    if (this.downMs <= this.#service.boundMs) return;
    const state = hosts.some((host) => this.#service.volume?.isFrozen(host)) ? 'frozen' : 'down';
    const seconds = this.#service.boundMs / 1000;
    throw new Violation(this.property, `the service is ${state} after ${seconds} s, but ${able.name} could run it`);
  }

  /** A host is the last survivor once it has had the time to fence its peer, and to store that. */
  #noteLastSurvivor(elapsedMs: number): void {
    const { hosts } = this.#cluster;
    if (hosts.some((host) => host.isPowered && host !== this.#lastSurvivor)) this.#lastSurvivor = null;
    const [host, other] = hosts.filter(({ isPowered }) => isPowered);
    const configuration = this.#configuration;
    if (!host || other || !configuration?.quorum.twoNode || !host.answers || !host.hasTakenPart) this.#aloneMs = 0;
    else this.#aloneMs = this.#obstacleOf(host, configuration) === null ? this.#aloneMs + elapsedMs : 0;
    if (host && this.#aloneMs > TAKEOVER_MS) this.#lastSurvivor = host;
  }

  onPowerLoss(host: ManagedHost): void {
    this.#failures.onPowerLoss(host);
    this.#ignored.delete(host);
    this.#leftRunning.delete(host);
    this.#hasMetAll.delete(host);
  }

  onLeave(host: ManagedHost): void {
    if (this.#members.some((placed) => servesOn(host, placed))) this.#leftRunning.add(host);
    this.#hasMetAll.delete(host);
  }

  onPowerCut({ target }: FenceOrder): void {
    const { hosts, requests } = this.#cluster;
    const host = this.#cluster.host(target);
    const isRequested = requests.some(({ command }) => command.type === 'fence' && command.node === target);
    const isMember = host.answers && hosts.every(({ manager }) => manager?.sees(host.id) ?? true);
    if (isMember && !host.isFit && !isRequested) this.#sacrificed.add(host);
  }

  onAgent(host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    this.#failures.onAgent(host, operation, ending);
    if (operation.kind === 'stop' && ending?.exitCode === 0) this.#ignored.get(host)?.delete(operation.resource);
    if (ending === null || ending.exitCode === operation.expectedExitCode) return;
    // An operation can fail before the first look.
    this.#configuration ??= host.manager?.core.configuration ?? null;
    const { kind, resource, intervalMs } = operation;
    const operations = this.#members.find(({ primitive }) => primitive.id === resource)?.primitive.operations;
    const isOneOff = kind === 'start' || kind === 'stop' || kind === 'promote' || kind === 'demote';
    const settings = isOneOff
      ? operations?.[kind]
      : operations?.monitors?.find((each) => each.intervalMs === intervalMs);
    const policy = settings?.onFail;
    if (policy === 'standby') this.#barredByPolicy.add(host);
    if (policy === 'ignore') this.#ignored.set(host, (this.#ignored.get(host) ?? new Set<string>()).add(resource));
    if (policy === 'block' || policy === 'stop') for (const each of this.#cluster.hosts) this.#barredByPolicy.add(each);
  }

  onAnswer(request: OperatorRequest): void {
    const { command } = request;
    this.#failures.onAnswer(request);
    const host = this.#cluster.host(request.host);
    if (command.type === 'announce-restart') this.#restarting.set(host, host.ring.incarnation);
    if (command.type === 'cleanup' && !command.resource && !command.node && refusalOf(request) === null) {
      this.#barredByPolicy.clear();
      this.#ignored.clear();
    }
  }

  /** Returns why the host cannot safely run the service, or `null` if it can. */
  #obstacleOf(host: ManagedHost, configuration: Configuration): AvailabilityException | null {
    const { hosts, ring } = this.#cluster;
    const { volume, resources, hasBrokenAgent } = this.#service;
    const isPresent = (each: ManagedHost): boolean => each.ring.isUp || this.#sacrificed.has(each);
    const isReached = ({ id }: ManagedHost): boolean =>
      id === host.id || (ring.network.passes(host.id, id) && ring.network.passes(id, host.id));
    const partition = hosts.filter((each) => isPresent(each) && isReached(each));
    const lacksAgent = resources.some((id) => host.unlaunchable.has(id) || host.missingAgents.has(id));
    const isStuck = ({ agents }: ManagedHost): boolean => resources.some((id) => agents?.stopFailed.has(id));
    const canFence = (target: ManagedHost): boolean => this.#canFence(partition, target, configuration);
    const banned = this.#members.filter((each) => !servesOn(host, each) && this.#failures.isBanned(host, each));
    const runsElsewhere = (each: PlacedPrimitive): boolean =>
      !servesOn(host, each) && partition.some((peer) => servesOn(peer, each));
    const applies: Record<AvailabilityException, () => boolean> = {
      'operator setting': () => this.#leftRunning.size > 0 || this.#isForbidden(host, configuration),
      'no fit node': () => !isPresent(host) || !host.isFit || lacksAgent || (hasBrokenAgent?.(host) ?? false),
      // A lost node may have committed a pending change, so the votes of both versions count.
      'no authority': () =>
        ![configuration, ...this.#proposedOn(host)].every((each) => this.#hasAuthority(host, partition, each)),
      'unfenceable peer': () => hosts.some((peer) => !partition.includes(peer) && !peer.hasLeft && !canFence(peer)),
      'data not provably current': () => volume !== undefined && !volume.isProvablyCurrent(host, partition),
      'failed stop': () =>
        partition.filter(isStuck).some((stuck) => {
          const survivors = partition.filter((each) => each !== stuck);
          // An unfenced cluster assumes that a lost node is off, but knows that this one may still run the resource.
          if (!configuration.fencing.enabled) return true;
          return stuck === host || !canFence(stuck) || !this.#hasAuthority(host, survivors, configuration);
        }),
      'retries are off': () => banned.some((each) => !hasRetries(each, this.#members)),
      'running prerequisites': () => banned.length > 0 && this.#members.some(runsElsewhere),
      'higher priority': () => this.#yieldsToHigherPriority(host, configuration),
    };
    return EXCEPTIONS.find((exception) => applies[exception]()) ?? null;
  }

  /** True if the service must be separate from a resource that runs on the host, and has a higher priority than all its members. */
  #yieldsToHigherPriority(host: ManagedHost, configuration: Configuration): boolean {
    const members = this.#members;
    const priority = Math.max(...members.map(({ meta }) => meta.priority));
    const superiors = placedPrimitives(configuration).filter(
      (each) => each.meta.priority > priority && servesOn(host, each),
    );
    return configuration.constraints.some(
      (each) =>
        each.kind === 'colocation' &&
        each.score <= MUST_NOT &&
        members.some((placed) => hasName(placed, each.dependent)) &&
        superiors.some((placed) => hasName(placed, each.primary)),
    );
  }

  #isForbidden(host: ManagedHost, configuration: Configuration): boolean {
    const { hosts } = this.#cluster;
    const state = (host.manager ?? hosts.find(({ manager }) => manager)?.manager)?.core.state;
    if (!state) return false;
    if (host.hasLeft || this.#barredByPolicy.has(host) || state.committed.attributes[host.name]?.standby) return true;
    return this.#members.some((placed) => {
      const isNamed = (id: string | null): boolean => id !== null && hasName(placed, id);
      // An unmanaged copy on another node may be neither stopped nor replaced.
      const holders = hosts.filter((each) => each === host || !each.answers || servesOn(each, placed));
      return (
        placed.meta.targetRole !== 'Started' ||
        hosts.some((each) => this.#ignored.get(each)?.has(placed.primitive.id) && !servesOn(each, placed)) ||
        holders.some(({ name }) => unmanagedBy(state, configuration, placed, name) !== null) ||
        state.committed.overrides.some(({ kind, resource }) => kind === 'stop' && isNamed(resource)) ||
        configuration.constraints.some(
          (each) =>
            each.kind === 'location' && isNamed(each.resource) && each.nodes === host.name && each.score <= MUST_NOT,
        )
      );
    });
  }

  /** Returns the pending configurations that add a node. */
  #proposedOn({ manager }: ManagedHost): readonly Configuration[] {
    return (manager?.core.state.proposals ?? [])
      .map(({ document }) => this.#cluster.environment.readDocument(document, 'nyx.yaml'))
      .flatMap((reading) => (reading.ok ? [reading.configuration] : []))
      .filter(({ nodes }) => nodes.length > (this.#configuration?.nodes.length ?? 0));
  }

  #hasAuthority(host: ManagedHost, partition: readonly ManagedHost[], configuration: Configuration): boolean {
    const { nodes, quorum, witness } = configuration;
    const store = this.#cluster.witness;
    if (partition.length === nodes.length) return true;
    // Two nodes that have agreed to rely on their fence devices no longer need the witness.
    const arbitration = host.manager?.core.state.arbitration;
    if (witness && (arbitration?.terms.witness !== null || arbitration.change))
      return !witness.isDisarmed && store.unusableForMs(host.name) === 0 && store.members.includes(host.name);
    if (host === this.#lastSurvivor) return true;
    if (quorum.waitForAll && !partition.some((each) => this.#hasMetAll.has(each))) return false;
    return quorum.twoNode || hasMostVotes(nodes, partition);
  }

  #canFence(partition: readonly ManagedHost[], target: ManagedHost, configuration: Configuration): boolean {
    const { devices, behavior } = this.#cluster;
    if (!configuration.fencing.enabled || (configuration.witness?.watchdog && !target.watchdog.isMissing)) return true;
    if (behavior.brokenDevices?.has(target.name)) return false;
    const own = configuration.fencing.devices.filter(({ targets }) => targets.some((name) => name === target.name));
    return own
      .filter(({ id }) => !own.some((other) => other.with.includes(id)))
      .map((first) => [first.id, ...first.with].map((device) => ({ device })))
      .some((level) => partition.some((from) => from !== target && devices.isReachable(from, target.name, level)));
  }

  /** Returns the takeovers that any node promises now, for any service. */
  promises(): readonly TakeoverPromise[] {
    return this.#cluster.hosts.flatMap((by) => {
      const status = by.manager?.core.status();
      if (!status) return [];
      return status.services.flatMap((service) => {
        const [from, to] = [service.nodes[0], service.takeoverNode];
        if (!from || !to) return [];
        return [{ by: by.name, service: service.id, from, to, members: essentialMembers(by, status, service) }];
      });
    });
  }

  /** Cuts the host's power, and advances time until every takeover that was promised has happened. No exception applies. */
  failHost(host: ManagedHost): void {
    const cluster = this.#cluster;
    const { queue } = cluster;
    let open = this.promises().filter(({ from }) => from === host.name);
    this.restartClock();
    for (const endMs = queue.nowMs + TAKEOVER_MS; ;) {
      cluster.cutPower(host, 'injected fault');
      open = open.filter(({ to, members }) => !members.every((placed) => this.#serves(cluster.host(to), placed)));
      if (open[0] === undefined) return;
      const { by, to, service } = open[0];
      if (queue.nowMs >= endMs)
        throw new Violation(
          'a promised takeover happens when the node fails',
          `${by} promised that ${to} takes over ${service} from ${host.name}`,
        );
      this.#step();
    }
  }

  /**
   * Advances time until the service has run for `runningMs` on end, or exceptions have applied for `exceptedMs`.
   * Returns the downtime or the exception, in words.
   */
  observe(runningMs: number, exceptedMs: number): string {
    for (let ranMs = 0, waitedMs = 0; ;) {
      this.#step();
      ranMs = this.isRunning ? ranMs + STEP_MS : 0;
      if (this.exception) waitedMs += STEP_MS;
      if (ranMs >= runningMs) return `down for ${(this.downMs / 1000).toFixed(1)} s`;
      if (this.exception && waitedMs >= exceptedMs) return `exception: ${this.exception}`;
    }
  }

  #step(): void {
    const { queue } = this.#cluster;
    const untilMs = queue.nowMs + STEP_MS;
    while (queue.runNext(untilMs));
  }
}
