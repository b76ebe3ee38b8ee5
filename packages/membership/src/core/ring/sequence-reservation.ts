/**
 * Keeps ring sequence numbers increasing across crashes without a disk write for each new ring.
 *
 * A number may be used only after it has been reserved on disk. Numbers are reserved in blocks well in advance, and a
 * restarted node treats its whole last reservation as used. So no write is needed between a peer's failure and the new
 * ring, and a hung disk does not affect membership until the block is used up (deviation D3).
 *
 * A restarted peer starts above this node's block, so a node that cannot write its disk could never merge with that
 * peer. The wall clock therefore serves as a second reservation that needs no write: every start skips the numbers up to
 * the current time in milliseconds, so those numbers can be used without reaching the disk.
 */

/** Returns the highest number that earlier runs may have used, from the reservation on disk and the wall clock. */
export const usedBeforeStart = (onDisk: number, epochMs: number): number => Math.max(onDisk, Math.floor(epochMs));

/**
 * Returns how much of a reservation up to `upTo` holds although it is not on disk. The numbers stay unique unless the
 * clock is set back and the node restarts before any write succeeds.
 */
export const reservedByClock = (upTo: number, epochMs: number): number => Math.min(upTo, Math.floor(epochMs));

/** Size of a reservation block. Even at one new ring per second, a block lasts over 15 minutes. */
export const RESERVATION_BLOCK = 1024;

/** Returns the highest number that the node had used or seen when it requested a reservation up to `upTo`. */
export const highestAtRequest = (upTo: number): number => upTo - 2 * RESERVATION_BLOCK;

export class SequenceReservation {
  #highest: number;
  #foreseen = 0;
  #durable: number;
  #asked: number;

  /**
   * `durable` is the highest ring sequence number that earlier runs of the ring process reserved on disk. All numbers
   * up to it may have been used.
   */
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
   * Records the sequence number of another ring, so that this node's next on-disk reservation is high enough to merge
   * with that ring. Until that reservation is written, this node keeps using its current numbers.
   */
  foresee(seq: number): void {
    if (seq > this.#foreseen) this.#foreseen = seq;
  }

  /** True if the ring sequence numbers reserved on disk include one that is higher than that of every known ring. */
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

  /**
   * Returns the ring sequence number up to which the caller must now store a reservation on disk, or `null` if none is
   * needed. Each number is returned only once.
   */
  due(): number | null {
    const next = Math.max(this.#highest, this.#foreseen);
    if (next + RESERVATION_BLOCK / 2 < this.#asked) return null;
    this.#asked = next + 2 * RESERVATION_BLOCK;
    return this.#asked;
  }
}
