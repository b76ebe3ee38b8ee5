/**
 * Authenticates and authorizes API requests.
 *
 * Only root can connect to the manager's own socket, so a request there may do anything. The listener has a separate
 * socket and is not trusted: identity and role come from the bearer token alone.
 */
import type { RequestListener, ServerResponse } from 'node:http';
import { isIP } from 'node:net';
import { type MonotonicClock, NyxError, printable, t } from '@nyx/foundation';
import { clientNetworkOf } from '@nyx/foundation/connections';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { bearerTokenOf, missingTokenError } from '../access/bearer-token.ts';
import { CLIENT_ADDRESS_HEADER } from '../access/client-address.ts';
import { FailureLimit } from '../access/failure-limits.ts';
import { type Authenticator, type Caller, describePrincipal, type Principal } from '../access/principal.ts';
import { type Access, accessOf, authorize } from '../access/route-table.ts';
import { isSessionToken } from '../access/session-token.ts';
import { CALLER_HEADER } from '../http/messages.ts';

declare module 'fastify' {
  interface FastifyRequest {
    /** `null` for a remote request to a public route, and if authentication has failed. */
    principal: Principal | null;
    /** The expired or revoked API token with which authentication has failed. */
    endedToken: Caller | null;
    /** The client's IP address as the listener reports it, or `unknown`. `null` on root's socket. */
    clientAddress: string | null;
    /** The principal as the event log names it. */
    caller: string;
  }
}

const localUser = (): string => t`the local socket`;
const LOCAL_USER_LENGTH_MAX = 64;
/** An event stream outlives the expiry of its credential by at most this time. */
const EXPIRY_CHECK_MS = 5000;

/** Wraps the handler of the listener's socket, so that no request there can pass as root's. */
export const asRemote =
  (handle: RequestListener): RequestListener =>
  (request, response) => {
    request.headers[CLIENT_ADDRESS_HEADER] ??= '';
    handle(request, response);
  };

export const isForwarded = ({ headers }: Pick<FastifyRequest, 'headers'>): boolean =>
  headers[CLIENT_ADDRESS_HEADER] !== undefined;

/** Returns the request's principal. Throws `NYX_API_UNAUTHENTICATED` on a public route. */
export function principalOf({ principal }: Pick<FastifyRequest, 'principal'>): Principal {
  if (principal === null) throw missingTokenError();
  return principal;
}

/** An unknown route needs a role too, because searching for a similar route takes time. */
export const accessOfRequest = ({ method, routeOptions: { url } }: FastifyRequest): Access =>
  url === undefined ? 'viewer' : accessOf(method, url);

function clientAddressOf({ headers }: FastifyRequest): string {
  const [address = ''] = String(headers[CLIENT_ADDRESS_HEADER]).split('%', 1);
  return isIP(address) === 0 ? 'unknown' : address.replace(/^::ffff:(?=\d+\.)/, '');
}

function localPrincipal({ headers }: FastifyRequest): Principal {
  const user = printable(String(headers[CALLER_HEADER] ?? localUser())).slice(0, LOCAL_USER_LENGTH_MAX);
  return { user, role: 'administrator', credential: { kind: 'socket', id: '' }, expires: null };
}

function identify(request: FastifyRequest, principal: Principal): void {
  request.principal = principal;
  request.caller = describePrincipal(principal);
}

class RemoteAccess {
  readonly #authenticator: Authenticator;
  readonly #wrongTokens: FailureLimit;
  /** The bearer token of each GET request in progress. */
  readonly #reads = new Map<ServerResponse, { readonly token: string; readonly role: Principal['role'] }>();

  constructor(authenticator: Authenticator, clock: MonotonicClock) {
    this.#authenticator = authenticator;
    this.#wrongTokens = new FailureLimit(clock, 'tokens');
  }

  /** Sets the request's principal, and throws unless the principal may call the route. */
  admit(request: FastifyRequest, response: ServerResponse): void {
    const access = accessOfRequest(request);
    if (access === 'public') return;
    const token = bearerTokenOf(request.headers);
    const principal = this.#authenticator.authenticate(token) ?? this.#reject(token, request);
    identify(request, principal);
    authorize(principal, access);
    if (request.method !== 'GET' || response.destroyed) return;
    this.#reads.set(response, { token, role: principal.role });
    response.once('close', () => this.#reads.delete(response));
  }

  /**
   * Aborts the GET requests, especially event streams, whose credential has ended or changed its role. Other requests
   * still get their response, even the one that revoked its own credential.
   */
  endRevoked(): void {
    for (const [response, { token, role }] of this.#reads)
      if (this.#authenticator.authenticate(token)?.role !== role) response.destroy();
  }

  #reject(token: string, request: FastifyRequest): never {
    // A console tab that was left open sends its expired session many times, so that does not count as guessing.
    if (isSessionToken(token))
      throw new NyxError('NYX_API_UNAUTHENTICATED', t`The session has ended.`, { remedy: t`Sign in again.` });
    request.endedToken = this.#authenticator.endedToken?.(token) ?? null;
    const network = clientNetworkOf(request.clientAddress ?? '');
    this.#wrongTokens.throwIfBlocked(network);
    this.#wrongTokens.countFailure(network);
    throw new NyxError('NYX_API_UNAUTHENTICATED', t`The token is unknown, has expired or was revoked.`);
  }
}

type AccessHook = (request: FastifyRequest, reply: FastifyReply) => Promise<void>;

/**
 * Authorizes each request before its body is read. A route that the route table lacks fails to register. Returns a hook
 * that repeats the check, and that must follow every later hook that waits.
 */
export function guardAccess(
  app: FastifyInstance,
  authenticator: Authenticator,
  { clock }: { readonly clock: MonotonicClock },
): AccessHook {
  const remote = new RemoteAccess(authenticator, clock);
  authenticator.onChange(() => remote.endRevoked());
  const expiryCheck = setInterval(() => remote.endRevoked(), EXPIRY_CHECK_MS).unref();
  app.addHook('onClose', async () => clearInterval(expiryCheck));
  app.decorateRequest('principal', null);
  app.decorateRequest('endedToken', null);
  app.decorateRequest('clientAddress', null);
  app.decorateRequest('caller', t`an anonymous client`);
  app.addHook('onRoute', ({ method, url }) => void accessOf(String(method), url));
  app.addHook('onRequest', async (request, reply) => {
    if (!isForwarded(request)) return identify(request, localPrincipal(request));
    request.clientAddress = clientAddressOf(request);
    remote.admit(request, reply.raw);
  });
  const authorizeAgain: AccessHook = async (request, reply) => {
    if (request.method !== 'GET' && isForwarded(request)) remote.admit(request, reply.raw);
  };
  // The credential may have been revoked while the body was arriving.
  app.addHook('preValidation', authorizeAgain);
  return authorizeAgain;
}
