import { type Checker, type SimulatedProcess, Violation } from './checker.ts';

/** The byte offset of the counter in a nonce. The counter stays far below the largest safe integer. */
const COUNTER_OFFSET = 4;

/** Checks that a nonce is never reused with the same key: the counter only increases. */
export class NoNonceIsUsedTwice implements Checker {
  readonly property = 'no nonce is used twice with the same key';
  evaluations = 0;
  readonly #highest = new Map<string, number>();

  onSealed(process: SimulatedProcess, key: string, nonce: Uint8Array): void {
    let counter = 0;
    for (let index = COUNTER_OFFSET; index < nonce.length; index++) counter = counter * 256 + (nonce[index] ?? 0);
    const highest = this.#highest.get(key);
    this.#highest.set(key, counter);
    if (highest === undefined) return;
    this.evaluations++;
    if (counter <= highest)
      throw new Violation(
        this.property,
        `${process.name} used nonce counter ${counter} after ${highest} with the same key`,
      );
  }
}
