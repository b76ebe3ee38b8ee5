/**
 * Signs users in, by password or by a one-time code that this node has issued.
 *
 * Sessions are not stored. A session token is self-contained; see `session-token.ts`.
 */
import type { ClusterService, UserCredentials, UserRole } from '@nyx/contract';
import { type MonotonicClock, NyxError, type Random, t, type WallClock } from '@nyx/foundation';
import type { CreatedSession, SignInCode } from '../http/schemas.ts';
import { digestOfSecret } from '../storage/list-file.ts';
import { PasswordLimit } from './failure-limits.ts';
import { Passwords } from './passwords.ts';
import type { Authenticator, Principal } from './principal.ts';
import {
  formatPeerToken,
  formatSessionToken,
  readPeerToken,
  readSessionToken,
  SESSION_MS,
  type TokenKeys,
} from './session-token.ts';

const SESSION_ID_BYTES = 6;
const SESSION_SECRET_BYTES = 32;
const CODE_MS = 5 * 60_000;
const CODE_PREFIX = 'nyxc_';
const CODE_BYTES = 32;
/** The maximum number of outstanding sign-in codes. The oldest is dropped first. */
const CODES_MAX = 64;

export interface SessionOptions extends TokenKeys {
  readonly service: Pick<ClusterService, 'users'>;
  readonly clock: MonotonicClock;
  readonly random: Random;
  readonly wallClock: WallClock;
}

export class Sessions implements Authenticator {
  readonly #options: SessionOptions;
  readonly #passwords: Passwords;
  /** The outstanding sign-in codes, keyed by digest. Each holds a session, so that it ends with the user's sessions. */
  readonly #codes = new Map<string, { readonly session: string; readonly endMs: number }>();
  readonly #limit: PasswordLimit;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#passwords = new Passwords(options.random);
    this.#limit = new PasswordLimit(options.clock);
  }

  authenticate(token: string): Principal | null {
    const node = readPeerToken(token, this.#options, this.#nowMs);
    if (node !== null) return { user: node, role: null, credential: { kind: 'node', id: node }, expires: null };
    const session = readSessionToken(token, this.#users, this.#options, this.#nowMs);
    if (session === null) return null;
    return {
      user: session.user.name,
      role: session.user.role,
      credential: { kind: 'session', id: session.id },
      expires: new Date(session.endS * 1000).toISOString(),
    };
  }

  onChange(listener: () => void): void {
    this.#options.service.users.onChange(listener);
  }

  get #users(): readonly UserCredentials[] {
    return this.#options.service.users.known();
  }

  /** Returns the user with that name. Throws `NYX_CLUSTER_UNKNOWN_USER`. */
  user(name: string): UserCredentials {
    const user = this.#users.find((each) => each.name === name);
    if (user) return user;
    throw new NyxError('NYX_CLUSTER_UNKNOWN_USER', t`The cluster has no user ${name}.`, {
      data: { name },
      remedy: t`Create the user with: [[nyxctl user add ${name}]]`,
    });
  }

  /** Returns a token with which this node, named `node`, may read the status of its peers. */
  peerToken(node: string): string {
    return formatPeerToken(node, Math.floor((this.#nowMs + SESSION_MS) / 1000), this.#options);
  }

  /**
   * Signs in by password. Rejects with `NYX_API_SIGN_IN_FAILED`, which does not reveal whether the user exists, or with
   * `NYX_API_SIGN_IN_BUSY`.
   */
  async signIn(name: string, password: string, address: string | null): Promise<CreatedSession> {
    const user = this.#users.find((each) => each.name === name);
    if ((await this.isPasswordOf(user, password, address)) && user) return this.#completeSignIn(user, address);
    throw new NyxError('NYX_API_SIGN_IN_FAILED', t`The user name or password is wrong.`);
  }

  /**
   * True if the password is the user's. Without a user, takes the same time and returns false. Rejects with
   * `NYX_API_SIGN_IN_BUSY`.
   */
  isPasswordOf(user: UserCredentials | undefined, password: string, address: string | null): Promise<boolean> {
    return this.#limit.check(address, () => this.#passwords.matches(password, user?.passwordDigest || null));
  }

  /** Signs in with a one-time code and invalidates the code. Throws `NYX_API_SIGN_IN_FAILED`. */
  signInByCode(code: string, address: string | null): CreatedSession {
    const key = digestOfSecret(code);
    const known = this.#codes.get(key);
    this.#codes.delete(key);
    const user = known && readSessionToken(known.session, this.#users, this.#options, this.#nowMs)?.user;
    if (known && user && known.endMs > this.#nowMs) return this.#completeSignIn(user, address);
    throw new NyxError(
      'NYX_API_SIGN_IN_FAILED',
      t`The sign-in code was already used, has expired, or was issued by another node.`,
    );
  }

  #completeSignIn(user: UserCredentials, address: string | null): CreatedSession {
    this.#limit.noteSignIn(address);
    return this.begin(user);
  }

  /** Creates a session for a user who has already been authenticated. */
  begin(user: UserCredentials): CreatedSession {
    // The token stores the expiry time in whole seconds.
    const endMs = Math.floor((this.#nowMs + SESSION_MS) / 1000) * 1000;
    return {
      token: formatSessionToken({ user, id: this.#drawn(SESSION_ID_BYTES), endS: endMs / 1000 }, this.#options),
      name: user.name,
      role: user.role,
      expiresAt: new Date(endMs).toISOString(),
    };
  }

  /** Creates a one-time code for signing in as the user on this node. Throws `NYX_CLUSTER_UNKNOWN_USER`. */
  createCode(name: string): SignInCode {
    const session = this.begin(this.user(name)).token;
    const code = CODE_PREFIX + this.#drawn(CODE_BYTES);
    const endMs = this.#nowMs + CODE_MS;
    this.#codes.set(digestOfSecret(code), { session, endMs });
    const [oldest] = this.#codes.keys();
    if (this.#codes.size > CODES_MAX && oldest !== undefined) this.#codes.delete(oldest);
    return { code, user: name, expiresAt: new Date(endMs).toISOString() };
  }

  /**
   * Returns the credentials to store for a user with this password. They have a new session marker, which invalidates
   * existing sessions.
   */
  async credentials(name: string, password: string, role: UserRole): Promise<UserCredentials> {
    const passwordDigest = await this.#passwords.digestOf(password);
    return { name, role, passwordDigest, sessionSecret: this.newSecret() };
  }

  /** Like {@link credentials}, but reuses the stored hash of the same password, so that the cluster can see no change. */
  async declaredCredentials(name: string, password: string, role: UserRole): Promise<UserCredentials> {
    const stored = this.#users.find((user) => user.name === name)?.passwordDigest;
    const fresh = await this.credentials(name, password, role);
    // The check is refused during a flood of sign-ins, which must not block a password change.
    const isSame = stored && (await this.#passwords.matches(password, stored).catch(() => false));
    return isSame ? { ...fresh, passwordDigest: stored } : fresh;
  }

  /** Returns a new session marker. Replacing a user's marker ends all of that user's sessions. */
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
