/**
 * Checks that a cell of a matrix comes to rest in its documented outcome, within a bound computed from the configured
 * timeouts. Only the availability checker can excuse a service that is down.
 *
 * The caller knows the fault, so it states the {@link Outcome} that the documentation promises. The checker compares it
 * with the true state of the hosts and with the public status, and reads nothing else from the managers.
 */
import { defaultTimeoutMs, placedPrimitives, type StatusView } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { ServiceIsAvailable, type WatchedService } from './availability.ts';
import type { ManagedChecker } from './checker.ts';

type ClusterConfiguration = Parameters<typeof placedPrimitives>[0];

/** A requirement for a set of resources. */
export type Demand =
  /** Each resource runs on one of the nodes. A promotable resource is promoted there. */
  | { readonly type: 'runs'; readonly resources: readonly string[]; readonly on: readonly string[] }
  /** Each resource has an instance on every one of the nodes, in any role. */
  | { readonly type: 'replicated'; readonly resources: readonly string[]; readonly on: readonly string[] }
  /** None of the resources is active on any of the nodes. */
  | { readonly type: 'stopped'; readonly resources: readonly string[]; readonly on: readonly string[] }
  /** The service runs, unless an exception to its availability applies. The status must then also name `cause`. */
  | { readonly type: 'available'; readonly cause: string }
  /** The status reports a problem that names `cause`. */
  | { readonly type: 'reported'; readonly cause: string }
  | { readonly type: 'warning'; readonly code: string }
  /** The node was powered off by fencing. */
  | { readonly type: 'fenced'; readonly node: string }
  /** Fencing has powered off none of the nodes. */
  | { readonly type: 'spared'; readonly nodes: readonly string[] };

/** The state that a cluster must reach and keep. */
export type Outcome = readonly Demand[];

/** The operations that one attempt to run a resource on a node can need: probe, start, promote, demote and stop. */
const OPERATIONS_PER_ATTEMPT = 5;
/** Covers the detection of a lost node, the fencing grace period, and the boot and join of a fenced host. */
const REJOIN_MS = 10_000;

/**
 * Returns the time within which a cluster must recover. Each node may be tried up to the migration threshold, every
 * attempt waits for a monitor and lets each operation of the faulty resource time out, and each node may be fenced.
 * The configuration must set `migration-threshold` to a number and leave all timeouts to `operation-timeout`.
 */
function recoveryBoundMs(configuration: ClusterConfiguration): number {
  const placed = placedPrimitives(configuration);
  const attempts = Math.max(...placed.map(({ meta }) => meta.migrationThreshold ?? 1));
  const attemptMs =
    monitorIntervalMs(configuration) + OPERATIONS_PER_ATTEMPT * defaultTimeoutMs(configuration.defaults);
  const fencingMs = Math.max(0, ...configuration.fencing.devices.map(({ timeoutMs }) => timeoutMs));
  return configuration.nodes.length * (attempts * attemptMs + 2 * fencingMs + REJOIN_MS);
}

const monitorIntervalMs = (configuration: ClusterConfiguration): number =>
  Math.max(
    0,
    ...placedPrimitives(configuration)
      .flatMap(({ primitive }) => primitive.operations.monitors ?? [])
      .map(({ intervalMs }) => intervalMs),
  );

export class ServicesRecover implements ManagedChecker {
  readonly property = 'the cluster comes to rest in the documented outcome';
  evaluations = 0;
  /** The nodes that fencing has powered off. */
  readonly fenced = new Set<string>();
  readonly availability: ServiceIsAvailable;
  readonly #cluster: ManagedCluster;
  readonly #promotable: readonly string[];
  readonly #boundMs: number;
  /** An outcome counts once nothing has happened for longer than a monitor needs to find the next failure. */
  readonly #quietMs: number;
  #expected: { readonly outcome: () => Outcome; readonly sinceMs: number } | null = null;
  #activityMs = 0;

