/** Grants: the API tokens and invitations of the cluster. Members store only the digests of their secrets. */
import { type Static, Type } from 'typebox';
import { SessionSecret, type UserCredentials, UserName, UserRole } from './users.ts';

const Sha256 = Type.String({ pattern: '^[0-9a-f]{64}$' });
const TextOrNull = Type.Union([Type.String(), Type.Null()]);

export const TokenName = Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$' });

/** Times are in ISO 8601 and UTC. */
const GRANT = {
  sha256: Sha256,
  created: Type.String(),
  /** The digest of the token that created this grant. The grant is revoked with that token. */
  parent: TextOrNull,
};

const StoredToken = Type.Object({ ...GRANT, name: TokenName, user: UserName, role: UserRole, expires: TextOrNull });
export type StoredToken = Static<typeof StoredToken>;

const StoredInvitation = Type.Object({
  ...GRANT,
  id: Type.String(),
  user: Type.String(),
  /** False if root created the invitation under a name that is not that of a cluster administrator. */
  isOwned: Type.Boolean(),
  expires: Type.String(),
  /** Identifies the cluster key under which the invitation is valid. */
  keyId: Type.String(),
  /** The host that has used the invitation. */
  node: TextOrNull,
  /** The node whose place the invited host takes. Absent if the host becomes an additional node. */
  replaces: Type.Optional(Type.String()),
});
export type StoredInvitation = Static<typeof StoredInvitation>;

export const Grants = Type.Object({
  tokens: Type.Array(StoredToken),
  invitations: Type.Array(StoredInvitation),
});
export type Grants = Static<typeof Grants>;

export const NO_GRANTS: Grants = { tokens: [], invitations: [] };

export const GrantCommand = Type.Union([
  Type.Object({
    type: Type.Literal('create-token'),
    token: StoredToken,
    /** The owner's expected session marker, so that a delayed command does not apply to a new user of that name. */
    sessionSecret: SessionSecret,
    /** Create a missing owner with that marker, as an administrator without a password. */
    createsOwner: Type.Boolean(),
  }),
  Type.Object({ type: Type.Literal('revoke-token'), name: Type.String() }),
  Type.Object({ type: Type.Literal('create-invitation'), invitation: StoredInvitation, sessionSecret: TextOrNull }),
  Type.Object({ type: Type.Literal('use-invitation'), id: Type.String(), node: Type.String() }),
  Type.Object({ type: Type.Literal('withdraw-invitation'), id: Type.String() }),
]);
export type GrantCommand = Static<typeof GrantCommand>;

/** The part of the versioned state that authentication reads. */
export interface AccessState {
  readonly users: readonly UserCredentials[];
  readonly grants: Grants;
}

/** The committed users and grants, as this node knows them. */
export interface UserDirectory {
  known(): readonly UserCredentials[];
  grants(): Grants;
  /** Calls `listener` after each change, before the requester gets a response. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
}

/** The last use of a token that one node knows of. With `created`, the name identifies the token even if it is reused. */
export const TokenUse = Type.Object({
  name: Type.String(),
  created: Type.String(),
  lastUsed: Type.Union([Type.String({ format: 'date-time' }), Type.Null()]),
});
export type TokenUse = Static<typeof TokenUse>;

/** One node's answer to a listing of the tokens. */
export const NodeTokenUses = Type.Object({ uses: Type.Array(TokenUse) });
export type NodeTokenUses = Static<typeof NodeTokenUses>;
