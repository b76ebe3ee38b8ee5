/** The form in which members store and exchange the history of their credentials; see `state/access-history.ts`. */

import { UserCredentials } from '@nyx/contract';
import type { Static } from 'typebox';
import { Count, ReadonlyFields, ReadonlyList, Table } from '../../schema-parts.ts';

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
