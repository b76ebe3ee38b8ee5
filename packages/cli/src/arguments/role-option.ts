/** The `--role` option. */
import { ROLES, type UserRole } from '@nyx/contract';
import type { GivenOptions } from '../command.ts';
import { UsageError } from './usage-error.ts';

/** Throws a {@link UsageError} for an unknown role. */
export function parseRole(word: string): UserRole {
  const role = ROLES.find((each) => each === word);
  if (role) return role;
  throw new UsageError(`Invalid role: ${word}.`, 'Use viewer, operator or administrator.');
}

/** Returns the role that the options name, or `null`. */
export function roleOption(options: GivenOptions): UserRole | null {
  const word = options.value('role');
  return word === null ? null : parseRole(word);
}
