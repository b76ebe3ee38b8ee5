/**
 * Sign-in: by the password of a user of the cluster, or by a code that this node has given out.
 *
 * Nothing is kept of a session. Its token says all, and whoever lets callers in knows the users' secrets: see `session-token.ts`.
 */
import type { ClusterService, UserCredentials } from '@nyx/crm/contract';
import { type Log, NyxError, type Random, type WallClock } from '@nyx/foundation';
import type { KnownCaller } from '../proxy/messages.ts';
import type { CreatedSession, SignInCode, TokenScope } from '../schemas.ts';
import { formatSessionToken } from '../session-token.ts';
import { digestOfSecret } from './list-file.ts';
import { Passwords } from './passwords.ts';

const SESSION_MS = 12 * 3_600_000;
const SESSION_SECRET_BYTES = 32;
const CODE_MS = 5 * 60_000;
const CODE_BYTES = 16;
/** The oldest is forgotten first. */
const CODES_MAX = 64;

export interface SessionOptions {
  readonly service: Pick<ClusterService, 'users'>;
  readonly log: Log;
  readonly random: Random;
  readonly wallClock: WallClock;
}

export class Sessions {
  readonly #options: SessionOptions;
  readonly #passwords: Passwords;
  /** By the digests of the codes. */
  readonly #codes = new Map<string, { readonly name: string; readonly endMs: number }>();
  readonly #listeners: (() => Promise<void>)[] = [];
  #told: Promise<unknown> = Promise.resolve();

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#passwords = new Passwords(options.random);
    options.service.users.onChange(() => {
      this.#told = Promise.all(this.#listeners.map((listener) => listener()));
    });
  }

  /** The users, as whoever lets callers in knows them. */
  stored(): readonly KnownCaller[] {
    return this.#users.map(({ name, scope, sessionSecret }) => ({ name, scope, sessionSecret }));
  }

  /** Calls `listener` after each change of the users. */
  onChange(listener: () => Promise<void>): void {
    this.#listeners.push(listener);
  }

  /** Resolves once nobody is let in here by what the latest change of the users has ended. */
  async followed(): Promise<void> {
    await this.#told;
  }

  get #users(): readonly UserCredentials[] {
    return this.#options.service.users.known();
  }

  /** The user of that name. Throws `NYX_CLUSTER_UNKNOWN_USER`. */
  user(name: string): UserCredentials {
    const user = this.#users.find((each) => each.name === name);
    if (user) return user;
    throw new NyxError('NYX_CLUSTER_UNKNOWN_USER', `The cluster has no user ${name}.`, {
      data: { name },
      remedy: `Add them with: nyxctl passwd ${name}`,
    });
  }

  /** A user in whose name other nodes can be asked; the one who may do least comes first. */
  anybody(): UserCredentials | null {
    return this.#users.find(({ scope }) => scope === 'read') ?? this.#users[0] ?? null;
  }

  /** Rejects with `NYX_API_SIGN_IN_FAILED`, which does not say whether there is such a user, and `NYX_API_SIGN_IN_BUSY`. */
  async signIn(name: string, password: string): Promise<CreatedSession> {
    const user = this.#users.find((each) => each.name === name);
    if ((await this.isPasswordOf(user, password)) && user) return this.#welcome(user, 'password');
    // The limit of guesses bounds these lines. A name that is nobody's may be a password in the wrong field.
    if (user) this.#options.log.log('warn', 'A wrong password is tried', { name: user.name });
    throw new NyxError('NYX_API_SIGN_IN_FAILED', 'The name or the password is wrong.');
  }

  /** Takes as long where there is no user, and is false then. Rejects with `NYX_API_SIGN_IN_BUSY`. */
  isPasswordOf(user: UserCredentials | undefined, password: string): Promise<boolean> {
    return this.#passwords.matches(password, user?.passwordDigest ?? null);
  }

  /** Uses a code up. Throws `NYX_API_SIGN_IN_FAILED`. */
  signInByCode(code: string): CreatedSession {
    const key = digestOfSecret(code);
    const known = this.#codes.get(key);
    this.#codes.delete(key);
    const user = this.#users.find(({ name }) => name === known?.name);
    if (known && user && known.endMs > this.#nowMs) return this.#welcome(user, 'code');
    throw new NyxError('NYX_API_SIGN_IN_FAILED', 'The code was used, has expired, or is of another node.');
  }

  #welcome(user: UserCredentials, shown: 'password' | 'code'): CreatedSession {
    this.#options.log.log('info', 'A user signs in', { name: user.name, shown });
    return this.begin(user);
  }

  /** A session of the user, who has shown that it is them. */
  begin(user: UserCredentials): CreatedSession {
    // The token names whole seconds.
    const endMs = Math.floor((this.#nowMs + SESSION_MS) / 1000) * 1000;
    const { name, scope } = user;
    return { token: formatSessionToken(user, endMs), name, scope, expires: new Date(endMs).toISOString() };
  }

  /** A code by which somebody signs in here as that user, once. Throws `NYX_CLUSTER_UNKNOWN_USER`. */
  createCode(name: string): SignInCode {
    this.user(name);
    const code = this.#drawn(CODE_BYTES);
    const endMs = this.#nowMs + CODE_MS;
    this.#codes.set(digestOfSecret(code), { name, endMs });
    const [oldest] = this.#codes.keys();
    if (this.#codes.size > CODES_MAX && oldest !== undefined) this.#codes.delete(oldest);
    return { code, expires: new Date(endMs).toISOString() };
  }

  /** What the cluster is to keep of a user with this password. No session that there is goes on with it. */
  async credentials(name: string, password: string, scope: TokenScope): Promise<UserCredentials> {
    const passwordDigest = await this.#passwords.digestOf(password);
    return { name, scope, passwordDigest, sessionSecret: this.newSecret() };
  }

  /** With it in the place of the old one, all sessions of a user are over. */
  newSecret(): string {
    return this.#drawn(SESSION_SECRET_BYTES);
  }

  get #nowMs(): number {
    return this.#options.wallClock.epochMs();
  }

  #drawn(count: number): string {
    return Buffer.from(this.#options.random.bytes(count)).toString('base64url');
  }
}
