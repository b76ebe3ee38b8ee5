/**
 * Tracks the remote requests in progress and forwards them to the manager.
 *
 * A request is forwarded only after it has arrived completely, as a new HTTP request with only the headers that the API
 * reads. A slow client therefore cannot make the manager wait, and a client cannot forge the headers that identify the
 * caller.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { isNyxError, NyxError } from '@nyx/foundation';
import { REQUEST_TIMEOUT_MS } from '../io/listener.ts';
import { request as sendRequest } from '../node-http.ts';
import { pathOf, problemHeaders, problemOf } from '../server/problem.ts';
import { RequestBodies, sendBody, WriteQueue } from './bodies.ts';
import { ConnectionSlots } from './connection-slots.ts';
import { CALLER_HEADER, SCOPE_HEADER, SESSION_HEADER } from './messages.ts';
import type { Pages } from './pages.ts';
import type { AdmittedCaller, TokenGuard } from './token-guard.ts';

/** The maximum number of concurrent requests, including event streams. */
const REQUESTS = 256;
/**
 * The header size limit, equal to that of Node.js for HTTP/1.1. The HTTP/2 setting cannot replace this check, because
 * it applies only after the client has acknowledged it.
 */
const HEADER_BYTES_MAX = 16 * 1024;
/** How long the body of a request without a valid token may take to arrive. */
const ANONYMOUS_TIMEOUT_MS = 5000;

/** The client headers that are forwarded to the API. */
const HEADERS_READ = ['accept', 'content-type', 'last-event-id'] as const;

type Carrier = Pick<Duplex, 'destroyed' | 'destroy'>;

/** Returns the object to destroy in order to abort a request: its HTTP/2 stream or its connection. */
const carrierOf = (request: IncomingMessage | Http2ServerRequest): Carrier =>
  'stream' in request ? request.stream : request.socket;

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The authenticated caller; `null` if the route needs no token. */
  readonly token: AdmittedCaller | null;
}

/** Aborts a request whose body has not arrived in time, whether the body is being used or discarded. */
function limitArrival(request: IncomingMessage, timeoutMs: number): NodeJS.Timeout {
  const timer = setTimeout(() => carrierOf(request).destroy(), timeoutMs);
  const cancel = (): void => clearTimeout(timer);
  request.once('end', cancel).once('close', cancel);
  return timer;
}

function answerProblem({ request, response }: Pick<Exchange, 'request' | 'response'>, error: NyxError): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const problem = problemOf(error, pathOf(request.url ?? ''));
  // Close an HTTP/1.1 connection after an error, so that a rejected client frees its slot and needs a new connection
  // for each attempt. An HTTP/2 connection may be serving other requests.
  const ending = request.httpVersionMajor >= 2 ? {} : { connection: 'close' };
  response.writeHead(problem.status, { ...problemHeaders(problem), ...ending });
  response.end(JSON.stringify(problem));
}

export class Exchanges {
  readonly #socketPath: string;
  readonly #guard: TokenGuard;
  readonly #pages: Pages;
  readonly #connections: Pick<ConnectionSlots<Socket>, 'identify'>;
  /**
   * The slots for requests. One HTTP/2 connection carries many requests, so the connection limit alone does not bound
   * the load on the manager.
   */
  readonly #slots = new ConnectionSlots<Carrier>(REQUESTS, (carrier) => carrier);
  readonly #bodies = new RequestBodies();
  readonly #anonymousQueues = new WeakMap<object, WriteQueue>();
  readonly #inProgress = new Set<Exchange>();
  /** The streams and connections with a request whose response is not complete yet. */
  readonly #busy = new WeakSet<Carrier>();

  constructor(
    socketPath: string,
    guard: TokenGuard,
    pages: Pages,
    connections: Pick<ConnectionSlots<Socket>, 'identify'>,
  ) {
    this.#socketPath = socketPath;
    this.#guard = guard;
    this.#pages = pages;
    this.#connections = connections;
  }

