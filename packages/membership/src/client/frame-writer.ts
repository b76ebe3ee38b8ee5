/**
 * Writes frames to a socket, batching those from the same tick because small writes are expensive.
 *
 * Short frames are copied into a buffer whose contents are never overwritten. Long payloads are passed to the socket
 * without copying.
 */
import type { Socket } from 'node:net';
import type { PayloadEncoding } from '../core/payload-encoding.ts';
import { LENGTH_BYTES, writeLength } from './frame-stream.ts';

/** Payloads below this size are copied, which is cheaper than an extra buffer in the write. */
const LONG_BYTES = 4096;
/**
 * Minimum and maximum size of an output buffer. Each new buffer is twice as large as the last, starting small because
 * most connections send little.
 */
const STRETCH_BYTES_MIN = 4096;
const STRETCH_BYTES_MAX = 65_536;

const NO_BYTES = new Uint8Array(0);

export class FrameWriter {
  readonly #socket: Socket;
  #stretch: Uint8Array = NO_BYTES;
  /** The range of the current output buffer that has been filled but not yet added to the list of pieces to write. */
  #from = 0;
  #to = 0;
  #pieces: Uint8Array[] = [];
  #pendingBytes = 0;
  #isFlushDue = false;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Number of bytes that are queued but not yet written to the socket. */
  get unreadBytes(): number {
    return this.#pendingBytes + this.#socket.writableLength;
  }

  /** Queues a frame to be sent after the current callback returns. The caller must not modify `content` afterwards. */
  send(content: Uint8Array): void {
    this.#reserve(LENGTH_BYTES);
    writeLength(this.#stretch, this.#to, content.length);
    this.#to += LENGTH_BYTES;
    this.#put(content);
    this.#pendingBytes += LENGTH_BYTES + content.length;
    this.#flushSoon();
  }

  /** Like `send`, for a frame that consists of `payload` with a precomputed header `encoding`. */
  sendPayload(encoding: PayloadEncoding, payload: Uint8Array): void {
    const headLength = encoding.headLength(payload.length);
    const frameLength = headLength + payload.length;
    this.#reserve(LENGTH_BYTES + headLength + (payload.length < LONG_BYTES ? payload.length : 0));
    writeLength(this.#stretch, this.#to, frameLength);
    this.#to = encoding.writeHead(this.#stretch, this.#to + LENGTH_BYTES, payload.length);
    this.#put(payload);
    this.#pendingBytes += LENGTH_BYTES + frameLength;
    this.#flushSoon();
  }

  /** Writes all queued frames to the socket immediately. */
  flush(): void {
    this.#isFlushDue = false;
    this.#endPiece();
    const pieces = this.#pieces;
    this.#pieces = [];
    this.#pendingBytes = 0;
    if (pieces.length === 0 || !this.#socket.writable) return;
    if (pieces.length === 1) {
      this.#socket.write(pieces[0] as Uint8Array);
      return;
    }
    this.#socket.cork();
    for (const piece of pieces) this.#socket.write(piece);
    this.#socket.uncork();
  }

  #flushSoon(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    queueMicrotask(() => this.flush());
  }

  #put(bytes: Uint8Array): void {
    if (bytes.length >= LONG_BYTES) {
      this.#endPiece();
      this.#pieces.push(bytes);
      return;
    }
    this.#reserve(bytes.length);
    this.#stretch.set(bytes, this.#to);
    this.#to += bytes.length;
  }

  #reserve(length: number): void {
    if (this.#to + length <= this.#stretch.length) return;
    this.#endPiece();
    const doubled = Math.min(STRETCH_BYTES_MAX, Math.max(STRETCH_BYTES_MIN, this.#stretch.length * 2));
    this.#stretch = Buffer.allocUnsafeSlow(Math.max(doubled, length));
    this.#from = 0;
    this.#to = 0;
  }

  #endPiece(): void {
    if (this.#from === this.#to) return;
    this.#pieces.push(this.#stretch.subarray(this.#from, this.#to));
    this.#from = this.#to;
  }
}