  constructor(cluster: ManagedCluster, configuration: ClusterConfiguration, service: Omit<WatchedService, 'boundMs'>) {
    this.#cluster = cluster;
    this.#promotable = placedPrimitives(configuration)
      .filter(({ clone }) => clone?.promotion)
      .map(({ primitive }) => primitive.id);
    this.#boundMs = recoveryBoundMs(configuration);
    this.availability = new ServiceIsAvailable(cluster, { ...service, boundMs: this.#boundMs });
    this.#quietMs = monitorIntervalMs(configuration) + defaultTimeoutMs(configuration.defaults);
  }

  /**
   * Starts the time within which the cluster must reach the outcome and come to rest. `outcome` is called for each
   * comparison, so it can depend on replies that arrive later.
   */
  expect(outcome: () => Outcome): void {
    this.availability.restartClock();
    this.#noteActivity();
    this.#expected = { outcome, sinceMs: this.#activityMs };
  }

  /** True from {@link expect} until the outcome has been reached. */
  get isWaiting(): boolean {
    return this.#expected !== null;
  }

  onOperation = (): void => this.#noteActivity();
  onFencing = (): void => this.#noteActivity();
  onPowerOn = (): void => this.#noteActivity();
  onBoot = (): void => this.#noteActivity();

  onPowerCut({ target }: FenceOrder): void {
    this.fenced.add(target);
    this.#noteActivity();
  }

  #noteActivity(): void {
    this.#activityMs = this.#cluster.queue.nowMs;
  }

  onLook(): void {
    if (this.#expected === null) return;
    const { hosts, queue } = this.#cluster;
    const isBooting = ({ isPowered, hasLeft, manager }: ManagedHost): boolean => isPowered && !hasLeft && !manager;
    if (hosts.some((host) => host.agents?.isBusy || isBooting(host))) this.#noteActivity();
    const isQuiet = queue.nowMs - this.#activityMs >= this.#quietMs;
    const isLate = queue.nowMs - this.#expected.sinceMs > this.#boundMs + this.#quietMs;
    if (!isQuiet && !isLate) return;
    this.evaluations++;
    const unmet = this.#findUnmet(this.#expected.outcome()) ?? (isQuiet ? null : 'the cluster is still busy');
    if (unmet === null) this.#expected = null;
    else if (isLate) throw new Violation(this.property, `after ${this.#boundMs / 1000} s, ${unmet}`);
    // Building the statuses is expensive, so the next comparison waits.
    else this.#noteActivity();
  }

  #findUnmet(outcome: Outcome): string | null {
    const statuses = this.#cluster.hosts
      .flatMap(({ answers, manager }) => (answers && manager ? [manager.core.status()] : []))
      .filter(({ manager, quorum }) => quorum.quorate && (manager.state === 'dc' || manager.state === 'member'));
    for (const demand of outcome) {
      const unmet = this.#describeUnmet(demand, statuses);
      if (unmet !== undefined) return unmet;
    }
    const busy = statuses.find(({ settled }) => !settled);
    return busy ? `${busy.seenBy} still reports work in progress` : null;
  }

  #isActive(resource: string, node: string): boolean {
    return this.#cluster.host(node).agents?.active.has(resource) ?? false;
  }

  /** True if the resource has its highest role on the node, and every status agrees. */
  #serves(resource: string, node: string, statuses: readonly StatusView[]): boolean {
    const { agents } = this.#cluster.host(node);
    const isReported = ({ resources }: StatusView): boolean =>
      resources.some(({ id, activeOn }) => id === resource && activeOn.includes(node));
    const serving = this.#promotable.includes(resource) ? agents?.promoted : agents?.active;
    return (serving?.has(resource) ?? false) && statuses.length > 0 && statuses.every(isReported);
  }

  #describeUnmet(demand: Demand, statuses: readonly StatusView[]): string | undefined {
    const findMissing = (resources: readonly string[], nodes: readonly string[]): string | undefined =>
      resources.find((resource) => !nodes.some((node) => this.#serves(resource, node, statuses)));
    switch (demand.type) {
      case 'runs': {
        const missing = findMissing(demand.resources, demand.on);
        const why = statuses[0]?.resources.find(({ id }) => id === missing)?.why ?? 'no node is a quorate member';
        const role = missing && this.#promotable.includes(missing) ? 'promoted' : 'running';
        return missing && `${missing} is not ${role} on ${demand.on.join(' or ')} (status: ${why})`;
      }
      case 'replicated':
      case 'stopped': {
        const isWanted = demand.type === 'replicated';
        return demand.resources
          .flatMap((resource) => demand.on.map((node) => ({ resource, node })))
          .filter(({ resource, node }) => this.#isActive(resource, node) !== isWanted)
          .map(({ resource, node }) => `${resource} is ${isWanted ? 'not' : 'still'} active on ${node}`)[0];
      }
      case 'available':
        if (this.availability.isRunning) return undefined;
        if (this.availability.exception === null) return 'the service is down, and no exception applies';
        return this.#describeUnmet({ ...demand, type: 'reported' }, statuses);
      case 'reported': {
        const silent = statuses.find((status) => !namesCause(status, demand.cause));
        if (statuses.length === 0) return 'no node is a quorate member';
        return silent && `the status of ${silent.seenBy} does not name ${demand.cause}: ${silent.verdict.headline}`;
      }
      case 'warning':
        return statuses.length > 0 &&
          statuses.every(({ verdict }) => verdict.problems.some(({ code }) => code === demand.code))
          ? undefined
          : `the status lacks the warning ${demand.code}`;
      case 'fenced':
        return this.fenced.has(demand.node) ? undefined : `${demand.node} has not been fenced`;
      case 'spared':
        return demand.nodes.filter((node) => this.fenced.has(node)).map((node) => `${node} was fenced`)[0];
    }
  }
}

/** True if the verdict has a problem that names the resource or node. */
const namesCause = ({ verdict }: StatusView, name: string): boolean =>
  verdict.problems.some(
    ({ failure, summary, cause }) => failure?.resource === name || `${summary} ${cause}`.split(/[^\w-]/).includes(name),
  );
