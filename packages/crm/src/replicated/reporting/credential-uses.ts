/**
 * Finds the commands that one history accepted with a credential that another history has revoked (guarantee 17).
 *
 * While a node is absent, the members note each command that a remote client sends. A vector clock numbers these notes, so
 * a merge needs no wall clock to know which of them the revoking side has never seen.
 */

import type { ClusterCommand, RemoteCredential } from '@nyx/contract';
import { problemIdOf } from '@nyx/contract/problems';
import { isMember } from '../machines/node-machine.ts';
import type { AccessHistory, CredentialUse, CredentialUses } from '../messages/access-summary.ts';
import type { MessageOf } from '../messages/messages.ts';
import { accessOf, covers, grantKey, hasRevoked, joined, userKey } from '../state/access-history.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { ReportingContext } from './incident-alerts.ts';
import { reportingOf } from './journal.ts';

/** The number is limited because the uses are in every summary. */
const USES_MAX = 256;

/** Drops the oldest uses of the user who has the most, so that one user cannot displace the uses of another. */
function bounded(uses: readonly CredentialUse[]): readonly CredentialUse[] {
  if (uses.length <= USES_MAX) return uses;
  const groups = [...Map.groupBy(uses, ({ user }) => user).values()];
  const [oldest] = groups.reduce((largest, each) => (each.length > largest.length ? each : largest));
  return bounded(uses.filter((use) => use !== oldest));
}

function keysOf({ committed: { grants } }: ClusterState, { user, kind, id }: RemoteCredential): readonly string[] {
  const used = [
    ...grants.tokens.filter(({ name }) => kind === 'token' && name === id),
    ...grants.invitations.filter((each) => kind === 'invitation' && each.id === id),
  ];
  return [userKey({ name: user }), ...used.map(grantKey)];
}

function effectOf(command: ClusterCommand): CredentialUse['effect'] {
  switch (command.type) {
    case 'put-user':
      return { kind: 'user', name: command.user.name, key: userKey(command.user) };
    case 'set-role':
      return { kind: 'user', name: command.name, key: userKey(command) };
    case 'create-token':
      return { kind: 'token', name: command.token.name, key: grantKey(command.token) };
    case 'create-invitation':
      return { kind: 'invitation', name: command.invitation.id, key: grantKey(command.invitation) };
    case 'use-invitation':
      return { kind: 'node', name: command.node };
    default:
      return { kind: command.type === 'configure' ? 'configuration' : 'other', name: '' };
  }
}

/** Notes an accepted command. Of several with the same credential and effect, only the latest is kept. */
export function noteCredentialUse({ state, sender }: ReportingContext, message: MessageOf<'command'>): void {
  const { credential, command, requester } = message;
  if (!credential || state.nodes.every(isMember)) return;
  const reporting = reportingOf(state);
  const { seen, unchecked, revoked } = reporting.credentialUses;
  const { created } = accessOf(state, []).accessHistory;
  const author = `${sender} ${state.primary.component.recoveries}`;
  const use: CredentialUse = {
    clock: { [author]: (seen[author] ?? 0) + 1 },
    user: credential.user,
    by: requester.by,
    credentials: keysOf(state, credential).flatMap((key) => (created[key] ? { key, created: created[key] } : [])),
    effect: effectOf(command),
  };
  const subjectOf = ({ credentials, effect }: CredentialUse): string => JSON.stringify([credentials, effect]);
  const others = unchecked.filter((each) => subjectOf(each) !== subjectOf(use));
  reporting.credentialUses = { seen: joined(seen, use.clock), unchecked: bounded([...others, use]), revoked };
}

const unseenBy = ({ seen }: CredentialUses, uses: readonly CredentialUse[]): readonly CredentialUse[] =>
  uses.filter(({ clock }) => !covers(seen, clock));

/** Returns the uses whose credential `history` has revoked, or whose credential comes from such a use. */
function revokedIn(history: AccessHistory, uses: readonly CredentialUse[]): readonly CredentialUse[] {
  const found = new Set(
    uses.filter(({ credentials }) => credentials.some(({ key, created }) => hasRevoked(history, key, created))),
  );
  // The loop also visits the uses that it adds.
  for (const { effect } of found)
    for (const use of uses) if (use.credentials.some(({ key }) => key === effect.key)) found.add(use);
  return [...found];
}

/** Checks the uses of each side against the revocations of the other. `merge` names this merge uniquely. */
export function mergeCredentialUses(
  state: ClusterState,
  merge: string,
  histories: { readonly ours: AccessHistory; readonly theirs: AccessHistory },
  theirs: CredentialUses = { seen: {}, unchecked: [], revoked: [] },
): void {
  const reporting = reportingOf(state);
  const ours = reporting.credentialUses;
  const news = unseenBy(ours, theirs.unchecked);
  const found = [...revokedIn(histories.theirs, unseenBy(theirs, ours.unchecked)), ...revokedIn(histories.ours, news)];
  // With its own clock, a finding outlasts a further merge, and an old disk cannot bring an acknowledged one back.
  const clock = found.length > 0 ? { [merge]: 1 } : {};
  reporting.credentialUses = {
    seen: joined(joined(ours.seen, theirs.seen), clock),
    unchecked: bounded([...ours.unchecked, ...news].filter((use) => !found.includes(use))),
    revoked: bounded([...ours.revoked, ...unseenBy(ours, theirs.revoked), ...found.map((use) => ({ ...use, clock }))]),
  };
}

/** Forgets the unchecked uses once no node is left that could know of a revocation. */
export function forgetCheckedUses(state: ClusterState): void {
  const reporting = reportingOf(state);
  if (state.nodes.every(isMember)) reporting.credentialUses = { ...reporting.credentialUses, unchecked: [] };
}

/** Identifies the problem. A later finding changes it, so an acknowledgment covers only what the operator has read. */
export const revokedUseIdentity = (state: ClusterState): readonly string[] =>
  reportingOf(state).credentialUses.revoked.flatMap(({ clock }) => Object.keys(clock));

/** Ends the problem if `id` names it. Its cause is in the past, so only an administrator can say that it has been repaired. */
export function endRevokedUses(state: ClusterState, id: string): void {
  const reporting = reportingOf(state);
  if (id === problemIdOf({ kind: 'security', identity: revokedUseIdentity(state) }))
    reporting.credentialUses = { ...reporting.credentialUses, revoked: [] };
}
