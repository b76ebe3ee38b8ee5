/**
 * Server side of one client connection: frame I/O and flow control.
 *
 * A client must receive every event, so outgoing frames are buffered. When the buffer grows large, the ring stops
 * reading from that client. When it exceeds the hard limit, the client is disconnected.
 */
import type { Socket } from 'node:net';
import { NyxError, type NyxErrorCode } from '@nyx/foundation';
import { CLIENT_FORMAT, decodePreamble, encodePreamble, FrameReader, PREAMBLE_BYTES } from '../client/frame-stream.ts';
import { FrameWriter } from '../client/frame-writer.ts';
import { MalformedFrame, multicastFrameEncoding } from '../client/view-codec.ts';
import type { PayloadEncoding } from '../core/payload-encoding.ts';
import { ReceivedEncodings } from '../core/remembered-encodings.ts';
import { decodeRequest, type NumberedRequest, ringFrames } from './request-codec.ts';

/** The ring stops reading from a client that has more unread bytes than this, until half of them are read. */
export const UNREAD_THROTTLE_BYTES = 4 * 1024 * 1024;
/** A client that has more unread bytes than this is disconnected as too slow. */
export const UNREAD_BYTES_MAX = 64 * 1024 * 1024;

export type GoneReason = 'clean' | 'process-died' | 'too-slow' | 'malformed';

/** Callbacks from a connection to the ring process. */
export interface ConnectionOwner {
  /** Called after the preamble exchange, when the client can be sent its ID. */
  onGreeted(connection: ClientConnection): void;
  onRequest(connection: ClientConnection, request: NumberedRequest): void;
  /** Called after all requests from one socket read have been handled. */
  onRead(connection: ClientConnection): void;
  /** Called when the client is sent an error. */
  onRefused(code: NyxErrorCode): void;
  onGone(connection: ClientConnection, reason: GoneReason): void;
}

export class ClientConnection {
  /** The connection number, which is unique within this ring process. */
  readonly number: number;
  readonly #socket: Socket;
  readonly #owner: ConnectionOwner;
  readonly #reader = new FrameReader();
  readonly #writer: FrameWriter;
  /** Cached multicast headers, each with its destination group. */
  readonly #multicasts = new ReceivedEncodings<string>();
  #isGreeted = false;
  #isGone = false;
  #sentDisconnect = false;
  #isThrottled = false;
  #isCongested = false;
  #isSuspended = false;

