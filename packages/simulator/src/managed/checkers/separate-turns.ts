/**
 * Checks that the turns of a fence race never overlap: no node begins an order while its peer's order against it is under
 * way. The times come from the simulated agents and devices, and not from the turns that the managers compute.
 */
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

export class TurnsNeverOverlap implements ManagedChecker {
  readonly property = 'the turns of two nodes never overlap';
  evaluations = 0;
  readonly #cluster: ManagedCluster;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onTurnUsed(host: ManagedHost, target: string): void {
    this.evaluations++;
    if (this.#cluster.devices.hasTurnUnderWay(target, host))
      throw new Violation(this.property, `${host.name} begins its order while that of ${target} is under way`);
  }
}
