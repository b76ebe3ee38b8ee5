import type { RingConfiguration } from '@nyx/membership';
import { type Checker, ringName, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Checks that nodes with different local settings never form a ring together. */
export class MembersHaveTheSameSettings implements Checker {
  readonly property = 'members of a ring have the same local settings';
  evaluations = 0;
  readonly #truth: WorldTruth;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onConfiguration(process: SimulatedProcess, { ring, members }: RingConfiguration): void {
    if (this.#truth.scenario.faults.staleSettings === 0) return;
    const isStale = this.#truth.recordOf(process)?.isStale;
    for (const { node, incarnation } of members) {
      this.evaluations++;
      const other = this.#truth.recordOf({ node, incarnation, name: `${node}/${incarnation}` });
      if (other?.isStale === isStale) continue;
      throw new Violation(
        this.property,
        `${process.name} is in ring ${ringName(ring)} with ${node}/${incarnation}, whose settings differ`,
      );
    }
  }
}
