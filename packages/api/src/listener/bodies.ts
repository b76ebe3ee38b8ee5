/**
 * Reads request bodies and writes response bodies with a fixed bound on the memory that a client can make the listener
 * retain.
 *
 * A listener that reaches its memory limit is restarted, which disconnects all clients. The number of requests is
 * limited by `ConnectionSlots`.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Writable } from 'node:stream';
import { NyxError, t } from '@nyx/foundation';
import { BODY_BYTES_MAX, CONFIGURATION_BYTES_MAX } from '../http/messages.ts';

/**
 * The limit on the total size of the request bodies that the listener buffers for one token or user. Without it, even a
 * read-only token could occupy 1 MiB in each of 256 requests.
 */
const CALLER_BYTES_MAX = 16 * CONFIGURATION_BYTES_MAX;
/**
 * The size of the pieces in which responses are written. TLS encrypts and queues everything that is written, even if
 * the client reads nothing.
 */
const PIECE_BYTES = 8 * 1024;

export class RequestBodies {
  /** The bytes allocated for the open requests of each caller. */
  readonly #heldBytes = new Map<string, number>();

  /**
   * Resolves with the whole body, which counts toward the limit of `caller` (`null` without a token) until `response`
   * is closed.
   *
   * Rejects with `NYX_API_BODY_TOO_LARGE` or `NYX_API_BODIES_PENDING` as soon as a limit is exceeded, and with a plain
   * error if the request is aborted. The rest of the body is then discarded.
   */
  read(request: IncomingMessage, response: ServerResponse, caller: string | null): Promise<Buffer> {
    const { promise, resolve, reject } = Promise.withResolvers<Buffer>();
    let body = Buffer.alloc(0);
    let size = 0;
    const giveUp = (error: Error): void => {
      request.off('data', append);
      this.#count(caller, -body.length);
      body = Buffer.alloc(0);
      reject(error);
    };
    // Copy each chunk. An HTTP/2 chunk is a view of the whole buffer it arrived in, so keeping one byte could retain 64
    // KiB.
    const append = (chunk: Buffer): void => {
      const needed = size + chunk.length;
      if (needed > body.length) {
        const capacity = 2 ** Math.ceil(Math.log2(needed));
        const refusal = this.#refusal(caller, needed, capacity - body.length);
        if (refusal !== null) {
          giveUp(refusal);
          return;
        }
        this.#count(caller, capacity - body.length);
        body = Buffer.concat([body], capacity);
      }
      size += chunk.copy(body, size);
    };
    request.on('data', append).once('end', () => resolve(body.subarray(0, size)));
    response.once('close', () => giveUp(new Error('The request was aborted.')));
    return promise;
  }

  #refusal(caller: string | null, bodyBytes: number, moreBytes: number): NyxError | null {
    if (bodyBytes <= BODY_BYTES_MAX) return null;
    if (caller === null)
      return new NyxError('NYX_API_BODY_TOO_LARGE', t`The body of an unauthenticated request exceeds 16 KiB.`);
    if (bodyBytes > CONFIGURATION_BYTES_MAX)
      return new NyxError('NYX_API_BODY_TOO_LARGE', t`The request body exceeds 1 MiB.`);
    if ((this.#heldBytes.get(caller) ?? 0) + moreBytes <= CALLER_BYTES_MAX) return null;
    const detail = t`The requests that ${caller} has in progress exceed the limit of 16 MiB for their combined bodies.`;
    return new NyxError('NYX_API_BODIES_PENDING', detail, { data: { retryAfterS: 1 } });
  }

  #count(caller: string | null, bytes: number): void {
    if (caller === null) return;
    const held = (this.#heldBytes.get(caller) ?? 0) + bytes;
    if (held === 0) this.#heldBytes.delete(caller);
    else this.#heldBytes.set(caller, held);
  }
}

/** Serializes writes, so that all responses sharing the queue have only one piece in flight. */
export class WriteQueue {
  /**
   * The queued response writes; the first is in progress. A write is removed as soon as its response closes. Otherwise
   * a client could stall one HTTP/2 stream and fill the queue with writes for streams that it has already reset.
   */
  readonly #writes = new Set<() => void>();

  /** Resolves when `piece` is written. Rejects if `response` fails or is closed first. */
  async write(response: Writable, piece: Buffer): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const begin = (): void => void response.write(piece, (error) => (error ? reject(error) : resolve()));
    const onClose = (): void => reject(new Error('The response stream was closed before the data was written.'));
    response.once('close', onClose);
    if (this.#writes.add(begin).size === 1) begin();
    try {
      await promise;
    } finally {
      response.off('close', onClose);
      const [first, next] = this.#writes;
      this.#writes.delete(begin);
      if (first === begin) next?.();
    }
  }
}

/**
 * Writes `chunks` no faster than the client reads them, and ends the response. Never rejects: a failure on either side
 * destroys the response.
 */
export async function sendBody(
  response: Writable,
  chunks: Iterable<Buffer> | AsyncIterable<Buffer>,
  queue: WriteQueue,
): Promise<void> {
  try {
    for await (const chunk of chunks) {
      for (let start = 0; start < chunk.length; start += PIECE_BYTES)
        await queue.write(response, chunk.subarray(start, start + PIECE_BYTES));
    }
    response.end();
  } catch {
    response.destroy();
  }
}
