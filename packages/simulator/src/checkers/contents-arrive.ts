import type { GroupDelivery } from '@nyx/membership/core/ring/effects';
import { GROUP, isAsMade, readMessageId } from '../world/workload.ts';
import { type Checker, type SimulatedProcess, Violation, type WorkloadMessage } from './checker.ts';

/** Checks that a delivered message equals the submitted one byte for byte, despite fragmentation and reassembly. */
export class MessagesArriveAsTheyWereSent implements Checker {
  readonly property = 'a message is delivered unchanged';
  evaluations = 0;
  readonly #bytes = new Map<string, number>();

  onSubmitted(_process: SimulatedProcess, { id }: WorkloadMessage, bytes: number): void {
    this.#bytes.set(id, bytes);
  }

  onGroupDelivery(process: SimulatedProcess, { group, event }: GroupDelivery): void {
    if (group !== GROUP || event.type !== 'message') return;
    const id = readMessageId(event.payload);
    const bytes = this.#bytes.get(id);
    this.evaluations++;
    if (bytes !== undefined && isAsMade(event.payload, id, bytes)) return;
    const words =
      `${process.name} delivered a corrupted ${id}: ${event.payload.length} bytes delivered, ` +
      `${bytes ?? 'none'} sent`;
    throw new Violation(this.property, words);
  }
}
