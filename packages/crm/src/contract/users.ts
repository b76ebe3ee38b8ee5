/**
 * Cluster users, who can sign in on any node with the same password. They are not operating system accounts, and are
 * not part of the configuration file.
 */
import { type Static, Type } from 'typebox';

export const TokenScope = Type.Union([
  Type.Literal('read', { description: 'Read-only access.' }),
  Type.Literal('admin', { description: 'Read and write access.' }),
]);
export type TokenScope = Static<typeof TokenScope>;

export const Role = Type.Union([
  Type.Literal('viewer', { description: 'Reads the status, the history and the configuration without its secrets.' }),
  Type.Literal('operator', {
    description: 'Also starts, stops and moves resources, and uses standby and maintenance.',
  }),
  Type.Literal('administrator', { description: 'May do everything. Equal to root on every node.' }),
]);
export type Role = Static<typeof Role>;

const RANKS: Readonly<Record<Role, number>> = { viewer: 1, operator: 2, administrator: 3 };

/** True if `actual` has every permission of `needed`. A caller without a role has none. */
export const hasRole = (actual: Role | null | undefined, needed: Role): boolean =>
  actual !== null && actual !== undefined && RANKS[actual] >= RANKS[needed];

export const UserName = Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$' });

const USER = { name: UserName, scope: TokenScope };

export const User = Type.Object(USER, { $id: 'User', additionalProperties: false });
export type User = Static<typeof User>;

/** 32 random bytes in base64url. */
const SessionSecret = Type.String({ pattern: '^[A-Za-z0-9_-]{43}$' });

/** The user record that every member stores. Only the name and scope ever appear in responses, logs or events. */
export const UserCredentials = Type.Object({
  ...USER,
  /** The Argon2id digest of the password, as a PHC string. */
  passwordDigest: Type.String({ maxLength: 512 }),
  /** The key that signs the user's session tokens. Replacing it revokes all existing sessions. */
  sessionSecret: SessionSecret,
});
export type UserCredentials = Static<typeof UserCredentials>;

export const PutUser = Type.Object(
  {
    type: Type.Literal('put-user'),
    user: UserCredentials,
    replaces: Type.Union([Type.String(), Type.Null()], {
      description:
        "The user's expected session secret, to detect concurrent changes: the command is refused if the stored one differs. Null skips this check.",
    }),
  },
  { description: 'Create or update a user, and revoke their sessions.' },
);
export const RemoveUser = Type.Object(
  { type: Type.Literal('remove-user'), name: Type.String() },
  { description: 'Delete a user and revoke their sessions.' },
);
export const EndSessions = Type.Object(
  { type: Type.Literal('end-sessions'), name: Type.String(), sessionSecret: SessionSecret },
  { description: 'Revoke the sessions of a user on all nodes. The user can sign in again.' },
);

/** The cluster users known to this node. */
export interface UserDirectory {
  known(): readonly UserCredentials[];
  /** Calls `listener` after each change, before the requester gets a response. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
}
