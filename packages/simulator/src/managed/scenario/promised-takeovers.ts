/** Brings a cluster into a random state, and then takes the status at its word: it cuts the power of a service's node. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import { type ServiceIsAvailable, TAKEOVER_MS } from '../checkers/availability.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';

const ROUNDS = 2;
/** Covers a monitor interval, and the second that the DC needs for each node to check its takeover. */
const QUIET_MS = 12_000;
/** Fence devices are checked every minute. */
const DEVICE_CHECK_MS = 130_000;
const LOOK_MS = 250;

export class PromisedTakeovers implements ManagedChecker {
  readonly property = 'a promised takeover happens when the node fails';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #availability: ServiceIsAvailable;
  readonly #random: SeededRandom;
  #changedMs = 0;

  constructor(cluster: ManagedCluster, availability: ServiceIsAvailable, random: SeededRandom) {
    this.#availability = availability;
    this.#cluster = cluster;
    this.#random = random;
  }

  onOperation(): void {
    this.#changedMs = this.#cluster.queue.nowMs;
  }

  /** Advances the simulation through all rounds. `strike` injects a random fault or command. */
  perform(strike: () => void): void {
    const random = this.#random;
    this.#runUntil(() => false, 3000);
    for (let round = 0; round < ROUNDS; round++) {
      for (let count = random.between(0, 4); count > 0; count--) {
        strike();
        this.#runUntil(() => false, random.unit() * 3000);
      }
      this.#weaken();
      this.onOperation();
      if (this.#runUntil(() => this.#cluster.queue.nowMs > this.#changedMs + QUIET_MS, TAKEOVER_MS))
        this.#testPromise();
      for (const host of this.#cluster.hosts) if (random.chance(0.7)) this.#cluster.boot(host);
    }
  }

  /** Sometimes breaks a fence device for good, and waits until the cluster can have noticed that. */
  #weaken(): void {
    if (!this.#random.chance(0.08)) return;
    const { name } = this.#random.pick(this.#cluster.hosts);
    this.#cluster.say(`FAULT: the fence device of ${name} is unreachable`);
    this.#cluster.devices.disconnect(null, name);
    this.#runUntil(() => false, DEVICE_CHECK_MS);
  }

  #testPromise(): void {
    const promises = this.#availability.promises();
    if (promises.length === 0) return;
    this.evaluations++;
    this.#availability.failHost(this.#cluster.host(this.#random.pick(promises).from));
  }

  #runUntil(isDone: () => boolean, limitMs: number): boolean {
    const { queue } = this.#cluster;
    for (const endMs = queue.nowMs + limitMs; !isDone();) {
      if (queue.nowMs >= endMs) return false;
      const untilMs = queue.nowMs + LOOK_MS;
      while (queue.runNext(untilMs));
    }
    return true;
  }
}
