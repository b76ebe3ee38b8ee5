/**
 * Restarts managers before, during and after the loss of one of two healthy nodes. The failover must complete without
 * an operator, unless the peer may have continued alone or the ring has restarted too.
 */
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { SERVICE_MEMBERS, SHARED_DISK } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { describeUnsettled } from './full-recovery.ts';
import type { Operators } from './operators.ts';
import { cutLinks } from './witness-faults.ts';

/** The fourth turn with unmeasured devices, and one more round for a turn that passed without a manager. */
const FAILOVER_MS = 150_000;
const REPAIR_MS = 120_000;
/** How long a failover that may need an operator is watched. It covers the second turn. */
const WATCH_MS = 35_000;
const LOOK_MS = 100;

type Loss = (cluster: ManagedCluster, host: ManagedHost) => unknown;

const LOSSES: Readonly<Record<string, Loss>> = {
  'power loss': (cluster, host) => cluster.cutPower(host, 'injected fault'),
  hang: (cluster, host) => cluster.stall(host, FAILOVER_MS, true),
  'cut links': cutLinks,
};

/** When a manager exits, in milliseconds after the loss. `agent` is during a fence agent's run. */
const EXITS = {
  'long before': [-9000, -2500],
  before: [-2500, 0],
  during: [0, 600],
  after: [600, 8000],
  agent: [0, 400],
} as const;

const serves = ({ agents }: ManagedHost): boolean => SERVICE_MEMBERS.every((member) => agents?.active.has(member));

export class InterruptedFailovers implements ManagedChecker {
  readonly property = 'a failover completes without an operator although managers restart';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #random: SeededRandom;
  readonly #operators: Operators;
  /** Sends a random operator's command. */
  readonly #command: () => void;
  /** The delay after the start of the next fence agent at which its manager exits, or `null`. */
  #exitAfterAgentMs: number | null = null;

  constructor(cluster: ManagedCluster, operators: Operators, random: SeededRandom, command: () => void) {
    this.#cluster = cluster;
    this.#operators = operators;
    this.#random = random;
    this.#command = command;
  }

  /** Advances the simulation through one failover after another. The last one begins before `untilMs`. */
  perform(untilMs: number): void {
    this.#cluster.addChecker(this);
    this.#repair();
    do {
      this.#failOver();
      this.#repair();
    } while (this.#cluster.queue.nowMs < untilMs);
  }

  onFencing(host: ManagedHost): void {
    const delayMs = this.#exitAfterAgentMs;
    this.#exitAfterAgentMs = null;
    if (delayMs !== null) this.#cluster.queue.after(delayMs, () => this.#cluster.crashManager(host));
  }

  #failOver(): void {
    const cluster = this.#cluster;
    const random = this.#random;
    const [lost, other] = random.shuffled(cluster.hosts) as [ManagedHost, ManagedHost];
    const [loss, strike] = random.pick(Object.entries(LOSSES));
    const [exit, [low, high]] = random.pick(Object.entries(EXITS));
    const exitMs = low + random.unit() * (high - low);
    const restartsRing = random.chance(0.1);
    other.disk.condition = random.pick(['well', 'well', 'well', 'read-only'] as const);
    if (random.chance(0.2)) other.disk.hungUntilMs = cluster.queue.nowMs + 5000;
    cluster.say(`FAULT: ${loss} (${lost.name}); a manager exits: ${exit}; its disk is ${other.disk.condition}`);
    // The commands meet the exit and the loss, and the checkers of acknowledged changes judge them.
    const lossMs = Math.max(0, -exitMs) + 300;
    for (let count = random.between(0, 2); count > 0; count--)
      cluster.queue.after(random.unit() * lossMs, this.#command);
    if (random.chance(0.6))
      cluster.queue.after(random.unit() * lossMs, () => cluster.ask(lost, this.#operators.withHigherStickiness()));
    if (exit === 'agent') this.#exitAfterAgentMs = exitMs;
    else cluster.queue.after(lossMs + exitMs, () => this.#restart(other, exit === 'long before' ? 1000 - exitMs : 0));
    this.#run(lossMs);
    strike(cluster, lost);
    for (const host of [other, lost])
      if (random.chance(0.3)) cluster.queue.after(random.unit() * 4000, () => this.#restart(host, 0));
    if (restartsRing) cluster.queue.after(random.unit() * 3000, () => cluster.crashRing(other));
    // The wait ends only after the last of these exits.
    this.#run(Math.max(4000, exitMs));
    if (restartsRing) cluster.startRing(other);
    const isPromised = !restartsRing && exit !== 'long before' && this.#hasPowerFencing;
    const isComplete = (): boolean =>
      cluster.hosts
        .filter(({ isPowered }) => isPowered)
        .map(serves)
        .join() === 'true';
    if (!isPromised) this.#run(WATCH_MS, isComplete);
    else if (this.#run(FAILOVER_MS, isComplete)) this.evaluations++;
    else throw new Violation(this.property, `the failover has not completed after: ${loss}, exit ${exit}`);
    this.#exitAfterAgentMs = null;
    cluster.cutPower(lost.ring.answers ? (serves(lost) ? other : lost) : lost, 'the operator ends the fault');
  }

  get #hasPowerFencing(): boolean {
    return this.#cluster.hosts.every(({ document }) => !document.includes(SHARED_DISK));
  }

  #restart(host: ManagedHost, restMs: number): void {
    if (host.answers) this.#cluster.crashManager(host, restMs + this.#random.pick([0, 0, 250, 1000]));
  }

  #repair(): void {
    const cluster = this.#cluster;
    cluster.ring.network.healAll();
    for (const { disk } of cluster.hosts) disk.condition = 'well';
    const isRepaired = (): boolean => {
      for (const host of cluster.hosts) cluster.boot(host);
      return describeUnsettled(cluster) === null && cluster.hosts.some(serves);
    };
    if (!this.#run(REPAIR_MS, isRepaired))
      throw new Violation(this.property, `after the repair, ${describeUnsettled(cluster) ?? 'the service is down'}`);
    this.#run(1000 + 5000 * this.#random.unit());
  }

  /** Returns whether the condition came true in time. */
  #run(durationMs: number, isDone = (): boolean => false): boolean {
    const { queue } = this.#cluster;
    for (const endMs = queue.nowMs + durationMs; !isDone();) {
      if (queue.nowMs >= endMs) return false;
      const untilMs = Math.min(endMs, queue.nowMs + LOOK_MS);
      while (queue.runNext(untilMs));
    }
    return true;
  }
}
