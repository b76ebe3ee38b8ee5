/**
 * Who may do what.
 *
 * Only root can connect to the socket of the manager, so a request there may do everything; one that the proxy hands on
 * says whose token let it in. A token of scope `read` may ask, one of scope `admin` may change too.
 */
import { type Log, NyxError, printable } from '@nyx/foundation';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { CALLER_HEADER, type KnownCaller, SCOPE_HEADER, SESSION_HEADER } from '../proxy/messages.ts';
import type { SessionView } from '../schemas.ts';
import { pathOf } from './problem.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** What whoever asks for the route needs. Without it: `read` for GET, `admin` for the rest. `join`: an invitation, and no token. */
    scope?: KnownCaller['scope'];
  }
  interface FastifyRequest {
    /**
     * By whom: the name of a token or a user of the cluster; on the local socket that of a user of the node, by their own word, or `the local socket`; or `nobody` on routes that are
     * open to everybody.
     */
    caller: string;
  }
}

const LOCAL_CALLER = 'the local socket';
const CALLER_MAX = 64;

const scopeNeeded = ({ method, routeOptions }: FastifyRequest): KnownCaller['scope'] =>
  routeOptions.config?.scope ?? (method === 'GET' ? 'read' : 'admin');

/** Whether the request comes from elsewhere. */
export const isHandedOn = ({ headers }: Pick<FastifyRequest, 'headers'>): boolean =>
  headers[SCOPE_HEADER] !== undefined;

/** Who asks, what they may do, and until when where they have signed in. */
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
      given === 'join' ? 'An invitation lets a host join, and do nothing else.' : 'This takes an invitation.';
    throw new NyxError('NYX_API_FORBIDDEN', detail, { remedy: 'Join with: nyxctl join ADDRESS' });
  }
  throw new NyxError('NYX_API_FORBIDDEN', `${caller} may read only, and this request changes things.`, {
    data: { token: caller },
  });
}

const isOfStranger = ({ headers }: FastifyRequest): boolean => headers[SCOPE_HEADER] === 'open';

/**
 * Checks each request before its body is read, and logs who changes something: without the query, where careless clients put their token.
 * What strangers and readers may ask for is not logged here, or they could fill the log.
 */
export function guardAccess(app: FastifyInstance, log: Log): void {
  app.decorateRequest('caller', LOCAL_CALLER);
  app.addHook('onRequest', async (request) => {
    const name = request.headers[CALLER_HEADER];
    if (name !== undefined) request.caller = printable(String(name)).slice(0, CALLER_MAX);
    if (isHandedOn(request)) checkScope(request);
  });
  app.addHook('preValidation', async (request) => {
    const { caller, method, url } = request;
    if (method === 'GET' || isOfStranger(request) || scopeNeeded(request) === 'read') return;
    log.log('info', 'A change is asked for', { by: caller, method, path: pathOf(url) });
  });
}
