import { type Checker, entryOf, type SimulatedProcess, Violation, type WorkloadMessage } from './checker.ts';

/** Checks that a process delivers each message at most once, and each sender's messages in FIFO order. */
export class MessagesAreDeliveredOnceInTheSendersOrder implements Checker {
  readonly property = 'a process delivers each message at most once, in the order it was sent';
  evaluations = 0;
  readonly #last = new Map<string, number>();

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    const number = Number(message.id.slice(message.id.lastIndexOf('.') + 1));
    const key = `${process.name} ${message.sender.name}`;
    const last = entryOf(this.#last, key, () => 0);
    this.evaluations++;
    if (number <= last)
      throw new Violation(
        this.property,
        `${process.name} delivered ${message.id} after message ${last} of the same sender`,
      );
    this.#last.set(key, number);
  }
}