  /** Handles a request by serving a console file, forwarding it to the manager, or responding with an error. */
  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const carrier = carrierOf(request);
    if (carrier.destroyed) return;
    const headerBytes = request.rawHeaders.reduce((sum, text) => sum + text.length, 0);
    // Reject HTTP pipelining, which would let a client queue an unlimited number of requests.
    if (this.#busy.has(carrier) || headerBytes > HEADER_BYTES_MAX) {
      carrier.destroy();
      return;
    }
    this.#busy.add(carrier);
    this.#slots.take(carrier, request.socket.remoteAddress);
    response.once('close', () => {
      this.#busy.delete(carrier);
      this.#slots.leave(carrier);
    });
    // Always drain the body. Otherwise it would stay buffered for as long as the client does not read the response.
    request.resume();
    const arrival = limitArrival(request, ANONYMOUS_TIMEOUT_MS);
    if (this.#pages.answer(request, response, this.#anonymousQueue(request))) return;
    try {
      const exchange = this.#begin(request, response);
      if (exchange.token !== null) {
        clearTimeout(arrival);
        limitArrival(request, REQUEST_TIMEOUT_MS);
      }
      const body = await this.#bodies.read(request, response, exchange.token?.name ?? null);
      if (carrier.destroyed) return;
      // Check the token again, because it may have been revoked while the body was arriving.
      this.#guard.admit(request);
      await this.#forward(exchange, body);
    } catch (error) {
      if (carrier.destroyed) return;
      const unreachable = () => new NyxError('NYX_API_UNREACHABLE', 'The manager is not responding.', { cause: error });
      answerProblem({ request, response }, isNyxError(error) ? error : unreachable());
    }
  }

  /**
   * Aborts the GET requests, especially event streams, of revoked tokens and expired sessions. Requests that change
   * something still get their response, even the one that revoked the token.
   */
  endRevoked(): void {
    for (const { request } of this.#inProgress) {
      if (request.method === 'GET' && !this.#guard.isStillAdmitted(request)) carrierOf(request).destroy();
    }
  }

  /**
   * Returns the write queue that all unauthenticated responses on this request's connection share. Sharing bounds
   * memory, because encrypted bytes stay buffered even after the client resets their stream. Each authenticated
   * response has its own queue, so that an unread event stream cannot block other browser tabs.
   */
  #anonymousQueue(request: IncomingMessage | Http2ServerRequest): WriteQueue {
    const connection = ('stream' in request ? request.stream.session : null) ?? request.socket;
    const queue = this.#anonymousQueues.get(connection) ?? new WriteQueue();
    this.#anonymousQueues.set(connection, queue);
    return queue;
  }

  #begin(request: IncomingMessage, response: ServerResponse): Exchange {
    const { socket, url = '', method = '' } = request;
    // Reject a method that is not uppercase. HTTP/2 allows `put`, but Node.js would forward it as `PUT`, and the
    // manager would get a different request than the one that was authenticated.
    if (method !== method.toUpperCase())
      throw new NyxError('NYX_API_INVALID_REQUEST', 'The HTTP method must be in uppercase.');
    if (/[^\x21-\x7e]/.test(url))
      throw new NyxError('NYX_API_INVALID_REQUEST', 'The path contains characters that are not allowed in a URL.');
    const token = this.#guard.admit(request);
    if (token !== null) {
      this.#connections.identify(socket, token);
      this.#slots.identify(carrierOf(request), token);
    }
    const exchange = { request, response, token };
    this.#inProgress.add(exchange);
    response.once('close', () => this.#inProgress.delete(exchange));
    return exchange;
  }

  /** Forwards the request to the manager, and resolves once the response has started. */
  #forward({ request, response, token }: Exchange, body: Buffer): Promise<void> {
    const read = HEADERS_READ.flatMap((name) => {
      const value = request.headers[name];
      return value === undefined ? [] : [[name, value] as const];
    });
    const queue = token === null ? this.#anonymousQueue(request) : new WriteQueue();
    const noteStatus = this.#guard.limitPasswordAttempt(request, body);
    return new Promise((resolve, reject) => {
      const onward = sendRequest({
        socketPath: this.#socketPath,
        agent: false,
        method: request.method,
        path: request.url,
        headers: {
          ...Object.fromEntries(read),
          host: 'localhost',
          connection: 'close',
          'content-length': String(body.length),
          [CALLER_HEADER]: token?.name ?? 'nobody',
          [SCOPE_HEADER]: token?.scope ?? 'open',
          ...(token?.expires ? { [SESSION_HEADER]: token.expires } : {}),
        },
      });
      onward.on('error', reject);
      response.once('close', () => onward.destroy());
      onward.once('response', (answer) => {
        noteStatus(answer.statusCode ?? 500);
        const { connection: _, 'keep-alive': __, 'transfer-encoding': ___, ...headers } = answer.headers;
        response.writeHead(answer.statusCode ?? 500, headers);
        void sendBody(response, answer, queue);
        resolve();
      });
      onward.end(body);
    });
  }
}
