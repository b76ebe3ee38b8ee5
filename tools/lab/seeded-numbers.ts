/** A deterministic pseudorandom number generator (xorshift). */
export class SeededNumbers {
  #state: number;

  constructor(seed: number) {
    this.#state = (Math.imul(seed, 0x9e3779b1) ^ 0x85ebca6b) >>> 0 || 1;
  }

  below(bound: number): number {
    this.#state ^= this.#state << 13;
    this.#state ^= this.#state >>> 17;
    this.#state = (this.#state ^ (this.#state << 5)) >>> 0;
    return this.#state % bound;
  }

  between(low: number, high: number): number {
    return low + this.below(high - low + 1);
  }
}
