/** Applies `put-user`, `remove-user` and `end-sessions`, which manage the users and their sessions. */

import type { ClusterCommand } from '../../contract/commands.ts';
import type { UserCredentials } from '../../contract/users.ts';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';
import type { ClusterState, Proposal } from '../state/cluster-state.ts';

const USER_COMMANDS = ['put-user', 'remove-user', 'end-sessions'] as const;
type UserCommand = Extract<ClusterCommand, { type: (typeof USER_COMMANDS)[number] }>;

/** The number is limited because all users are in every state snapshot. */
const USERS_MAX = 256;

export const isUserCommand = (command: ClusterCommand): command is UserCommand =>
  USER_COMMANDS.some((type) => type === command.type);

type Changed = Required<Pick<Proposal, 'users' | 'summary'>> | Refusal;

/** Returns the users after the command and all earlier proposals are committed, or a refusal. */
export function usersAfter({ committed, proposals }: ClusterState, command: UserCommand): Changed {
  const users = proposals.findLast((proposal) => proposal.users !== undefined)?.users ?? committed.users;
  if (command.type === 'put-user') return put(users, command);
  const { name } = command;
  const user = users.find((each) => each.name === name);
  if (!user) return refusalFor('unknown-user', { name, known: users.map((each) => each.name) });
  if (command.type === 'remove-user') {
    return { users: users.filter((each) => each !== user), summary: { code: 'user-deleted', parameters: { name } } };
  }
  const { sessionSecret } = command;
  return {
    users: users.map((each) => (each === user ? { ...user, sessionSecret } : each)),
    summary: { code: 'user-signed-out', parameters: { name } },
  };
}

function put(
  users: readonly UserCredentials[],
  { user, replaces }: Extract<UserCommand, { type: 'put-user' }>,
): Changed {
  const { name, scope } = user;
  const known = users.find((each) => each.name === name);
  if (replaces !== null && known?.sessionSecret !== replaces) return refusalFor('user-changed', { name });
  if (!known && users.length >= USERS_MAX) return refusalFor('too-many-users', { max: USERS_MAX });
  return {
    users: known ? users.map((each) => (each === known ? user : each)) : [...users, user],
    summary: { code: known ? 'user-updated' : 'user-created', parameters: { name, scope } },
  };
}
