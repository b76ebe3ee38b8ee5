/** Creates, lists, revokes and authenticates API tokens. A token is 256 random bits, and is displayed only once. */
import { type ClusterService, hasRole, type StoredToken, type TokenUse, type UserRole } from '@nyx/contract';
import { NyxError, type Random, t, type WallClock } from '@nyx/foundation';
import { checkRevision, revisionOf } from '../http/revision.ts';
import type { CreatedToken, Revocation, TokenSummary } from '../http/schemas.ts';
import { digestOfSecret } from '../storage/list-file.ts';
import type { TokenUses } from '../storage/token-uses.ts';
import { type Authenticator, type Caller, type Principal, requesterOf } from './principal.ts';
import type { Sessions } from './sessions.ts';

const TOKEN_PREFIX = 'nyx_';
const TOKEN_BYTES = 32;
const USER_DEFAULT = 'hacluster';

interface TokenOptions {
  readonly service: Pick<ClusterService, 'users' | 'submit'>;
  readonly sessions: Sessions;
  readonly uses: TokenUses;
  readonly random: Random;
  readonly wallClock: WallClock;
}

interface TokenRequest {
  readonly name: string;
  readonly role: UserRole;
  readonly user: string | undefined;
  /** `Infinity` for a token that does not expire. */
  readonly lifetimeMs: number;
}

/** Returns the user for whom a credential is created. Throws `NYX_API_FORBIDDEN` if a remote caller names another user. */
export function ownerFor({ user, credential }: Principal, named: string | undefined): string {
  if (credential.kind === 'socket') return named ?? USER_DEFAULT;
  if (named === undefined || named === user) return user;
  throw new NyxError('NYX_API_FORBIDDEN', t`${user} cannot create a credential for the user ${named}.`, {
    remedy: t`Run the command as root on a node.`,
  });
}

/** Returns the expiry time of a new grant, which is never later than that of the token that creates it. */
export const limitedEndMs = ({ credential, expires }: Principal, endMs: number): number =>
  credential.kind === 'token' && expires !== null ? Math.min(endMs, Date.parse(expires)) : endMs;

/** Returns the grant that a reference of the form `sha256:DIGEST` names. */
export const referredTo = <Grant extends { readonly sha256: string }>(grants: readonly Grant[], reference: string) =>
  grants.find(({ sha256 }) => reference === `sha256:${sha256}`);

const summaryOf = ({ name, user, role, created, expires }: StoredToken): Omit<TokenSummary, 'lastUsedAt'> => ({
  name,
  user,
  role,
  createdAt: created,
  expiresAt: expires,
  revision: revisionOf(name, created),
});

export class Tokens implements Authenticator {
  readonly #options: TokenOptions;

  constructor(options: TokenOptions) {
    this.#options = options;
  }

  /** Returns the matching tokens, each limited to the current role of its owner. */
  #effective(matches: (token: StoredToken) => boolean): StoredToken[] {
    const { service } = this.#options;
    const limited = (token: StoredToken): StoredToken[] => {
      const owner = service.users.known().find(({ name }) => name === token.user);
      if (!owner) return [];
      return [hasRole(owner.role, token.role) ? token : { ...token, role: owner.role }];
    };
    return service.users.grants().tokens.filter(matches).flatMap(limited);
  }

  authenticate(secret: string): Principal | null {
    const tokenDigest = digestOfSecret(secret);
    const [token] = this.#effective(({ sha256 }) => sha256 === tokenDigest);
    if (!token) return null;
    const { user, role, name, expires } = token;
    const nowMs = this.#options.wallClock.epochMs();
    if (expires !== null && Date.parse(expires) <= nowMs) return null;
    this.#options.uses.note(token, new Date(nowMs).toISOString());
    return { user, role, credential: { kind: 'token', id: name }, expires, tokenDigest };
  }

  endedToken(secret: string): Caller | null {
    const token = this.#options.uses.find(digestOfSecret(secret));
    return token ? { user: token.user, credential: { kind: 'token', id: token.name } } : null;
  }

  onChange(listener: () => void): void {
    this.#options.service.users.onChange(listener);
  }

  /** Lists the tokens, including expired ones. `others` are the uses that other nodes have reported. */
  list(others: readonly TokenUse[] = []): TokenSummary[] {
    const { uses } = this.#options;
    uses.merge(others);
    return this.#effective(() => true).map((token) => ({
      ...summaryOf(token),
      lastUsedAt: uses.lastUseOf(token.sha256),
    }));
  }

  /** Resolves once the token is committed. Rejects with the cluster's refusal, such as `NYX_API_TOKEN_EXISTS`. */
  async create(creator: Principal, { name, role, user: named, lifetimeMs }: TokenRequest): Promise<CreatedToken> {
    const { service, sessions, random, wallClock } = this.#options;
    const user = ownerFor(creator, named);
    const createsOwner = creator.credential.kind === 'socket' && user === USER_DEFAULT;
    const sessionSecret = createsOwner ? sessions.newSecret() : sessions.user(user).sessionSecret;
    const secret = TOKEN_PREFIX + Buffer.from(random.bytes(TOKEN_BYTES)).toString('base64url');
    const nowMs = wallClock.epochMs();
    const endMs = limitedEndMs(creator, nowMs + lifetimeMs);
    const token = {
      name,
      user,
      role,
      created: new Date(nowMs).toISOString(),
      expires: Number.isFinite(endMs) ? new Date(endMs).toISOString() : null,
      sha256: digestOfSecret(secret),
      parent: creator.tokenDigest ?? null,
    };
    const { isUnchanged } = await service.submit(
      { type: 'create-token', token, sessionSecret, createsOwner },
      requesterOf(creator),
    );
    if (!isUnchanged) return { changed: true, ...summaryOf(token), token: secret };
    const [existing = token] = this.#effective((each) => each.name === name);
    return { changed: false, ...summaryOf(existing), token: '' };
  }

  /** Revokes the token and all grants that were created with it. `reference` is its name or `sha256:DIGEST`. */
  async revoke(caller: Principal, reference: string, revision?: string): Promise<Revocation> {
    const { service } = this.#options;
    const { tokens } = service.users.grants();
    const name = referredTo(tokens, reference)?.name ?? reference;
    const token = tokens.find((each) => each.name === name);
    checkRevision(name, revision, token && summaryOf(token).revision);
    const { isUnchanged } = await service.submit({ type: 'revoke-token', name }, requesterOf(caller));
    return isUnchanged ? { changed: false, name: null } : { changed: true, name };
  }
}
