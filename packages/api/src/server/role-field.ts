/** The `role` field of request bodies, and `scope`, which older clients send instead. */
import { roleOf, Scope, UserRole } from '@nyx/crm/contract';
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';

export const ROLE_FIELDS = { role: Type.Optional(UserRole), scope: Type.Optional(Scope) };

/** Throws `NYX_API_INVALID_REQUEST` unless the body has exactly one of the two fields. */
export function requestedRole({ role, scope }: { readonly role?: UserRole; readonly scope?: Scope }): UserRole {
  if (role !== undefined && scope === undefined) return role;
  if (role === undefined && scope !== undefined) return roleOf({ scope });
  throw new NyxError('NYX_API_INVALID_REQUEST', t`The request must contain either "role" or the deprecated "scope".`);
}
