/**
 * Records which changes of users and grants a history contains, so that a merge of two histories keeps the revocations of
 * both (decision 0065).
 *
 * It is an observed-remove set without tombstones, from Bieniusa et al., "An Optimized Conflict-free Replicated Set" (2012): a
 * history that has seen the creation of a credential, and lacks the credential, has revoked it. So the record has entries only
 * for existing credentials, and no revocation is ever forgotten to save space.
 */

import type { AccessState, StoredInvitation, StoredToken, UserCredentials } from '@nyx/contract';
import type { AccessHistory, AccessSummary, Clock } from '../messages/access-summary.ts';
import type { ClusterState } from './cluster-state.ts';

export interface TrackedAccess extends AccessState, AccessSummary {}

const NO_HISTORY: AccessHistory = { seen: {}, created: {}, changed: {} };

export const USER_FIELDS = ['passwordDigest', 'role', 'sessionSecret'] as const;
export type UserField = (typeof USER_FIELDS)[number];

export const userKey = ({ name }: Pick<UserCredentials, 'name'>): string => `user ${name}`;
export const fieldKey = ({ name }: UserCredentials, field: UserField): string => `${field} ${name}`;
export const grantKey = ({ sha256 }: StoredToken | StoredInvitation): string => `grant ${sha256}`;

/** The first use of an invitation revokes it for all other hosts, so an unused invitation has a second key. */
export const grantKeys = (grant: StoredToken | StoredInvitation): readonly string[] =>
  'node' in grant && grant.node === null ? [grantKey(grant), `unused ${grant.sha256}`] : [grantKey(grant)];

/** Whether `clock` contains every change of `other`. */
export const covers = (clock: Clock, other: Clock): boolean =>
  Object.entries(other).every(([id, count]) => (clock[id] ?? 0) >= count);

/** Whether `history` has revoked a credential. One that was created again under the same key has another clock. */
export const hasRevoked = (history: AccessHistory, key: string, created: Clock): boolean =>
  covers(history.seen, created) && JSON.stringify(history.created[key]) !== JSON.stringify(created);

/** Returns the clock that contains the changes of both. */
export const joined = (clock: Clock, other: Clock): Clock => ({
  ...clock,
  ...Object.fromEntries(Object.entries(other).filter(([id, count]) => count > (clock[id] ?? 0))),
});

const advanced = (clock: Clock, author: string): Clock => ({ ...clock, [author]: (clock[author] ?? 0) + 1 });

/** Builds the history of exactly these users and grants, from the clock of each entry. */
export function withHistory(
  { users, grants }: AccessState,
  seen: Clock,
  createdAt: (key: string) => Clock,
  changedAt: (user: UserCredentials, field: UserField) => Clock,
): TrackedAccess {
  const keys = [...users.map(userKey), ...[...grants.tokens, ...grants.invitations].flatMap(grantKeys)];
  const changed = users.flatMap((user) => USER_FIELDS.map((field) => [fieldKey(user, field), changedAt(user, field)]));
  const created = Object.fromEntries(keys.map((key) => [key, createdAt(key)]));
  return { users, grants, accessHistory: { seen, created, changed: Object.fromEntries(changed) } };
}

/** Returns the users and grants after the pending proposals and a further change, which `node` proposes. */
export function recordChange(state: ClusterState, change: Partial<AccessState>, node: string): TrackedAccess {
  // A node that is recovered from an old image of its disk would otherwise number two different changes alike.
  const author = `${node} ${state.primary.component.recoveries}`;
  const before = accessOf(state, state.proposals);
  const { created, changed } = before.accessHistory;
  const seen = advanced(before.accessHistory.seen, author);
  const earlier = new Map(before.users.map((user) => [user.name, user]));
  return withHistory(
    { users: change.users ?? before.users, grants: change.grants ?? before.grants },
    seen,
    (key) => created[key] ?? { [author]: seen[author] ?? 0 },
    (user, field) => {
      const clock = changed[fieldKey(user, field)] ?? {};
      return earlier.get(user.name)?.[field] === user[field] ? clock : advanced(clock, author);
    },
  );
}

/** The users and grants of the committed state, or once the proposals in `pending` are committed too. */
export function accessOf(
  { committed }: Pick<ClusterState, 'committed'>,
  pending: readonly Partial<TrackedAccess>[],
): TrackedAccess {
  const last = pending.findLast(({ accessHistory }) => accessHistory !== undefined) ?? committed;
  const { users = committed.users, grants = committed.grants, accessHistory = NO_HISTORY } = last;
  return { users, grants, accessHistory };
}
