/**
 * Authenticates remote requests by an API token of this node or by a session token from any node, and lists the routes
 * that need no token.
 *
 * An address that keeps sending wrong tokens is rate limited, but its valid tokens are still accepted, and requests
 * without a token do not count. Passwords can be guessed, so an address that keeps sending wrong passwords is blocked
 * even for correct ones, and there is also a limit across addresses. Sign-in codes cannot be guessed and are never
 * blocked, so an attacker cannot lock the operator out.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { type MonotonicClock, NyxError, type WallClock } from '@nyx/foundation';
import { pathOf } from '../server/problem.ts';
import { isSessionToken, readSessionToken } from '../session-token.ts';
import { clientNetworkOf } from './connection-slots.ts';
import type { KnownCaller, TokenBearer } from './messages.ts';

const FAILURES_MAX = 10;
/**
 * The limit of wrong passwords per minute across addresses. Addresses with an earlier successful sign-in share one such
 * limit, and all other addresses share another.
 */
const CROWD_FAILURES_MAX = 30;
const HOLD_OFF_MS = 60_000;
/**
 * The maximum number of client addresses that the rate limiter tracks, which bounds its memory. The oldest address is
 * dropped first.
 */
const ADDRESSES_MAX = 1024;

/**
 * Counts wrong tokens or passwords per address. After `failuresMax` failures within a minute, the address is blocked
 * for the rest of that minute.
 */
export class FailureLimit {
  readonly #clock: MonotonicClock;
  readonly #failuresMax: number;
  readonly #failures = new Map<string, { count: number; untilMs: number }>();

  constructor(clock: MonotonicClock, failuresMax = FAILURES_MAX) {
    this.#failuresMax = failuresMax;
    this.#clock = clock;
  }

