/**
 * Framing for the ring's Unix socket: a preamble with the supported protocol versions, followed by length-prefixed
 * frames.
 *
 * Used by both client and server. At most one incomplete frame is buffered, of at most {@link FRAME_BYTES_MAX} bytes.
 */
/** The client protocol version that this release uses. */
export const CLIENT_FORMAT = 1;
export const PREAMBLE_BYTES = 6;
/** Maximum frame size: the largest group message plus its headers. */
export const FRAME_BYTES_MAX = 17 * 1024 * 1024;
/** Size of a frame's length prefix. */
export const LENGTH_BYTES = 4;
const SIGN = 'nyxr';
/** Small chunks received from the socket are merged into one buffer only up to this size. */
const MERGED_BYTES_MAX = 8192;
const NO_BYTES = new Uint8Array(0);

/** Encodes the first bytes of a connection: a magic string and the range of supported protocol versions. */
export function encodePreamble(lowest: number, highest: number): Uint8Array {
  return Uint8Array.from([...Buffer.from(SIGN, 'latin1'), lowest, highest]);
}

/** Returns the version range in a preamble, or `null` if the bytes are not a valid preamble. */
export function decodePreamble(bytes: Uint8Array): { readonly lowest: number; readonly highest: number } | null {
  const sign = String.fromCharCode(...bytes.subarray(0, SIGN.length));
  if (bytes.length < PREAMBLE_BYTES || sign !== SIGN) return null;
  const lowest = bytes[4] ?? 0;
  const highest = bytes[5] ?? 0;
  return lowest <= highest ? { lowest, highest } : null;
}

/** Writes a frame's length prefix (big-endian). */
export function writeLength(into: Uint8Array, offset: number, length: number): void {
  into[offset] = length >>> 24;
  into[offset + 1] = length >>> 16;
  into[offset + 2] = length >>> 8;
  into[offset + 3] = length;
}

/** Reassembles frames from stream chunks. A frame that lies within one chunk is not copied. */
export class FrameReader {
  /** The oldest chunk, of which the bytes from `#offset` on are unread. */
  #first: Uint8Array = NO_BYTES;
  #offset = 0;
  readonly #others: Uint8Array[] = [];
  #bytes = 0;

  push(chunk: Uint8Array): void {
    this.#bytes += chunk.length;
    if (this.#offset === this.#first.length && this.#others.length === 0) {
      this.#first = chunk;
      this.#offset = 0;
    } else {
      this.#others.push(chunk);
      this.#merge();
    }
  }

  /** Number of buffers that contain unread data. */
  get chunkCount(): number {
    return this.#others.length + (this.#offset < this.#first.length ? 1 : 0);
  }

  /** Removes and returns the first `count` bytes, or returns `null` if fewer are buffered. */
  take(count: number): Uint8Array | null {
    if (this.#bytes < count) return null;
    this.#bytes -= count;
    if (this.#first.length - this.#offset < count) return this.#joined(count);
    this.#offset += count;
    return this.#first.subarray(this.#offset - count, this.#offset);
  }

  /** Returns the next complete frame, `null` if there is none yet, or `too-long` if its length exceeds the limit. */
  next(): Uint8Array | 'too-long' | null {
    if (this.#bytes < LENGTH_BYTES) return null;
    if (this.#first.length - this.#offset < LENGTH_BYTES) this.#joinHead();
    const head = this.#first;
    const at = this.#offset;
    const high = ((head[at] ?? 0) << 16) | ((head[at + 1] ?? 0) << 8) | (head[at + 2] ?? 0);
    const length = high * 256 + (head[at + 3] ?? 0);
    if (length > FRAME_BYTES_MAX) return 'too-long';
    if (this.#bytes < LENGTH_BYTES + length) return null;
    this.#offset += LENGTH_BYTES;
    this.#bytes -= LENGTH_BYTES;
    return this.take(length);
  }

  /** Merges small chunks pairwise, so that a client that writes byte by byte does not cost one buffer per byte. */
  #merge(): void {
    for (;;) {
      const last = this.#others.at(-1);
      const before = this.#others.at(-2);
      if (!last || !before || before.length > last.length || before.length + last.length > MERGED_BYTES_MAX) return;
      this.#others.length -= 2;
      this.#others.push(Buffer.concat([before, last]));
    }
  }

  /** Concatenates the chunks when a length prefix spans a chunk boundary. */
  #joinHead(): void {
    this.#first = Buffer.concat([this.#first.subarray(this.#offset), ...this.#others]);
    this.#offset = 0;
    this.#others.length = 0;
  }

  /** Removes `count` bytes that span several chunks, and copies only those bytes. */
  #joined(count: number): Uint8Array {
    const whole = Buffer.allocUnsafe(count);
    let filled = 0;
    while (filled < count) {
      const part = this.#first.subarray(this.#offset, this.#offset + count - filled);
      whole.set(part, filled);
      filled += part.length;
      this.#offset += part.length;
      if (this.#offset < this.#first.length) continue;
      this.#first = this.#others.shift() ?? NO_BYTES;
      this.#offset = 0;
    }
    return whole;
  }
}
