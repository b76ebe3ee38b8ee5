/**
 * Applies the revocations of the members whose state is about to be replaced. Their new users, grants and promotions are lost
 * with the rest of their state, so a merge never gives access that both sides did not agree on.
 */

import { hasRole, type StoredInvitation, type StoredToken, type UserCredentials } from '@nyx/contract';
import type { CommandSummary } from '../reporting/command-events.ts';
import type { Agreed } from './agreement/primary-component.ts';
import { withoutOrphans } from './apply/commands/grants.ts';
import type { ApplyContext } from './apply/context.ts';
import type { AccessSummary, Clock } from './messages/access-summary.ts';
import type { Summary } from './messages/messages.ts';
import { recordUsesOfOthers, writeEntry } from './reporting/record.ts';
import {
  accessOf,
  covers,
  fieldKey,
  grantKey,
  grantKeys,
  hasRevoked,
  joined,
  type TrackedAccess,
  USER_FIELDS,
  type UserField,
  userKey,
  withHistory,
} from './state/access-history.ts';
import type { ClusterState } from './state/cluster-state.ts';
import type { Digest } from './state/lineage.ts';

/** The fields of a member's summary from which the others learn its revocations. */
export function summarizeAccess(state: ClusterState): Pick<Summary, 'access' | 'proposedAccess'> {
  const summaryOf = ({ users, accessHistory }: TrackedAccess): AccessSummary => ({ users, accessHistory });
  const isPending = state.proposals.some(({ accessHistory }) => accessHistory !== undefined);
  return {
    ...(state.committed.accessHistory && { access: summaryOf(accessOf(state, [])) }),
    ...(isPending && { proposedAccess: summaryOf(accessOf(state, state.proposals)) }),
  };
}

/** Changes the committed and the proposed users and grants, and logs the effect. */
export function mergeRevocations(context: ApplyContext, { inSync }: Agreed, summary: Summary): void {
  const { state, environment } = context;
  // A stored proposal may have been acknowledged. A member of its partition knows that, unless it was recovered from an old disk.
  const { members, recoveries } = summary.component;
  const isDecided = members.some((name) => inSync.includes(name)) && state.primary.component.recoveries <= recoveries;
  const theirs = (isDecided ? undefined : summary.proposedAccess) ?? summary.access;
  if (!theirs) return;
  const [committed, before] = [accessOf(state, []), accessOf(state, state.proposals)];
  // The member may have committed a proposal that is pending here. Its credentials must not count as seen and revoked.
  const settled = Object.entries(theirs.accessHistory.seen).filter(
    ([author]) => committed.accessHistory.seen[author] === before.accessHistory.seen[author],
  );
  const merge = (ours: TrackedAccess) => merged(ours, theirs, Object.fromEntries(settled), environment.digest);
  Object.assign(state.committed, merge(committed));
  state.proposals = state.proposals.map((each) =>
    each.accessHistory ? { ...each, ...merge(accessOf(state, [each])) } : each,
  );
  const histories = { ours: before.accessHistory, theirs: theirs.accessHistory };
  recordUsesOfOthers(state, `${summary.name} ${context.epoch}`, histories, summary.credentialUses);
  logEffects(context, summary.name, before, accessOf(state, state.proposals));
}

