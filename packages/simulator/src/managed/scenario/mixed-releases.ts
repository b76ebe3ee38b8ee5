/**
 * Simulates a rolling upgrade to a future release. That release has the next feature level, and accepts configurations
 * that the current release cannot read.
 */
import type { Environment, ManagerCore } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';

/** Tells whether a configuration uses a value that only the future release knows. */
type NeedsNextRelease = (configuration: NonNullable<ManagerCore['configuration']>) => boolean;

/** Returns the `release` of a host that runs the current or the future release. */
export const releaseOf =
  (which: 'current' | 'next', needsNext: NeedsNextRelease): ManagedHost['release'] =>
  (environment) => {
    const nextLevel = environment.featureLevel + 1;
    const readDocument: Environment['readDocument'] = (document, origin) => {
      const reading = environment.readDocument(document, origin);
      if (!reading.ok || !needsNext(reading.configuration)) return reading;
      if (which === 'next') return { ...reading, featureLevel: nextLevel };
      return { ok: false, refusal: { code: 'NYX_CONFIG_WRONG_VALUE', message: `${origin} has an unknown value` } };
    };
    return { ...environment, readDocument, featureLevel: which === 'next' ? nextLevel : environment.featureLevel };
  };

/** Upgrades hosts at random when their managers start. Every second change of the stickiness needs the upgrade. */
export class MixedReleases implements ManagedChecker {
  readonly property = 'no property: this checker only upgrades hosts';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #random: SeededRandom;
  readonly #next: ManagedHost['release'];

  constructor(cluster: ManagedCluster, firstStickiness: number, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
    const needsNext: NeedsNextRelease = ({ defaults }) => (defaults.stickiness - firstStickiness) % 2 === 1;
    this.#next = releaseOf('next', needsNext);
    for (const host of cluster.hosts) host.release = releaseOf('current', needsNext);
  }

  onRecovered(host: ManagedHost): void {
    if (this.#random.chance(0.5)) this.#upgrade(host);
  }

  /** A node that joins for the first time is refused if the configuration is too new for it. Its operator upgrades it. */
  onLook(): void {
    for (const host of this.#cluster.hosts) {
      if (host.release === this.#next || host.manager?.core.state.committed.version !== null) continue;
      if (host.manager.core.status().manager.state !== 'refused') continue;
      this.#upgrade(host);
      this.#cluster.crashManager(host);
    }
  }

  #upgrade(host: ManagedHost): void {
    if (host.release !== this.#next) this.#cluster.say(`${host.name} is upgraded to the next feature level`);
    host.release = this.#next;
  }
}