  constructor(number: number, socket: Socket, owner: ConnectionOwner) {
    this.number = number;
    this.#socket = socket;
    this.#owner = owner;
    this.#writer = new FrameWriter(socket);
    socket.on('data', (chunk: Uint8Array) => {
      this.#reader.push(chunk);
      this.#read();
    });
    socket.on('drain', () => this.#checkCongestion());
    const onEnded = (): void => this.#end(this.#sentDisconnect ? 'clean' : 'process-died');
    socket.on('error', onEnded);
    socket.on('close', onEnded);
  }

  /** Queues a frame. Frames from the same tick are written together. */
  send(content: Uint8Array): void {
    if (this.#isGone) return;
    this.#writer.send(content);
    this.#checkCongestion();
  }

  /** Like `send`, for a frame that consists of `payload` with a precomputed header. */
  sendPayload(encoding: PayloadEncoding, payload: Uint8Array): void {
    if (this.#isGone) return;
    this.#writer.sendPayload(encoding, payload);
    this.#checkCongestion();
  }

  /** Bytes queued for the client that it has not read yet. */
  get unreadBytes(): number {
    return this.#writer.unreadBytes;
  }

  /** True if flow control is blocking input from the client. */
  get isHeldBack(): boolean {
    return this.#isThrottled || this.#isCongested || this.#isSuspended;
  }

  /** Pauses or resumes reading from the client. */
  throttle(throttled: boolean): void {
    this.#isThrottled = throttled;
    this.#applyThrottle();
  }

  /** Stops handling requests until the returned function is called, which handles the buffered ones at once. */
  suspend(): () => void {
    this.#isSuspended = true;
    this.#applyThrottle();
    return () => {
      this.#isSuspended = false;
      this.#resume();
    };
  }

  /** Sends the client an error and closes the connection. */
  refuse(code: NyxErrorCode, message: string, reason: GoneReason): void {
    this.#owner.onRefused(code);
    this.send(ringFrames.refusal(0, new NyxError(code, message)));
    this.#writer.flush();
    this.#socket.end();
    this.#end(reason);
  }

  /** Flushes pending frames and closes the connection. */
  close(): void {
    this.#writer.flush();
    this.#socket.destroySoon();
  }

  /** Closes the connection without waiting for the client to read. The owner is notified in a later turn of the event loop. */
  destroy(): void {
    this.#socket.destroy();
  }

  #read(): void {
    if (!this.#isGreeted && !this.#greet()) return;
    while (!this.isHeldBack && !this.#isGone) {
      const frame = this.#reader.next();
      if (frame === null) break;
      if (frame === 'too-long') {
        this.refuse(
          'NYX_RING_CLIENT_MALFORMED',
          'The client sent a protocol frame that exceeds the size limit.',
          'malformed',
        );
        break;
      }
      this.#onFrame(frame);
    }
    if (!this.#isGone) this.#owner.onRead(this);
  }

  #onFrame(frame: Uint8Array): void {
    let request: NumberedRequest;
    try {
      request = this.#decode(frame);
    } catch (error) {
      if (!(error instanceof MalformedFrame)) throw error;
      this.refuse('NYX_RING_CLIENT_MALFORMED', `The client sent an invalid request: ${error.message}.`, 'malformed');
      return;
    }
    if (request.request.type === 'disconnect') this.#sentDisconnect = true;
    this.#owner.onRequest(this, request);
  }

  #decode(frame: Uint8Array): NumberedRequest {
    const read = this.#multicasts.read(frame);
    if (read !== null) {
      const { fields: group, payload } = read;
      return { number: 0, request: { type: 'multicast', group, payload, isSafe: false } };
    }
    const request = decodeRequest(frame);
    if (request.request.type === 'multicast' && !request.request.isSafe) {
      const { group } = request.request;
      this.#multicasts.remember(multicastFrameEncoding(group), group);
    }
    return request;
  }

  #greet(): boolean {
    const preamble = this.#reader.take(PREAMBLE_BYTES);
    if (preamble === null) return false;
    const formats = decodePreamble(preamble);
    if (formats === null) {
      this.refuse(
        'NYX_RING_CLIENT_MALFORMED',
        'The client did not open the connection with a valid protocol preamble.',
        'malformed',
      );
      return false;
    }
    this.#socket.write(encodePreamble(CLIENT_FORMAT, CLIENT_FORMAT));
    if (formats.lowest > CLIENT_FORMAT || formats.highest < CLIENT_FORMAT) {
      const range = `${formats.lowest} to ${formats.highest}`;
      this.refuse(
        'NYX_RING_FORMAT_UNKNOWN',
        `The client supports protocol versions ${range}, but the ring process supports only ${CLIENT_FORMAT}.`,
        'malformed',
      );
      return false;
    }
    this.#isGreeted = true;
    this.#owner.onGreeted(this);
    return true;
  }

  #checkCongestion(): void {
    if (this.#isGone) return;
    const unread = this.#writer.unreadBytes;
    if (unread > UNREAD_BYTES_MAX) {
      this.#end('too-slow');
      this.#socket.destroy();
      return;
    }
    const isCongested = unread > (this.#isCongested ? UNREAD_THROTTLE_BYTES / 2 : UNREAD_THROTTLE_BYTES);
    if (isCongested === this.#isCongested) return;
    this.#isCongested = isCongested;
    this.#applyThrottle();
  }

  #applyThrottle(): void {
    if (this.#isGone) return;
    if (this.isHeldBack) {
      this.#socket.pause();
    } else if (this.#socket.isPaused()) {
      // Process already buffered frames in a later tick, to avoid re-entering the caller.
      setImmediate(() => this.#resume());
    }
  }

  /** Reads the socket only after the buffered frames, or a client that is paused often would fill the ring's memory. */
  #resume(): void {
    this.#read();
    if (!this.isHeldBack) this.#socket.resume();
  }

  #end(reason: GoneReason): void {
    if (this.#isGone) return;
    this.#isGone = true;
    this.#owner.onGone(this, reason);
  }
}
