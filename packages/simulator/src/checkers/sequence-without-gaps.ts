import type { RingConfiguration } from '@nyx/membership';
import {
  type Checker,
  entryOf,
  ringName,
  type SimulatedProcess,
  Violation,
  type WorkloadMessage,
  type WorldTruth,
} from './checker.ts';

/**
 * Checks that a surviving member misses no message: in a regular configuration it delivers the ring's messages in
 * sequence without gaps, and by the end of the run it has delivered all messages of its current ring.
 */
export class NoMessageIsLostToAContinuingMember implements Checker {
  readonly property = 'no message of the ring is skipped in a regular configuration';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /** Each process's current regular ring configuration, and how many messages the process has delivered in it. */
  readonly #places = new Map<string, { readonly configuration: RingConfiguration; count: number } | null>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onConfiguration(process: SimulatedProcess, configuration: RingConfiguration): void {
    this.#places.set(process.name, configuration.kind === 'regular' ? { configuration, count: 0 } : null);
  }

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    const place = entryOf(this.#places, process.name, () => null);
    // A single-member ring sends nothing over the network, so the simulator cannot observe its message sequence.
    if (place === null || place.configuration.members.length === 1) return;
    const { ring } = place.configuration;
    const expected = this.#truth.sequenceOf(ring)[place.count++];
    this.evaluations++;
    if (expected === message.id) return;
    throw new Violation(
      this.property,
      `${process.name} delivered ${message.id} in ring ${ringName(ring)}, but message ${place.count} is ${expected}`,
    );
  }

  atEnd(running: readonly SimulatedProcess[]): void {
    for (const process of running) {
      const place = this.#places.get(process.name);
      if (!place || place.configuration.members.length === 1) continue;
      this.evaluations++;
      const sequence = this.#truth.sequenceOf(place.configuration.ring);
      if (sequence.length === place.count) continue;
      throw new Violation(this.property, `${process.name} never delivered ${sequence[place.count]} of its ring`);
    }
  }
}
