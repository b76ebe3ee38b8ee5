/** Applies the commands for API tokens and invitations, and decides which of them end with a user or another token. */

import type { AccessState, GrantCommand, Grants } from '@nyx/contract';
import { hasRole, type UserCredentials } from '@nyx/contract';
import { assertNever } from '@nyx/foundation';
import type { CommandSummary } from '../../../reporting/command-events.ts';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';

/** The numbers are limited because all grants are in every state snapshot. */
const TOKENS_MAX = 256;
const INVITATIONS_MAX = 64;

type Users = readonly UserCredentials[];
type CommandOf<Type> = Extract<GrantCommand, { type: Type }>;
export type AccessChange = (Partial<AccessState> & { readonly summary: CommandSummary }) | Refusal;

/** Drops the grants whose owner or parent token is gone, and the invitations of former administrators. */
export function withoutOrphans(users: Users, grants: Grants): Grants {
  const roles = new Map(users.map((user) => [user.name, user.role]));
  const kept = new Set<string | null>([null]);
  // A parent always precedes its children, so one pass is enough.
  for (const { user, parent, sha256 } of grants.tokens) if (roles.has(user) && kept.has(parent)) kept.add(sha256);
  return {
    tokens: grants.tokens.filter(({ sha256 }) => kept.has(sha256)),
    invitations: grants.invitations.filter(
      ({ user, isOwned, parent }) => kept.has(parent) && (!isOwned || roles.get(user) === 'administrator'),
    ),
  };
}

const withOwner = (users: Users, name: string, sessionSecret: string): Users =>
  users.some((user) => user.name === name)
    ? users
    : [...users, { name, role: 'administrator', passwordDigest: '', sessionSecret }];

const isRevoked = ({ tokens }: Grants, parent: string | null): boolean =>
  parent !== null && !tokens.some(({ sha256 }) => sha256 === parent);

function createToken(known: Users, grants: Grants, command: CommandOf<'create-token'>): AccessChange {
  const { token, sessionSecret, createsOwner } = command;
  const { name, user, role } = token;
  const users = createsOwner ? withOwner(known, user, sessionSecret) : known;
  const owner = users.find((each) => each.name === user && (createsOwner || each.sessionSecret === sessionSecret));
  if (!owner || isRevoked(grants, token.parent)) return refusalFor('user-changed', { name: user });
  if (!hasRole(owner.role, role)) return refusalFor('role-above-owner', { user, role, ownerRole: owner.role });
  if (grants.tokens.some((each) => each.name === name)) return refusalFor('token-exists', { name });
  if (grants.tokens.length >= TOKENS_MAX) return refusalFor('too-many-tokens', { max: TOKENS_MAX });
  return {
    users,
    grants: { ...grants, tokens: [...grants.tokens, token] },
    summary: { code: 'token-created', parameters: { name, user, role } },
  };
}

function revokeToken(grants: Grants, { name }: CommandOf<'revoke-token'>): AccessChange {
  const tokens = grants.tokens.filter((token) => token.name !== name);
  if (tokens.length === grants.tokens.length) return refusalFor('unknown-token', { name });
  return { grants: { ...grants, tokens }, summary: { code: 'token-revoked', parameters: { name } } };
}

function createInvitation(users: Users, grants: Grants, command: CommandOf<'create-invitation'>): AccessChange {
  const { id, user, isOwned, parent, created, replaces } = command.invitation;
  const hasOwner = users.some(({ name, sessionSecret }) => name === user && sessionSecret === command.sessionSecret);
  if ((isOwned && !hasOwner) || isRevoked(grants, parent)) return refusalFor('user-changed', { name: user });
  const current = grants.invitations.filter(({ expires }) => expires > created);
  return {
    grants: { ...grants, invitations: [...current, command.invitation].slice(-INVITATIONS_MAX) },
    summary:
      replaces === undefined
        ? { code: 'invitation-created', parameters: { id } }
        : { code: 'replacement-invited', parameters: { id, node: replaces } },
  };
}

function bindInvitation(grants: Grants, { id, node }: CommandOf<'use-invitation'>): AccessChange {
  const used = grants.invitations.find((each) => each.id === id);
  if (!used) return refusalFor('unknown-invitation', { id });
  if (used.node !== null && used.node !== node) return refusalFor('invitation-taken', { node: used.node });
  return {
    grants: { ...grants, invitations: grants.invitations.map((each) => (each === used ? { ...used, node } : each)) },
    summary: { code: 'invitation-used', parameters: { id, node } },
  };
}

function withdrawInvitation(grants: Grants, { id }: CommandOf<'withdraw-invitation'>): AccessChange {
  const invitations = grants.invitations.filter((each) => each.id !== id);
  if (invitations.length === grants.invitations.length) return refusalFor('unknown-invitation', { id });
  return { grants: { ...grants, invitations }, summary: { code: 'invitation-withdrawn', parameters: { id } } };
}

/** Returns the direct effect of the command. The caller applies {@link withoutOrphans} to it. */
export function grantsAfter(users: Users, grants: Grants, command: GrantCommand): AccessChange {
  switch (command.type) {
    case 'create-token':
      return createToken(users, grants, command);
    case 'revoke-token':
      return revokeToken(grants, command);
    case 'create-invitation':
      return createInvitation(users, grants, command);
    case 'use-invitation':
      return bindInvitation(grants, command);
    case 'withdraw-invitation':
      return withdrawInvitation(grants, command);
    default:
      return assertNever(command, 'grant command');
  }
}
