import type { RingConfiguration } from '@nyx/membership';
import { type Checker, entryOf, ringName, type SimulatedProcess, Violation, type WorkloadMessage } from './checker.ts';

/** Checks that within one regular configuration every process delivers a prefix of the same message sequence. */
export class AgreedDeliveriesArePrefixesOfOneSequence implements Checker {
  readonly property = 'agreed deliveries within a regular configuration are prefixes of one sequence';
  evaluations = 0;
  readonly #sequences = new Map<string, string[]>();
  readonly #places = new Map<string, { ring: string; count: number } | null>();

  onConfiguration(process: SimulatedProcess, configuration: RingConfiguration): void {
    const isRegular = configuration.kind === 'regular';
    this.#places.set(process.name, isRegular ? { ring: ringName(configuration.ring), count: 0 } : null);
  }

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    const place = this.#places.get(process.name);
    if (!place) return;
    const sequence = entryOf(this.#sequences, place.ring, () => []);
    const expected = sequence[place.count++];
    if (expected === undefined) {
      sequence.push(message.id);
      return;
    }
    this.evaluations++;
    if (expected === message.id) return;
    const details =
      `${process.name} delivered ${message.id} as message ${place.count} of ring ${place.ring}, ` +
      `but others delivered ${expected}`;
    throw new Violation(this.property, details);
  }
}
