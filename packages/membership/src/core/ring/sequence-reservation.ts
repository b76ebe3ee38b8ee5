/**
 * Keeps ring sequence numbers increasing across crashes without a disk write for each new ring.
 *
 * A number may be used only after it has been reserved on disk. Numbers are reserved in blocks well in advance, and a
 * restarted node treats its whole last reservation as used. So no write is needed between a peer's failure and the new
 * ring, and a hung disk does not affect membership until the block is used up (deviation D3).
 */

/** Size of a reservation block. Even at one new ring per second, a block lasts over 15 minutes. */
export const RESERVATION_BLOCK = 1024;

export class SequenceReservation {
  #highest: number;
  #foreseen = 0;
  #durable: number;
  #asked: number;

  /** `durable` is the last reservation of earlier incarnations, which may have been used completely. */
  constructor(durable: number) {
    this.#highest = durable;
    this.#durable = durable;
    this.#asked = durable;
  }

  /** The highest ring sequence number that this node has used or seen. */
  get highest(): number {
    return this.#highest;
  }

  /** The highest ring sequence number that this node has seen or reserved. */
  get reach(): number {
    return Math.max(this.#highest, this.#durable);
  }

  /** Records that a ring with this sequence number exists or has been proposed. */
  heard(seq: number): void {
    if (seq > this.#highest) this.#highest = seq;
  }

  /**
   * Records another ring's sequence number, so that the next reservation allows merging with it. Until that is durable,
   * this node keeps using its current numbers.
   */
  foresee(seq: number): void {
    if (seq > this.#foreseen) this.#foreseen = seq;
  }

  /** True if the reservation allows a ring newer than all other known rings. */
  get coversForeseen(): boolean {
    return this.covers(Math.max(this.#highest, this.#foreseen) + 1);
  }

  /** Records that the reservation up to `upTo` is durable. */
  reserved(upTo: number): void {
    if (upTo > this.#durable) this.#durable = upTo;
  }

  /** True if `seq` is reserved on disk, so a ring with that number may be entered. */
  covers(seq: number): boolean {
    return seq <= this.#durable;
  }

  /** Returns the next reservation to persist, or `null` if none is due. Each reservation is returned once. */
  due(): number | null {
    const next = Math.max(this.#highest, this.#foreseen);
    if (next + RESERVATION_BLOCK / 2 < this.#asked) return null;
    this.#asked = next + 2 * RESERVATION_BLOCK;
    return this.#asked;
  }
}
