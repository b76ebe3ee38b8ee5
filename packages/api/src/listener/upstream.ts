/**
 * Sends requests to the manager, and asks the manager whose a bearer token is.
 *
 * The answer only decides how much memory and time the listener grants a client. The manager authenticates every request
 * again, so an outdated answer grants no access.
 */
import { hash } from 'node:crypto';
import type { IncomingMessage, RequestOptions, ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import { NyxError, type NyxErrorCode } from '@nyx/foundation';
import { clientNetworkOf, FairQueue } from '@nyx/foundation/connections';
import { bearerTokenOf } from '../access/bearer-token.ts';
import { CLIENT_ADDRESS_HEADER } from '../access/client-address.ts';
import { CALLER_PATH, type Caller } from '../http/messages.ts';
import { request as sendRequest } from '../http/node-http.ts';
import type { Problem } from '../http/schemas.ts';

/** The client headers that are forwarded to the API. */
const HEADERS_READ = ['accept', 'accept-language', 'authorization', 'content-type', 'last-event-id', 'prefer'] as const;
/** Clients without a verified token together reach the manager at most 100 times a second. */
const UNVERIFIED_INTERVAL_MS = 10;
const HEALTH_CHECK_INTERVAL_MS = 5;
const CALLERS_MAX = 1024;

export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

const keyOf = ({ headers }: IncomingMessage): string => hash('sha256', headers.authorization ?? '');

export class Upstream {
  readonly #socketPath: string;
  /** Health checks have their own queue, so that a flood of sign-ins cannot take a service out of its load balancer. */
  readonly #unverified = {
    healthChecks: new FairQueue(HEALTH_CHECK_INTERVAL_MS),
    others: new FairQueue(UNVERIFIED_INTERVAL_MS),
  };
  /** The callers by the digest of their token, oldest first. */
  readonly #callers = new Map<string, Caller>();

  constructor(socketPath: string) {
    this.#socketPath = socketPath;
  }

  /** Returns the caller if the manager has accepted the token before. Throws if the request has no token. */
  knownCaller(request: IncomingMessage): Caller | undefined {
    bearerTokenOf(request.headers);
    return this.#callers.get(keyOf(request));
  }

  /** Has the manager verify the request's token. Rejects with the manager's error. */
  async verify(exchange: Exchange): Promise<Caller> {
    await this.unverifiedTurn(exchange, 'others');
    const answer = await this.#send(exchange, { method: 'GET', path: CALLER_PATH }, Buffer.alloc(0));
    if (answer.statusCode !== 200) {
      const { code, detail, remedy, data } = (await json(answer)) as Problem;
      throw new NyxError(code as NyxErrorCode, detail, { remedy, data });
    }
    const caller = (await json(answer)) as Caller;
    this.#callers.set(keyOf(exchange.request), caller);
    const [oldest] = this.#callers.keys();
    if (this.#callers.size > CALLERS_MAX && oldest !== undefined) this.#callers.delete(oldest);
    return caller;
  }

  /** Resolves when a request without a verified token may go to the manager. */
  unverifiedTurn({ request, response }: Exchange, queue: 'healthChecks' | 'others'): Promise<void> {
    return this.#unverified[queue].turn(clientNetworkOf(request.socket.remoteAddress ?? ''), response);
  }

  /** Forwards a complete request, and resolves once the manager's response has started. Rejects after `timeoutMs`. */
  async forward(exchange: Exchange, body: Buffer, timeoutMs?: number): Promise<IncomingMessage> {
    const { request } = exchange;
    const answer = await this.#send(exchange, { method: request.method, path: request.url, timeout: timeoutMs }, body);
    // The manager answers a revoked token with 429 instead of 401 once the client has sent too many.
    if (answer.statusCode === 401 || answer.statusCode === 429) this.#callers.delete(keyOf(request));
    return answer;
  }

  #send({ request, response }: Exchange, target: RequestOptions, body: Buffer): Promise<IncomingMessage> {
    const read = HEADERS_READ.flatMap((name) => {
      const value = request.headers[name];
      return value === undefined ? [] : [[name, value] as const];
    });
    return new Promise((resolve, reject) => {
      const onward = sendRequest({
        ...target,
        socketPath: this.#socketPath,
        agent: false,
        headers: {
          ...Object.fromEntries(read),
          host: 'localhost',
          // With `close`, the manager would disconnect after refusing a request while its body is still being written,
          // and the write error would hide the refusal.
          connection: 'keep-alive',
          'content-length': String(body.length),
          [CLIENT_ADDRESS_HEADER]: request.socket.remoteAddress ?? '',
        },
      });
      response.once('close', () => onward.destroy());
      onward.once('timeout', () => onward.destroy());
      onward.on('error', reject).once('response', resolve).end(body);
    });
  }
}
