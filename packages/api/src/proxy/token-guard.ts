/**
 * Who is let in from elsewhere: whoever shows a token of this node, or of a session that a user has at any node. What needs none is named
 * here.
 *
 * Addresses that keep sending wrong tokens are held off for a while; a right one is let in from there all the same, and
 * a request without any guesses nothing. Passwords can be guessed, so an address that keeps sending wrong ones is held off with right ones too,
 * and so are many addresses together. The code of a link cannot be guessed and is never held off: nobody can lock the operator out.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { type MonotonicClock, NyxError, type WallClock } from '@nyx/foundation';
import { pathOf } from '../server/problem.ts';
import { isSessionToken, readSessionToken } from '../session-token.ts';
import type { KnownCaller, TokenBearer } from './messages.ts';
import { neighbourhoodOf } from './seats.ts';

const FAILURES_MAX = 10;
/** Of all familiar addresses together, and of all others together. */
const CROWD_FAILURES_MAX = 30;
const HOLD_OFF_MS = 60_000;
/** Bounds the memory that strangers can make this hold; the oldest address is forgotten first. */
const ADDRESSES_MAX = 1024;

/** Counts wrong tokens, or passwords, by address. After `failuresMax` within a minute the address waits for the rest of that minute. */
export class FailureLimit {
  readonly #clock: MonotonicClock;
  readonly #failuresMax: number;
  readonly #failures = new Map<string, { count: number; untilMs: number }>();

  constructor(clock: MonotonicClock, failuresMax = FAILURES_MAX) {
    this.#failuresMax = failuresMax;
    this.#clock = clock;
  }

  /** Milliseconds that `address` still has to wait; 0 where it may go on. */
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

  /** What was counted last was none, and has begun no minute. */
  takeBack(address: string): void {
    const entry = this.#failures.get(address);
    if (entry !== undefined && entry.count > 1) entry.count -= 1;
    else this.#failures.delete(address);
  }
}

/** What is answered without a token: whether the node answers, and how to ask it. */
export const OPEN_PATHS: readonly string[] = ['/healthz', '/openapi.json'];
const SIGN_IN = 'POST /api/v1/session';
/** Whoever asks for these shows a password. */
const WITH_PASSWORD: readonly string[] = [SIGN_IN, 'PUT /api/v1/session/password'];
/** A body that no reader of JSON could find a password in. */
const CODE_ALONE = /^\s*\{\s*"code"\s*:\s*"[\w-]*"\s*\}\s*$/;
const routeOf = ({ method, url = '' }: IncomingMessage): string => `${method} ${pathOf(url)}`;

/** Who asks, as the manager is told. */
export interface AdmittedCaller extends Pick<KnownCaller, 'name' | 'scope'> {
  /** When the session ends, where it is one. */
  readonly expires: string | null;
}

/** The token that `presented` is. Takes as long for a wrong one as for a right one. */
export function tokenOf(presented: string, callers: readonly KnownCaller[]): TokenBearer | null {
  const digest = createHash('sha256').update(presented).digest();
  let found: TokenBearer | null = null;
  for (const caller of callers)
    if ('sha256' in caller && timingSafeEqual(Buffer.from(caller.sha256, 'hex'), digest)) found = caller;
  return found;
}

const presentedBy = ({ headers }: IncomingMessage): string | undefined =>
  /^Bearer +(\S+) *$/i.exec(headers.authorization ?? '')?.[1];

/** Says of each request from elsewhere whether it is let in, and by which token. */
export class TokenGuard {
  /** The tokens of the node and the users of the cluster as they are now. */
  tokens: readonly KnownCaller[];
  readonly #wallClock: WallClock;
  readonly #wrongTokens: FailureLimit;
  readonly #wrongPasswords: FailureLimit;
  readonly #wrongOfCrowds: FailureLimit;
  /** The addresses from which somebody has signed in, the latest last. Strangers cannot use up their tries. */
  readonly #familiar = new Set<string>();

  constructor(tokens: readonly KnownCaller[], clock: MonotonicClock, wallClock: WallClock) {
    this.tokens = tokens;
    this.#wallClock = wallClock;
    this.#wrongTokens = new FailureLimit(clock);
    this.#wrongPasswords = new FailureLimit(clock);
    this.#wrongOfCrowds = new FailureLimit(clock, CROWD_FAILURES_MAX);
  }

  /** Who is let in with the request; `null` where it needs no token. Throws for any other. */
  admit(request: IncomingMessage): AdmittedCaller | null {
    const address = neighbourhoodOf(request.socket.remoteAddress ?? '');
    if (isOpen(request)) return null;
    const presented = presentedBy(request);
    if (presented === undefined)
      throw new NyxError('NYX_API_UNAUTHENTICATED', 'The request has no header "Authorization: Bearer TOKEN".');
    const caller = this.#callerBy(presented);
    if (caller) return caller;
    if (isSessionToken(presented)) {
      // Its signature cannot be guessed, and a page that was left open may show it many times.
      throw new NyxError('NYX_API_UNAUTHENTICATED', 'The session is over.', { remedy: 'Sign in again.' });
    }
    refuseGuesser(this.#wrongTokens, address, 'tokens');
    this.#wrongTokens.countFailure(address);
    const detail = 'The token of the request is not known here; tokens are valid on the node that made them.';
    throw new NyxError('NYX_API_UNAUTHENTICATED', detail);
  }

  /** Whether a request that was let in would be let in now too. */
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
   * Notes that a request is handed on. Its password counts as wrong until the status of the answer, which the returned function takes, says
   * otherwise: so many at once are no more guesses than one after the other. Throws `NYX_API_TOO_MANY_FAILURES` where it may not be tried.
   */
  awaitVerdict(request: IncomingMessage, body: Buffer): (status: number) => void {
    if (!WITH_PASSWORD.includes(routeOf(request))) return () => {};
    const address = neighbourhoodOf(request.socket.remoteAddress ?? '');
    if (CODE_ALONE.test(body.toString('latin1'))) return (status) => this.#noteFamiliar(address, status);
    const crowd = this.#familiar.has(address) ? 'addresses where users have signed in' : 'unknown addresses';
    refuseGuesser(this.#wrongPasswords, address, 'passwords');
    refuseGuesser(this.#wrongOfCrowds, crowd, 'passwords');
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

function refuseGuesser(limit: FailureLimit, address: string, what: 'tokens' | 'passwords'): void {
  const waitMs = limit.waitMs(address);
  if (waitMs === 0) return;
  const retryAfterS = Math.ceil(waitMs / 1000);
  const detail = `Too many wrong ${what} came from ${address}; another one may be tried in ${retryAfterS} s.`;
  throw new NyxError('NYX_API_TOO_MANY_FAILURES', detail, { data: { retryAfterS } });
}
