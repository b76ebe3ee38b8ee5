/**
 * Cluster users, who can sign in on any node with the same password. They are not operating system accounts, and are
 * not part of the configuration file.
 */

import { t } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Nullable } from './schema-vocabulary.ts';

export const UserRole = Type.Union([
  Type.Literal('viewer', { description: 'Reads the status, the history and the configuration without its secrets.' }),
  Type.Literal('operator', {
    description: 'Also starts, stops and moves resources, and uses standby and maintenance.',
  }),
  Type.Literal('administrator', { description: 'May do everything. Equal to root on every node.' }),
]);
export type UserRole = Static<typeof UserRole>;

/** From the fewest permissions to the most. */
export const ROLES: readonly UserRole[] = ['viewer', 'operator', 'administrator'];

/** Names a role in a message. A role of a later release keeps its name. */
export const describeRole = (role: string): string =>
  ({ viewer: t`viewer`, operator: t`operator`, administrator: t`administrator` })[role] ?? role;

/** True if `actual` has every permission of `needed`. A caller without a role has none. */
export const hasRole = (actual: UserRole | null | undefined, needed: UserRole): boolean =>
  actual !== null && actual !== undefined && ROLES.indexOf(actual) >= ROLES.indexOf(needed);

export const UserName = Type.String({ pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$' });

const Creator = Type.String({ description: 'The user who created this user, if that is known.' });
const CreatedBy = Type.Optional(Creator);

export const Revision = Type.String({
  description: 'An opaque value that changes with the object. Pass it as `revision` to change only what you have read.',
});

export const User = Type.Object(
  { name: UserName, role: UserRole, passwordSet: Type.Boolean(), createdBy: Nullable(Creator), revision: Revision },
  { $id: 'User', additionalProperties: false },
);
export type User = Static<typeof User>;

/** 32 random bytes in base64url. */
export const SessionSecret = Type.String({ pattern: '^[A-Za-z0-9_-]{43}$' });

/** The user record that every member stores. The digest and the marker never appear in responses, logs or events. */
export const UserCredentials = Type.Object({
  name: UserName,
  role: UserRole,
  createdBy: CreatedBy,
  /** The Argon2id digest of the password, as a PHC string. Empty if the user has no password. */
  passwordDigest: Type.String({ maxLength: 512 }),
  /** The session marker, which the signature of each session covers. Replacing it revokes all existing sessions. */
  sessionSecret: SessionSecret,
});
export type UserCredentials = Static<typeof UserCredentials>;

export const PutUser = Type.Object(
  {
    type: Type.Literal('put-user'),
    user: UserCredentials,
    createdBy: CreatedBy,
    replaces: Type.Union([Type.String(), Type.Null()], {
      description:
        "The user's expected session marker, to detect concurrent changes: the command is refused if the stored one differs. Null skips this check.",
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
export const SetRole = Type.Object(
  {
    type: Type.Literal('set-role'),
    name: Type.String(),
    role: UserRole,
    sessionSecret: SessionSecret,
    /** If present, the command is refused unless the user still has this session marker. */
    replaces: Type.Optional(SessionSecret),
  },
  { description: "Change a user's role, and revoke their sessions." },
);
