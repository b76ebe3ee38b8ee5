/**
 * Tracks the remote requests in progress and forwards them to the manager.
 *
 * A request is forwarded only after it has arrived completely, as a new HTTP request with only the headers that the API
 * reads. A slow client therefore cannot make the manager wait.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { isNyxError, NyxError, t, translatedResponse } from '@nyx/foundation';
import { ConnectionSlots, PipeliningGuard } from '@nyx/foundation/connections';
import { isHealthCheck, PUBLIC_ROUTES } from '../access/public-routes.ts';
import { forReader, withPreferredMarks } from '../http/language.ts';
import { pathOf, problemHeaders, problemOf } from '../http/problem.ts';
import { RequestBodies, sendBody, WriteQueue } from './bodies.ts';
import type { Pages } from './pages.ts';
import { REQUEST_TIMEOUT_MS } from './servers.ts';
import { type Exchange, Upstream } from './upstream.ts';

/** The maximum number of concurrent requests, including event streams. */
const REQUESTS = 256;
/**
 * The header size limit, equal to that of Node.js for HTTP/1.1. The HTTP/2 setting cannot replace this check, because
 * it applies only after the client has acknowledged it.
 */
const HEADER_BYTES_MAX = 16 * 1024;
/** How long the body of a request without a valid token may take to arrive. */
const ANONYMOUS_TIMEOUT_MS = 5000;
/** A health check fails if the manager does not answer within this time. */
const HEALTH_CHECK_TIMEOUT_MS = 2000;

/** The name under which all requests share one memory limit until their tokens are verified. */
const unverifiedClients = (): string => t`the group of unverified clients`;

type Carrier = Pick<Duplex, 'destroyed' | 'destroy'>;

/** Returns the object to destroy in order to abort a request: its HTTP/2 stream or its connection. */
const carrierOf = (request: IncomingMessage | Http2ServerRequest): Carrier =>
  'stream' in request ? request.stream : request.socket;

/** Aborts a request whose body has not arrived in time, whether the body is being used or discarded. */
function limitArrival(request: IncomingMessage, timeoutMs: number): NodeJS.Timeout {
  const timer = setTimeout(() => carrierOf(request).destroy(), timeoutMs);
  const cancel = (): void => clearTimeout(timer);
  request.once('end', cancel).once('close', cancel);
  return timer;
}

function answerProblem({ request, response }: Exchange, error: NyxError): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const problem = problemOf(error, pathOf(request.url ?? ''));
  // Close an HTTP/1.1 connection after an error, so that a rejected client frees its slot and needs a new connection
  // for each attempt. An HTTP/2 connection may be serving other requests.
  const ending = request.httpVersionMajor >= 2 ? {} : { connection: 'close' };
  response.writeHead(problem.status, { ...problemHeaders(problem), ...ending });
  response.end(withPreferredMarks(request, JSON.stringify(forReader(request, () => translatedResponse(problem)))));
}

export class Exchanges {
  readonly #upstream: Upstream;
  readonly #pages: Pages;
  readonly #connections: Pick<ConnectionSlots<Socket>, 'identify'>;
  /**
   * The slots for requests. One HTTP/2 connection carries many requests, so the connection limit alone does not bound
   * the load on the manager.
   */
  readonly #slots = new ConnectionSlots<Carrier>(REQUESTS, (carrier) => carrier);
  readonly #bodies = new RequestBodies();
  readonly #anonymousQueues = new WeakMap<object, WriteQueue>();
  readonly #pipelining = new PipeliningGuard<Carrier>();

  constructor(socketPath: string, pages: Pages, connections: Pick<ConnectionSlots<Socket>, 'identify'>) {
    this.#upstream = new Upstream(socketPath);
    this.#pages = pages;
    this.#connections = connections;
  }

  /** Handles a request by serving a console file, forwarding it to the manager, or responding with an error. */
  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const carrier = carrierOf(request);
    if (carrier.destroyed) return;
    const headerBytes = request.rawHeaders.reduce((sum, text) => sum + text.length, 0);
    if (headerBytes > HEADER_BYTES_MAX) {
      carrier.destroy();
      return;
    }
    if (!this.#pipelining.admit(carrier)) return;
    this.#slots.take(carrier, request.socket.remoteAddress);
    response.once('close', () => {
      this.#pipelining.release(carrier);
      this.#slots.leave(carrier);
    });
    // Always drain the body. Otherwise it would stay buffered for as long as the client does not read the response.
    request.resume();
    const arrival = limitArrival(request, ANONYMOUS_TIMEOUT_MS);
    if (this.#pages.answer(request, response, this.#anonymousQueue(request))) return;
    try {
      const exchange = { request, response };
      const isCheck = isHealthCheck(routeOf(request));
      const isPublic = isCheck || PUBLIC_ROUTES.includes(routeOf(request));
      const body = await (isPublic ? this.#readPublic(exchange, isCheck) : this.#readAuthenticated(exchange, arrival));
      if (carrier.destroyed) return;
      const answer = await this.#upstream.forward(exchange, body, isCheck ? HEALTH_CHECK_TIMEOUT_MS : undefined);
      const { connection: _, 'keep-alive': __, 'transfer-encoding': ___, ...headers } = answer.headers;
      response.writeHead(answer.statusCode ?? 500, headers);
      void sendBody(response, answer, isPublic ? this.#anonymousQueue(request) : new WriteQueue());
    } catch (error) {
      if (carrier.destroyed) return;
      const unreachable = () =>
        new NyxError('NYX_API_UNREACHABLE', t`The manager is not responding.`, { cause: error });
      answerProblem({ request, response }, isNyxError(error) ? error : unreachable());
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

  async #readPublic(exchange: Exchange, isCheck: boolean): Promise<Buffer> {
    const body = await this.#bodies.read(exchange.request, exchange.response, null);
    await this.#upstream.unverifiedTurn(exchange, isCheck ? 'healthChecks' : 'others');
    return body;
  }

  /** Resolves with the body once it is complete and the token is verified. */
  async #readAuthenticated(exchange: Exchange, arrival: NodeJS.Timeout): Promise<Buffer> {
    const { request, response } = exchange;
    const known = this.#upstream.knownCaller(request);
    // Read during the verification. A paused HTTP/2 request would retain the whole buffer behind each of its chunks.
    const body = this.#bodies.read(request, response, known?.name ?? unverifiedClients());
    // A refused body is reported after the verification, so that the client's next attempt counts as verified.
    body.catch(() => {});
    const caller = known ?? (await this.#upstream.verify(exchange));
    this.#connections.identify(request.socket, caller);
    this.#slots.identify(carrierOf(request), caller);
    clearTimeout(arrival);
    if (!request.readableEnded && !carrierOf(request).destroyed) limitArrival(request, REQUEST_TIMEOUT_MS);
    return body;
  }
}

/** Returns the method and path. Throws `NYX_API_INVALID_REQUEST` if they cannot be forwarded unchanged. */
function routeOf({ url = '', method = '' }: IncomingMessage): string {
  // HTTP/2 allows `put`, but Node.js would forward it as `PUT`.
  if (method !== method.toUpperCase())
    throw new NyxError('NYX_API_INVALID_REQUEST', t`The HTTP method must be in uppercase.`);
  if (/[^\x21-\x7e]/.test(url))
    throw new NyxError('NYX_API_INVALID_REQUEST', t`The path contains characters that are not allowed in a URL.`);
  return `${method} ${pathOf(url)}`;
}
