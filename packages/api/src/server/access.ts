/**
 * Authorizes API requests.
 *
 * Only root can connect to the manager's socket, so a direct request there may do anything. A request forwarded by the
 * proxy carries the caller's name and scope: `read` allows queries, and `admin` also allows changes.
 */
import { type Log, NyxError, printable } from '@nyx/foundation';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { CALLER_HEADER, type KnownCaller, SCOPE_HEADER, SESSION_HEADER } from '../proxy/messages.ts';
import type { SessionView } from '../schemas.ts';
import { pathOf } from './problem.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /**
     * The scope that the route requires. Defaults to `read` for GET and `admin` otherwise. `join` requires an
     * invitation instead of a token.
     */
    scope?: KnownCaller['scope'];
  }
  interface FastifyRequest {
    /**
     * The caller: the name of a token or cluster user. On the Unix socket it is the unverified user name that the
     * client gave, or `the local socket`. On routes without authentication it is `nobody`.
     */
    caller: string;
  }
}

const LOCAL_CALLER = 'the local socket';
const CALLER_MAX = 64;

const scopeNeeded = ({ method, routeOptions }: FastifyRequest): KnownCaller['scope'] =>
  routeOptions.config?.scope ?? (method === 'GET' ? 'read' : 'admin');

/** True if the request is a remote one, forwarded by the proxy. */
export const isForwarded = ({ headers }: Pick<FastifyRequest, 'headers'>): boolean =>
  headers[SCOPE_HEADER] !== undefined;

/** Returns the caller's name and scope, and the session's expiry time if the caller has signed in. */
export function sessionOf({ headers, caller }: Pick<FastifyRequest, 'headers' | 'caller'>): SessionView {
  const expires = headers[SESSION_HEADER];
  return {
    name: caller,
    scope: headers[SCOPE_HEADER] === 'read' ? 'read' : 'admin',
    expires: expires === undefined ? null : String(expires),
  };
}

function checkScope(request: FastifyRequest): void {
  const given = request.headers[SCOPE_HEADER];
  const needed = scopeNeeded(request);
  if (given === needed || (needed !== 'join' && (given === 'open' || given === 'admin'))) return;
  const { caller } = request;
  if (given === 'join' || needed === 'join') {
    const detail =
      given === 'join' ? 'An invitation can only be used to join the cluster.' : 'This request requires an invitation.';
    throw new NyxError('NYX_API_FORBIDDEN', detail, { remedy: 'Join with: nyxctl join ADDRESS' });
  }
  throw new NyxError('NYX_API_FORBIDDEN', `${caller} has read-only access, but this request makes a change.`, {
    data: { token: caller },
  });
}

const isAnonymous = ({ headers }: FastifyRequest): boolean => headers[SCOPE_HEADER] === 'open';

/**
 * Authorizes each request before its body is read, and logs change requests with their caller. The query string is not
 * logged, because careless clients put their token there. Requests open to unauthenticated or read-only callers are not
 * logged either, or those callers could flood the log.
 */
export function guardAccess(app: FastifyInstance, log: Log): void {
  app.decorateRequest('caller', LOCAL_CALLER);
  app.addHook('onRequest', async (request) => {
    const name = request.headers[CALLER_HEADER];
    if (name !== undefined) request.caller = printable(String(name)).slice(0, CALLER_MAX);
    if (isForwarded(request)) checkScope(request);
  });
  app.addHook('preValidation', async (request) => {
    const { caller, method, url } = request;
    if (method === 'GET' || isAnonymous(request) || scopeNeeded(request) === 'read') return;
    log.log('info', 'Change requested', { by: caller, method, path: pathOf(url) });
  });
}
