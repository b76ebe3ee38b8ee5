/** Applies the commands that change who has access, and ends sessions and invitations when a node is removed. */

import type { AccessState, ClusterCommand, Grants, UserCredentials } from '@nyx/contract';
import { refusalFor } from '../../../reporting/refusals.ts';
import { replacementRefusal } from '../../rules/replacement.ts';
import { accessOf } from '../../state/access-history.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import type { Digest } from '../../state/lineage.ts';
import type { CommandOf } from '../context.ts';
import { type AccessChange, grantsAfter, withoutOrphans } from './grants.ts';

const USER_COMMANDS = ['put-user', 'remove-user', 'end-sessions', 'set-role'] as const;
type UserCommand = CommandOf<(typeof USER_COMMANDS)[number]>;
export type AccessCommand =
  | UserCommand
  | CommandOf<'create-token' | 'revoke-token' | 'create-invitation' | 'use-invitation' | 'withdraw-invitation'>;

/** The number is limited because all users are in every state snapshot. */
const USERS_MAX = 256;

const isUserCommand = (command: ClusterCommand): command is UserCommand =>
  USER_COMMANDS.some((type) => type === command.type);

/** The node that the command's invitation replaces. Its old host can return between the creation and the use. */
function replacedBy(command: AccessCommand, { invitations }: Grants): string | undefined {
  if (command.type === 'create-invitation') return command.invitation.replaces;
  return command.type === 'use-invitation' ? invitations.find(({ id }) => id === command.id)?.replaces : undefined;
}

/** Returns the users and grants after the command and all earlier proposals are committed, or a refusal. */
export function accessAfter(state: ClusterState, command: AccessCommand): AccessChange {
  const before = accessOf(state, state.proposals);
  const replaced = replacedBy(command, before.grants);
  const refusal = replaced === undefined ? null : replacementRefusal(state, replaced);
  if (refusal) return refusal;
  const change = isUserCommand(command)
    ? usersAfter(before.users, command)
    : grantsAfter(before.users, before.grants, command);
  if ('code' in change) return change;
  const { users, grants } = { ...before, ...change };
  // Root's invitations need no owner, but they still end with a user of the name under which they were created.
  const invitations = grants.invitations.filter(({ user }) => command.type !== 'remove-user' || user !== command.name);
  return { ...change, grants: withoutOrphans(users, { ...grants, invitations }) };
}

/**
 * Returns the changes that go with a configuration whose nodes are `names`. If it removes a node, all sessions and
 * invitations end, because that node may have seen any of them.
 */
export function accessAfterConfiguration(
  state: ClusterState,
  names: readonly string[],
  digest: Digest,
): Partial<AccessState> {
  const { attributes } = state.proposals.at(-1) ?? state.committed;
  if (Object.keys(attributes).every((name) => names.includes(name))) return {};
  const { users, grants } = accessOf(state, state.proposals);
  const next = (marker: string): string => digest(marker).slice(0, marker.length);
  return {
    users: users.map((user) => ({ ...user, sessionSecret: next(user.sessionSecret) })),
    grants: { ...grants, invitations: [] },
  };
}

function usersAfter(users: readonly UserCredentials[], command: UserCommand): AccessChange {
  if (command.type === 'put-user') return put(users, command);
  const { name } = command;
  const user = users.find((each) => each.name === name);
  if (!user) return refusalFor('unknown-user', { name, known: users.map((each) => each.name) });
  if (command.type === 'remove-user') {
    return { users: users.filter((each) => each !== user), summary: { code: 'user-deleted', parameters: { name } } };
  }
  const changed = (role: UserCredentials['role']) =>
    users.map((each) => (each === user ? { ...user, role, sessionSecret: command.sessionSecret } : each));
  if (command.type === 'end-sessions')
    return { users: changed(user.role), summary: { code: 'user-signed-out', parameters: { name } } };
  const { role, replaces = user.sessionSecret } = command;
  if (replaces !== user.sessionSecret) return refusalFor('user-changed', { name });
  return { users: changed(role), summary: { code: 'user-role-changed', parameters: { name, role } } };
}

function put(users: readonly UserCredentials[], command: Extract<UserCommand, { type: 'put-user' }>): AccessChange {
  const { name, role } = command.user;
  const known = users.find((each) => each.name === name);
  if (command.replaces !== null && known?.sessionSecret !== command.replaces)
    return refusalFor('user-changed', { name });
  if (!known && users.length >= USERS_MAX) return refusalFor('too-many-users', { max: USERS_MAX });
  const { createdBy } = known ?? command;
  const user = createdBy === undefined ? command.user : { ...command.user, createdBy };
  return {
    users: known ? users.map((each) => (each === known ? user : each)) : [...users, user],
    summary: { code: known ? 'user-updated' : 'user-created', parameters: { name, role } },
  };
}