/** Returns `ours` with the revocations of `theirs`. The result also counts the changes in `seen` as known. */
function merged(ours: TrackedAccess, theirs: AccessSummary, seen: Clock, digest: Digest): TrackedAccess {
  const [own, other] = [ours.accessHistory, theirs.accessHistory];
  const isKnown = (key: string): boolean => covers(other.seen, own.created[key] ?? {});
  const isRevoked = (key: string): boolean => hasRevoked(other, key, own.created[key] ?? {});
  const counterpartOf = (user: UserCredentials) =>
    isKnown(userKey(user)) ? theirs.users.find(({ name }) => name === user.name) : undefined;
  const users: UserCredentials[] = [];
  /** The users that the other side has removed or demoted. */
  const distrusted = new Set<string | undefined>();
  /** Also those whose password or sessions it has ended. Their grants from the time of the separation end too. */
  const restricted = new Set<string>();
  // A user always follows its creator, so one pass is enough.
  for (const user of ours.users) {
    const isRemoved = isKnown(userKey(user)) ? isRevoked(userKey(user)) : distrusted.has(user.createdBy);
    const counterpart = counterpartOf(user);
    const after = counterpart ? mergedUser(user, counterpart, ours, theirs, digest) : user;
    if (!isRemoved) users.push(after);
    if (isRemoved || after.role !== user.role) distrusted.add(user.name);
    if (isRemoved || isChanged(user, after)) restricted.add(user.name);
  }
  const survives = (grant: StoredToken | StoredInvitation): boolean =>
    !grantKeys(grant).some(isRevoked) && (isKnown(grantKey(grant)) || !restricted.has(grant.user));
  const grants = { tokens: ours.grants.tokens.filter(survives), invitations: ours.grants.invitations.filter(survives) };
  return withHistory(
    { users, grants: withoutOrphans(users, grants) },
    joined(own.seen, seen),
    (key) => own.created[key] ?? {},
    (user, field) => joined(changesOf(ours, user, field), counterpartOf(user) ? changesOf(theirs, user, field) : {}),
  );
}

const changesOf = ({ accessHistory }: AccessSummary, user: UserCredentials, field: UserField) =>
  accessHistory.changed[fieldKey(user, field)] ?? {};

const isChanged = (before: UserCredentials, after: UserCredentials): boolean =>
  USER_FIELDS.some((field) => before[field] !== after[field]);

/** Merges the two records of one user. A value stays only if no change on the other side has replaced it. */
function mergedUser(
  user: UserCredentials,
  counterpart: UserCredentials,
  ours: AccessSummary,
  theirs: AccessSummary,
  digest: Digest,
): UserCredentials {
  /** Returns `null` if both sides have changed the field. */
  const newer = (field: UserField): UserCredentials | null => {
    if (user[field] === counterpart[field]) return user;
    const [own, other] = [changesOf(ours, user, field), changesOf(theirs, user, field)];
    if (covers(own, other) === covers(other, own)) return null;
    return covers(own, other) ? user : counterpart;
  };
  const { role, sessionSecret } = user;
  return {
    ...user,
    // One of two new passwords may be that of an intruder who knew the old one, and no clock can say which.
    passwordDigest: newer('passwordDigest')?.passwordDigest ?? '',
    role: newer('role') === user || hasRole(counterpart.role, role) ? role : counterpart.role,
    sessionSecret:
      newer('sessionSecret')?.sessionSecret ??
      digest(sessionSecret + counterpart.sessionSecret).slice(0, sessionSecret.length),
  };
}

function logEffects({ state, writer }: ApplyContext, node: string, before: TrackedAccess, after: TrackedAccess): void {
  const log = (change: CommandSummary): void => {
    writeEntry(state, writer, { code: 'revocation-merged', parameters: { node, change }, node });
  };
  for (const user of before.users) {
    const { name } = user;
    const now = after.users.find((each) => each.name === name);
    if (!now) log({ code: 'user-deleted', parameters: { name } });
    else if (isChanged(user, now)) log(userChangeOf(user, now));
  }
  const hasEnded = (grant: StoredToken | StoredInvitation): boolean => !after.accessHistory.created[grantKey(grant)];
  for (const { name } of before.grants.tokens.filter(hasEnded)) log({ code: 'token-revoked', parameters: { name } });
  for (const { id } of before.grants.invitations.filter(hasEnded))
    log({ code: 'invitation-withdrawn', parameters: { id } });
}

function userChangeOf(before: UserCredentials, { name, role, passwordDigest }: UserCredentials): CommandSummary {
  if (passwordDigest === before.passwordDigest && role === before.role)
    return { code: 'user-signed-out', parameters: { name } };
  if (passwordDigest === before.passwordDigest) return { code: 'user-role-changed', parameters: { name, role } };
  if (passwordDigest === '') return { code: 'user-password-cleared', parameters: { name } };
  return { code: 'user-updated', parameters: { name, role } };
}
