/** Keeps only the last bytes of a stream, which bounds the memory that an agent's output can use. */
export class OutputTail {
  readonly #bytesMax: number;
  readonly #chunks: Uint8Array[] = [];
  #byteCount = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  add(chunk: Uint8Array): void {
    // Copy the chunk, because the caller may reuse its buffer.
    this.#chunks.push(Uint8Array.from(chunk));
    this.#byteCount += chunk.length;
    let oldest = this.#chunks[0];
    while (oldest && this.#byteCount - oldest.length >= this.#bytesMax) {
      this.#chunks.shift();
      this.#byteCount -= oldest.length;
      oldest = this.#chunks[0];
    }
  }

  bytes(): Uint8Array {
    return Buffer.concat(this.#chunks).subarray(-this.#bytesMax);
  }
}
