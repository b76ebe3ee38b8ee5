/** Unequal quorum votes, which operators change while the cluster runs. */
import type { ManagerCore } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import type { ManagedChecker } from '../checkers/checker.ts';
import { reloadRing } from '../world/differing-settings.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';

/** Draws the votes of each node. One node has several, so that `two-node` never applies; others may have none. */
export const drawVotes = (nodeCount: number, random: SeededRandom): readonly number[] =>
  random.shuffled(Array.from({ length: nodeCount }, (_, index) => random.pick(index === 0 ? [2, 3] : [0, 1, 1, 2])));

/** Makes each ring daemon follow its manager's configuration after a short delay, as `local-sync.ts` does. */
export class RingReloads implements ManagedChecker {
  readonly property = 'no property: this checker only reloads ring daemons';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #loaded = new Map<ManagedHost, ManagerCore['configuration']>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onRecovered(host: ManagedHost): void {
    // A simulated ring daemon starts with all hosts as its nodes.
    if (this.#loaded.get(host)?.nodes.length !== this.#cluster.hosts.length) this.#loaded.delete(host);
  }

  onLook(): void {
    for (const host of this.#cluster.hosts) {
      const configuration = host.manager?.core.configuration;
      if (!configuration || !host.answers || configuration === this.#loaded.get(host)) continue;
      this.#loaded.set(host, configuration);
      const votes = configuration.nodes.map((node) => node.votes);
      this.#cluster.ring.settings.nextVotes.set(host.id, votes);
      reloadRing(host);
    }
  }
}
