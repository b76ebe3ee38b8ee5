import type { RingConfiguration } from '@nyx/membership';
import { type Checker, ringName, type SimulatedProcess, Violation, type WorldTruth } from './checker.ts';

/** Checks that a node installs a ring only if the ring's sequence number is reserved on the node's disk. */
export class RingIdsAreReservedBeforeTheyAreUsed implements Checker {
  readonly property = 'a ring ID is used only after it has been reserved on disk';
  evaluations = 0;
  readonly #truth: WorldTruth;

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onConfiguration(process: SimulatedProcess, { kind, ring }: RingConfiguration): void {
    if (kind !== 'regular') return;
    this.evaluations++;
    const reserved = this.#truth.reservedRingSeq(process.node);
    if (ring.seq <= reserved) return;
    throw new Violation(
      this.property,
      `${process.name} installed ring ${ringName(ring)}, but its disk reserves sequence numbers only up to ${reserved}`,
    );
  }
}
