/** The form in which members store and exchange the history of their credentials; see `state/access-history.ts`. */

import { UserCredentials } from '@nyx/contract';
import Type, { type Static } from 'typebox';
import { Count, ReadonlyFields, ReadonlyList, Table, Text } from '../../schema-parts.ts';

/** A vector clock: the number of changes by each author. */
const Clock = Table(Count);
export type Clock = Static<typeof Clock>;

export const AccessHistory = ReadonlyFields({
  /** All changes of users and grants that this history contains. */
  seen: Clock,
  /** The change that created each existing user and grant. */
  created: Table(Clock),
  /** The changes of each existing user's password, role and session marker. */
  changed: Table(Clock),
});
export type AccessHistory = Static<typeof AccessHistory>;

/** All that another member needs to apply this member's revocations. The history names the existing grants. */
export const AccessSummary = ReadonlyFields({ users: ReadonlyList(UserCredentials), accessHistory: AccessHistory });
export type AccessSummary = Static<typeof AccessSummary>;

/** A command that a remote client sent while a node was absent; see `reporting/credential-uses.ts`. */
const CredentialUse = ReadonlyFields({
  clock: Clock,
  /** The owner of the credential, and the requester as the event log names it. */
  user: Text,
  by: Text,
  /** The owner and any grant, each with its entry in the access history. */
  credentials: ReadonlyList(ReadonlyFields({ key: Text, created: Clock })),
  /** What the command has created or changed. It has a `key` if it is a credential itself. */
  effect: ReadonlyFields({
    kind: Type.Enum(['user', 'token', 'invitation', 'node', 'configuration', 'other']),
    name: Text,
    key: Type.Optional(Text),
  }),
});
export type CredentialUse = Static<typeof CredentialUse>;

export const CredentialUses = ReadonlyFields({
  /** All uses that this history has known. */
  seen: Clock,
  /** The uses whose credential an absent node may have revoked. */
  unchecked: ReadonlyList(CredentialUse),
  /** The uses of revoked credentials that no operator has acknowledged. */
  revoked: ReadonlyList(CredentialUse),
});
export type CredentialUses = Static<typeof CredentialUses>;
