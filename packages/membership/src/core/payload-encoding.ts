/**
 * Fast path for encoding and decoding messages that consist of fixed fields and a payload.
 *
 * Group messages are most of a ring's traffic, and all messages from one sender share a prefix. The codec encodes that
 * prefix once, after which it is only copied and compared, in a quarter of the time. The output is identical to the
 * codec's. Input that does not match this exact layout is left to the codec:
 *
 * `outer tag, length, fixed fields, payload tag, length, payload`
 */

/** Returns the size of the safe integer `value` as a varint. */
function varintLength(value: number): number {
  let length = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) length += 1;
  return length;
}

/** Writes the safe integer `value` as a varint and returns the offset after it. */
function writeVarint(into: Uint8Array, offset: number, value: number): number {
  let at = offset;
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) into[at++] = (rest % 0x80) | 0x80;
  into[at++] = rest;
  return at;
}

/** A precomputed encoding for messages that differ only in their payload, which must be smaller than 256 MiB. */
export class PayloadEncoding {
  readonly #outerTag: number;
  readonly #fixed: Uint8Array;
  readonly #payloadTag: number;
  #cursor = 0;

  /** `example` is one such message, encoded with an empty payload. The encoding keeps no reference to its memory. */
  constructor(example: Uint8Array) {
    const payloadAt = example.length - 2;
    this.#outerTag = example[0] ?? 0;
    this.#payloadTag = example[payloadAt] ?? 0;
    this.#cursor = 1;
    this.#readVarint(example);
    // `slice` does not copy a `Buffer`, so each cached encoding would keep a whole block of Node.js's buffer pool alive.
    this.#fixed = Uint8Array.from(example.subarray(this.#cursor, payloadAt));
  }

  /** Returns the header size for a payload of the given length. */
  headLength(payloadLength: number): number {
    const inner = this.#innerLength(payloadLength);
    return 1 + varintLength(inner) + inner - payloadLength;
  }

  /** Returns the header for a payload of the given length. */
  head(payloadLength: number): Uint8Array {
    const head = new Uint8Array(this.headLength(payloadLength));
    this.writeHead(head, 0, payloadLength);
    return head;
  }

  /** Writes the header and returns the offset at which the payload starts. */
  writeHead(into: Uint8Array, offset: number, payloadLength: number): number {
    let at = offset;
    into[at++] = this.#outerTag;
    at = writeVarint(into, at, this.#innerLength(payloadLength));
    into.set(this.#fixed, at);
    at += this.#fixed.length;
    into[at++] = this.#payloadTag;
    return writeVarint(into, at, payloadLength);
  }

  /** Returns the payload of `message` without copying, or `null` if the message does not match this encoding. */
  payloadOf(message: Uint8Array): Uint8Array | null {
    const fixed = this.#fixed;
    if (message[0] !== this.#outerTag) return null;
    this.#cursor = 1;
    if (this.#readVarint(message) !== message.length - this.#cursor) return null;
    let at = this.#cursor;
    for (let index = 0; index < fixed.length; index += 1, at += 1) if (message[at] !== fixed[index]) return null;
    if (message[at] !== this.#payloadTag) return null;
    this.#cursor = at + 1;
    if (this.#readVarint(message) !== message.length - this.#cursor) return null;
    return message.subarray(this.#cursor);
  }

  /** Reads a varint at the cursor and advances it. Returns NaN if the varint is truncated or longer than four bytes. */
  #readVarint(message: Uint8Array): number {
    let value = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = message[this.#cursor++] ?? 0x80;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    return Number.NaN;
  }

  #innerLength(payloadLength: number): number {
    return this.#fixed.length + 1 + varintLength(payloadLength) + payloadLength;
  }
}
