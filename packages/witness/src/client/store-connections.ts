/** Sends HTTP requests to one store over persistent connections. Redirects are never followed. */
import { Agent, type OutgoingHttpHeaders, request } from 'node:http';
import { Socket } from 'node:net';
import { NyxError, t } from '@nyx/foundation';
import { readBoundedBody, responseTo } from '@nyx/foundation/http';
import { connectToStore } from './connect.ts';
import type { StoreLocation } from './store.ts';

const RESPONSE_BYTES_MAX = 65_536;
/** The part of the timeout after which a reused connection without a response counts as stale. */
const STALE_FRACTION = 1 / 3;

interface StoreRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: OutgoingHttpHeaders;
  readonly body: string;
}

export interface StoreResponse {
  readonly status: number;
  readonly etag: string | undefined;
  readonly body: string;
}

export class StoreConnections {
  readonly host: string;
  /** The path of the store's URL, without a trailing slash. */
  readonly basePath: string;
  readonly #agent = new Agent({ keepAlive: true, maxFreeSockets: 1 });
  readonly #staleMs: number;
  #isClosed = false;

  constructor(url: URL, location: StoreLocation) {
    this.host = url.host;
    this.basePath = url.pathname.replace(/\/+$/, '');
    this.#staleMs = location.timeoutMs * STALE_FRACTION;
    this.#agent.createConnection = (_options, done) => {
      connectToStore(url, location).then(
        (socket) => done?.(null, this.#isClosed ? socket.destroy() : socket),
        (error) => done?.(error, new Socket()),
      );
      return undefined;
    };
  }

  /**
   * The store may receive the request twice. An idle connection can be dead without a sign, for example after a firewall has
   * lost its state. If it fails or is slow, the request is repeated on a new connection, and the first response counts.
   */
  async send(message: StoreRequest, deadline: AbortSignal): Promise<StoreResponse> {
    if (this.#idleSockets().length === 0) return this.#exchange(message, deadline);
    const answered = new AbortController();
    const signal = AbortSignal.any([deadline, answered.signal]);
    const stale = Promise.withResolvers<unknown>();
    const timer = setTimeout(stale.resolve, this.#staleMs);
    const first = this.#exchange(message, signal);
    first.catch(stale.resolve);
    const second = stale.promise.then(() => {
      this.closeIdle();
      return this.#exchange(message, signal);
    });
    try {
      return await Promise.any([first, second]).catch(() => second);
    } finally {
      clearTimeout(timer);
      answered.abort();
    }
  }

  closeIdle(): void {
    for (const socket of this.#idleSockets()) socket.destroy();
  }

  close(): void {
    this.#isClosed = true;
    this.#agent.destroy();
  }

  #idleSockets(): readonly Socket[] {
    return Object.values(this.#agent.freeSockets).flatMap((sockets) => sockets ?? []);
  }

  async #exchange({ method, path, headers, body }: StoreRequest, signal: AbortSignal): Promise<StoreResponse> {
    signal.throwIfAborted();
    if (this.#isClosed) throw new NyxError('NYX_WITNESS_UNREACHABLE', t`the connection to the witness was closed`);
    const outgoing = request({ agent: this.#agent, method, path, headers: { ...headers, host: this.host } });
    const abort = (): void => void outgoing.destroy();
    signal.addEventListener('abort', abort);
    try {
      const response = await responseTo(outgoing, RESPONSE_BYTES_MAX, body);
      const text = await readBoundedBody(response, RESPONSE_BYTES_MAX);
      if (text !== null) return { status: response.statusCode ?? 0, etag: response.headers.etag, body: text };
      abort();
      throw new NyxError('NYX_WITNESS_UNUSABLE', t`the witness sent more than ${RESPONSE_BYTES_MAX} bytes`);
    } finally {
      signal.removeEventListener('abort', abort);
    }
  }
}
