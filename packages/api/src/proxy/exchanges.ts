/**
 * The requests from elsewhere that are under way, and how each is handed on.
 *
 * The manager gets a request once it has arrived whole, framed anew and with nothing of the client's headers but what
 * the API reads: so nobody's slow body keeps it waiting, and nobody but the proxy says who asks.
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
import { CALLER_HEADER, SCOPE_HEADER, SESSION_HEADER } from './messages.ts';
import type { Pages } from './pages.ts';
import { Seats } from './seats.ts';
import type { AdmittedCaller, TokenGuard } from './token-guard.ts';

/** So many requests are under way in all, streams included. */
const REQUESTS = 256;
/** Node's limit for HTTP/1.1. The setting for HTTP/2 cannot replace this check: it holds only after the client has acknowledged it. */
const HEADER_BYTES_MAX = 16 * 1024;
/** How long the body of a request without a valid token may take to arrive. */
const ANONYMOUS_TIMEOUT_MS = 5000;

/** What the API reads of a client's headers, besides the token. */
const HEADERS_READ = ['accept', 'content-type', 'last-event-id'] as const;

type Carrier = Pick<Duplex, 'destroyed' | 'destroy'>;

/** What a request ends with: its stream of HTTP/2, or its connection. */
const carrierOf = (request: IncomingMessage | Http2ServerRequest): Carrier =>
  'stream' in request ? request.stream : request.socket;

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** By which it was let in; `null` where it needs none. */
  readonly token: AdmittedCaller | null;
}

/** Ends a request whose body has not arrived in time, whether the body is used or discarded. */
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
  // Whoever is refused here pays for each try with a connection of its own, and keeps no seat. With HTTP/2 others may be served over the same one.
  const ending = request.httpVersionMajor >= 2 ? {} : { connection: 'close' };
  response.writeHead(problem.status, { ...problemHeaders(problem), ...ending });
  response.end(JSON.stringify(problem));
}

export class Exchanges {
  readonly #socketPath: string;
  readonly #guard: TokenGuard;
  readonly #pages: Pages;
  readonly #connections: Pick<Seats<Socket>, 'identify'>;
  /** One connection of HTTP/2 carries many requests, so that seats for connections do not bound what the manager is asked at once. */
  readonly #seats = new Seats<Carrier>(REQUESTS, (carrier) => carrier);
  readonly #bodies = new RequestBodies();
  readonly #anonymousQueues = new WeakMap<object, WriteQueue>();
  readonly #underWay = new Set<Exchange>();
  /** What carries a request that has no whole answer yet. */
  readonly #busy = new WeakSet<Carrier>();

  constructor(socketPath: string, guard: TokenGuard, pages: Pages, connections: Pick<Seats<Socket>, 'identify'>) {
    this.#socketPath = socketPath;
    this.#guard = guard;
    this.#pages = pages;
    this.#connections = connections;
  }

  /** Answers a request: with a page, with what the manager says, or with why it is not asked. */
  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const carrier = carrierOf(request);
    if (carrier.destroyed) return;
    const headerBytes = request.rawHeaders.reduce((sum, text) => sum + text.length, 0);
    // Whoever asks on without awaiting the answer could ask without bound.
    if (this.#busy.has(carrier) || headerBytes > HEADER_BYTES_MAX) {
      carrier.destroy();
      return;
    }
    this.#busy.add(carrier);
    this.#seats.take(carrier, request.socket.remoteAddress);
    response.once('close', () => {
      this.#busy.delete(carrier);
      this.#seats.leave(carrier);
    });
    // A body that is not read would stay queued for as long as the client leaves the response unread.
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
      // A body may take its time, and its token may be revoked meanwhile.
      this.#guard.admit(request);
      await this.#handOn(exchange, body);
    } catch (error) {
      if (carrier.destroyed) return;
      const unreachable = () => new NyxError('NYX_API_UNREACHABLE', 'The manager does not answer.', { cause: error });
      answerProblem({ request, response }, isNyxError(error) ? error : unreachable());
    }
  }

  /** Ends what revoked tokens and sessions that are over read, streams above all. A change that was asked for is answered, were it the revocation. */
  endRevoked(): void {
    for (const { request } of this.#underWay) {
      if (request.method === 'GET' && !this.#guard.isStillAdmitted(request)) carrierOf(request).destroy();
    }
  }

  /**
   * The queue for responses without a token on this request's connection. A reset stream frees its slot but not its encrypted bytes, so they
   * are bounded for each connection. Responses with a token have their own queues: an unread event stream must not hold up other tabs.
   */
  #anonymousQueue(request: IncomingMessage | Http2ServerRequest): WriteQueue {
    const connection = ('stream' in request ? request.stream.session : null) ?? request.socket;
    const queue = this.#anonymousQueues.get(connection) ?? new WriteQueue();
    this.#anonymousQueues.set(connection, queue);
    return queue;
  }

  #begin(request: IncomingMessage, response: ServerResponse): Exchange {
    const { socket, url = '', method = '' } = request;
    // HTTP/2 lets `put` through, and Node would hand it on as `PUT`: the manager must be asked what the guard has judged.
    if (method !== method.toUpperCase())
      throw new NyxError('NYX_API_INVALID_REQUEST', 'The method must be written in capitals.');
    if (/[^\x21-\x7e]/.test(url))
      throw new NyxError('NYX_API_INVALID_REQUEST', 'The path has characters that no URL has.');
    const token = this.#guard.admit(request);
    if (token !== null) {
      this.#connections.identify(socket, token);
      this.#seats.identify(carrierOf(request), token);
    }
    const exchange = { request, response, token };
    this.#underWay.add(exchange);
    response.once('close', () => this.#underWay.delete(exchange));
    return exchange;
  }

  /** Resolves once the answer has begun. */
  #handOn({ request, response, token }: Exchange, body: Buffer): Promise<void> {
    const read = HEADERS_READ.flatMap((name) => {
      const value = request.headers[name];
      return value === undefined ? [] : [[name, value] as const];
    });
    const queue = token === null ? this.#anonymousQueue(request) : new WriteQueue();
    const noteStatus = this.#guard.awaitVerdict(request, body);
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
