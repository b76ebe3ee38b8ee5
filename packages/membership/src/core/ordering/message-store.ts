/**
 * Buffers the messages of one ring for delivery and retransmission.
 *
 * It tracks gaps and never looks at message contents. All messages up to `aru` (Totem's "all received up to") have been
 * received. A message is discarded only after all members have received it.
 */
import type { MessageFrame, SeqRun } from '../ring/frames.ts';

export class MessageStore {
  readonly #messages = new Map<number, MessageFrame>();
  #aru = 0;
  #high = 0;
  #discarded = 0;

  /** All messages up to this sequence number have been received. */
  get aru(): number {
    return this.#aru;
  }

  /** The highest sequence number received. */
  get high(): number {
    return this.#high;
  }

  /** How many messages are held in memory. */
  get size(): number {
    return this.#messages.size;
  }

  get(seq: number): MessageFrame | undefined {
    return this.#messages.get(seq);
  }

  /** True if the message has been received, even if it has since been discarded. */
  has(seq: number): boolean {
    return seq <= this.#aru || this.#messages.has(seq);
  }

  /** Stores a message. Returns false if it is a duplicate. */
  insert(message: MessageFrame): boolean {
    if (this.has(message.seq)) return false;
    this.#messages.set(message.seq, message);
    if (message.seq > this.#high) this.#high = message.seq;
    while (this.#messages.has(this.#aru + 1)) this.#aru++;
    return true;
  }

  /** Returns the first `countMax` missing sequence numbers up to `upTo`. */
  missing(upTo: number, countMax: number): number[] {
    const missing: number[] = [];
    for (let seq = this.#aru + 1; seq <= upTo && missing.length < countMax; seq++) {
      if (!this.#messages.has(seq)) missing.push(seq);
    }
    return missing;
  }

  /** Returns the missing sequence numbers between `aru` and `high`, as ranges. */
  missingRuns(): SeqRun[] {
    const runs: SeqRun[] = [];
    let first = 0;
    for (let seq = this.#aru + 1; seq <= this.#high; seq++) {
      if (!this.#messages.has(seq)) first ||= seq;
      else if (first) {
        runs.push({ first, last: seq - 1 });
        first = 0;
      }
    }
    return runs;
  }

  /** Discards the messages up to `upTo`, which no member can request any more. */
  discard(upTo: number): void {
    const last = Math.min(upTo, this.#aru);
    while (this.#discarded < last) this.#messages.delete(++this.#discarded);
  }
}
