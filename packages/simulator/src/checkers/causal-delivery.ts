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
 * Checks causal order: before a process delivers a message, it has delivered every message of the same ring that the
 * sender had delivered or sent earlier.
 */
export class MessagesComeAfterTheirCauses implements Checker {
  readonly property =
    'a message is delivered after all messages of its ring that its sender had delivered or sent earlier';
  evaluations = 0;
  readonly #truth: WorldTruth;
  /**
   * The two direct causes of each message: the last message that its sender had delivered, and the last that its sender
   * had sent, when the message was submitted.
   */
  readonly #causes = new Map<string, readonly (string | undefined)[]>();
  readonly #delivered = new Map<string, Set<string>>();
  readonly #lastDelivered = new Map<string, string>();
  readonly #lastSent = new Map<string, string>();

  constructor(truth: WorldTruth) {
    this.#truth = truth;
  }

  onSubmitted(process: SimulatedProcess, message: WorkloadMessage): void {
    this.#causes.set(message.id, [this.#lastDelivered.get(process.name), this.#lastSent.get(process.name)]);
    this.#lastSent.set(process.name, message.id);
  }

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    const delivered = entryOf(this.#delivered, process.name, () => new Set());
    delivered.add(message.id);
    this.#lastDelivered.set(process.name, message.id);
    const place = this.#truth.placeOf(message.id);
    if (place === null) return;
    for (const cause of this.#causes.get(message.id) ?? []) {
      const causePlace = cause === undefined ? null : this.#truth.placeOf(cause);
      if (cause === undefined || causePlace === null || ringName(causePlace.ring) !== ringName(place.ring)) continue;
      this.evaluations++;
      if (delivered.has(cause)) continue;
      throw new Violation(
        this.property,
        `${process.name} delivered ${message.id} without the preceding ${cause} of ring ${ringName(place.ring)}`,
      );
    }
  }
}
