/**
 * Users of the cluster: people who sign in at any node with the same password. They are no users of the hosts, and no part of the
 * configuration document.
 */
import { type Static, Type } from 'typebox';

export const TokenScope = Type.Union([
  Type.Literal('read', { description: 'May ask.' }),
  Type.Literal('admin', { description: 'May ask and change.' }),
]);
export type TokenScope = Static<typeof TokenScope>;

export const UserName = Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$' });

const USER = { name: UserName, scope: TokenScope };

export const User = Type.Object(USER, { $id: 'User', additionalProperties: false });
export type User = Static<typeof User>;

/** 32 random bytes in base64url. */
const SessionSecret = Type.String({ pattern: '^[A-Za-z0-9_-]{43}$' });

/** What the members of the cluster keep of a user. Nothing of it but name and scope is ever shown, logged or written to the journal. */
export const UserCredentials = Type.Object({
  ...USER,
  /** The Argon2id digest of the password, as a PHC string. */
  passwordDigest: Type.String({ maxLength: 512 }),
  /** The sessions of the user are signed with it: with another one, all earlier ones are over. */
  sessionSecret: SessionSecret,
});
export type UserCredentials = Static<typeof UserCredentials>;

export const PutUser = Type.Object(
  {
    type: Type.Literal('put-user'),
    user: UserCredentials,
    replaces: Type.Union([Type.String(), Type.Null()], {
      description:
        'The session secret of the user as they were read: refused where they have changed since. Null: whatever they are.',
    }),
  },
  { description: 'Let somebody sign in with this password from now on, and end their sessions.' },
);
export const RemoveUser = Type.Object(
  { type: Type.Literal('remove-user'), name: Type.String() },
  { description: 'Let a user sign in no more, and end their sessions.' },
);
export const EndSessions = Type.Object(
  { type: Type.Literal('end-sessions'), name: Type.String(), sessionSecret: SessionSecret },
  { description: 'End the sessions of a user on all nodes. They may sign in again.' },
);

/** The users that this node knows. */
export interface UserDirectory {
  known(): readonly UserCredentials[];
  /** Calls `listener` after each change, before whoever asked for it is answered. Returns how to stop. */
  onChange(listener: () => void): () => void;
}