  /** Returns the milliseconds for which `address` is still blocked, or 0. */
  waitMs(address: string): number {
    const entry = this.#failures.get(address);
    if (entry === undefined || entry.count < this.#failuresMax) return 0;
    return Math.max(0, entry.untilMs - this.#clock.nowMs());
  }

  countFailure(address: string): void {
    const nowMs = this.#clock.nowMs();
    const entry = this.#failures.get(address);
    const goesOn = entry !== undefined && entry.untilMs > nowMs;
    this.#failures.delete(address);
    this.#failures.set(
      address,
      goesOn ? { count: entry.count + 1, untilMs: entry.untilMs } : { count: 1, untilMs: nowMs + HOLD_OFF_MS },
    );
    const [oldest] = this.#failures.keys();
    if (this.#failures.size > ADDRESSES_MAX && oldest !== undefined) this.#failures.delete(oldest);
  }

  /** Undoes the last counted failure. If it was the only one, the one-minute window is reset too. */
  takeBack(address: string): void {
    const entry = this.#failures.get(address);
    if (entry !== undefined && entry.count > 1) entry.count -= 1;
    else this.#failures.delete(address);
  }
}

/** The paths that need no token: the health check and the OpenAPI document. */
export const OPEN_PATHS: readonly string[] = ['/healthz', '/openapi.json'];
const SIGN_IN = 'POST /api/v1/session';
/** The routes whose request body contains a password. */
const WITH_PASSWORD: readonly string[] = [SIGN_IN, 'PUT /api/v1/session/password'];
/** Matches a body that contains only a sign-in code, so that no JSON parser could find a password in it. */
const CODE_ALONE = /^\s*\{\s*"code"\s*:\s*"[\w-]*"\s*\}\s*$/;
const routeOf = ({ method, url = '' }: IncomingMessage): string => `${method} ${pathOf(url)}`;

/** The authenticated caller, as passed to the manager. */
export interface AdmittedCaller extends Pick<KnownCaller, 'name' | 'scope'> {
  /** The expiry time of the session; `null` for an API token. */
  readonly expires: string | null;
}

/** Returns the stored token that matches `presented`, or `null`. Takes the same time for valid and invalid tokens. */
export function tokenOf(presented: string, callers: readonly KnownCaller[]): TokenBearer | null {
  const digest = createHash('sha256').update(presented).digest();
  let found: TokenBearer | null = null;
  for (const caller of callers)
    if ('sha256' in caller && timingSafeEqual(Buffer.from(caller.sha256, 'hex'), digest)) found = caller;
  return found;
}

const presentedBy = ({ headers }: IncomingMessage): string | undefined =>
  /^Bearer +(\S+) *$/i.exec(headers.authorization ?? '')?.[1];

/** Authenticates each remote request. */
export class TokenGuard {
  /** The node's current tokens and the cluster's current users. */
  tokens: readonly KnownCaller[];
  readonly #wallClock: WallClock;
  readonly #wrongTokens: FailureLimit;
  readonly #wrongPasswords: FailureLimit;
  readonly #wrongOfCrowds: FailureLimit;
  /**
   * The client addresses from which a user has signed in successfully, most recent last. They share a separate limit on
   * wrong passwords, which attackers at other addresses cannot use up.
   */
  readonly #familiar = new Set<string>();

  constructor(tokens: readonly KnownCaller[], clock: MonotonicClock, wallClock: WallClock) {
    this.tokens = tokens;
    this.#wallClock = wallClock;
    this.#wrongTokens = new FailureLimit(clock);
    this.#wrongPasswords = new FailureLimit(clock);
    this.#wrongOfCrowds = new FailureLimit(clock, CROWD_FAILURES_MAX);
  }

  /** Returns the authenticated caller, or `null` if the route needs no token. Throws if authentication fails. */
  admit(request: IncomingMessage): AdmittedCaller | null {
    const address = clientNetworkOf(request.socket.remoteAddress ?? '');
    if (isOpen(request)) return null;
    const presented = presentedBy(request);
    if (presented === undefined)
      throw new NyxError('NYX_API_UNAUTHENTICATED', 'The request has no "Authorization: Bearer TOKEN" header.');
    const caller = this.#callerBy(presented);
    if (caller) return caller;
    if (isSessionToken(presented)) {
      // Do not count an invalid session token toward the rate limit. Its signature cannot be guessed, and a console tab
      // left open may send an expired token many times.
      throw new NyxError('NYX_API_UNAUTHENTICATED', 'The session has ended.', { remedy: 'Sign in again.' });
    }
    throwIfRateLimited(this.#wrongTokens, address, 'tokens');
    this.#wrongTokens.countFailure(address);
    const detail = 'This node does not know the token. A token is valid only on the node that created it.';
    throw new NyxError('NYX_API_UNAUTHENTICATED', detail);
  }

  /** True if the credentials of an earlier accepted request are still valid. */
  isStillAdmitted(request: IncomingMessage): boolean {
    return isOpen(request) || this.#callerBy(presentedBy(request) ?? '') !== null;
  }

  #callerBy(presented: string): AdmittedCaller | null {
    if (!isSessionToken(presented)) {
      const token = tokenOf(presented, this.tokens);
      return token && { name: token.name, scope: token.scope, expires: null };
    }
    const owners = this.tokens.filter((caller) => 'sessionSecret' in caller);
    const session = readSessionToken(presented, owners, this.#wallClock.epochMs());
    if (session === null) return null;
    const { name, scope } = session.user;
    return { name, scope, expires: new Date(session.endMs).toISOString() };
  }

  /**
   * Applies the password rate limit to a request that is about to be forwarded. Throws `NYX_API_TOO_MANY_FAILURES` if
   * the limit is reached.
   *
   * Each attempt is counted as a failure in advance, so that parallel requests cannot exceed the limit. Call the
   * returned function with the response status; it undoes the count unless the password was wrong.
   */
  limitPasswordAttempt(request: IncomingMessage, body: Buffer): (status: number) => void {
    if (!WITH_PASSWORD.includes(routeOf(request))) return () => {};
    const address = clientNetworkOf(request.socket.remoteAddress ?? '');
    if (CODE_ALONE.test(body.toString('latin1'))) return (status) => this.#noteFamiliar(address, status);
    const crowd = this.#familiar.has(address) ? 'addresses where users have signed in' : 'unknown addresses';
    throwIfRateLimited(this.#wrongPasswords, address, 'passwords');
    throwIfRateLimited(this.#wrongOfCrowds, crowd, 'passwords');
    this.#wrongPasswords.countFailure(address);
    this.#wrongOfCrowds.countFailure(crowd);
    return (status) => {
      if (status === 401 || status === 403) return;
      this.#wrongPasswords.takeBack(address);
      this.#wrongOfCrowds.takeBack(crowd);
      this.#noteFamiliar(address, status);
    };
  }

  #noteFamiliar(address: string, status: number): void {
    if (status !== 201) return;
    this.#familiar.delete(address);
    this.#familiar.add(address);
    const [oldest] = this.#familiar;
    if (this.#familiar.size > ADDRESSES_MAX && oldest !== undefined) this.#familiar.delete(oldest);
  }
}

const isOpen = (request: IncomingMessage): boolean =>
  routeOf(request) === SIGN_IN || (request.method === 'GET' && OPEN_PATHS.includes(pathOf(request.url ?? '')));

function throwIfRateLimited(limit: FailureLimit, address: string, what: 'tokens' | 'passwords'): void {
  const waitMs = limit.waitMs(address);
  if (waitMs === 0) return;
  const retryAfterS = Math.ceil(waitMs / 1000);
  const detail = `Too many wrong ${what} from ${address}. Try again in ${retryAfterS} s.`;
  throw new NyxError('NYX_API_TOO_MANY_FAILURES', detail, { data: { retryAfterS } });
}
