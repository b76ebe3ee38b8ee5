/** The faults that only a cluster with a DRBD volume has: a broken replication link, and sick hosts. */
import type { SeededRandom } from '../../world/seeded-random.ts';
import { DATA } from '../world/documents.ts';
import type { DrbdVolume } from '../world/drbd-volume.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import { SICKNESSES } from '../world/sicknesses.ts';

export const VOLUME_FAULTS = ['cutReplication', 'sickenHost'] as const;

export class VolumeFaults {
  readonly #cluster: ManagedCluster;
  readonly #volume: DrbdVolume;
  readonly #repairs = new Set<() => void>();

  constructor(cluster: ManagedCluster, volume: DrbdVolume) {
    this.#cluster = cluster;
    this.#volume = volume;
  }

  /** Injects the fault and returns its description. */
  strike(name: (typeof VOLUME_FAULTS)[number], random: SeededRandom): string {
    const durationMs = random.pick([1500, 8000, 25_000]) * (0.7 + 0.6 * random.unit());
    if (name === 'cutReplication') {
      if (random.chance(0.4)) this.#cluster.queue.after(durationMs / 6, () => this.#losePrimary());
      return this.#inject('the replication link is broken', durationMs, (isBroken) => {
        this.#volume.isLinkBroken = isBroken;
      });
    }
    const host = random.pick(this.#cluster.hosts);
    const [sickness, setSick] = random.pick(Object.entries(SICKNESSES));
    return this.#inject(`${host.name} has the sickness ${sickness}`, durationMs, (isSick) => setSick(host, isSick));
  }

  repairAll(): void {
    for (const repair of this.#repairs) repair();
  }

  /** Independent faults rarely leave a survivor whose disk is stale, but still says that it is up to date. */
  #losePrimary(): void {
    const primary = this.#cluster.hosts.find(({ agents }) => agents?.promoted.has(DATA));
    if (primary && this.#volume.isLinkBroken) this.#cluster.cutPower(primary, 'injected fault');
  }

  #inject(words: string, durationMs: number, setFaulty: (isFaulty: boolean) => void): string {
    const repair = (): void => {
      if (!this.#repairs.delete(repair)) return;
      this.#cluster.say(`REPAIR: ${words}`);
      setFaulty(false);
    };
    setFaulty(true);
    this.#repairs.add(repair);
    this.#cluster.queue.after(durationMs, repair);
    return `${words} for ${durationMs.toFixed(0)} ms`;
  }
}
