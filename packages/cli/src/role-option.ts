/** The `--role` option, and `--scope`, which older scripts pass instead. */
import { ROLES, scopeOf, type UserRole } from '@nyx/crm/contract';
import type { GivenOptions, OptionDescriptions } from './command.ts';
import { UsageError } from './usage-error.ts';

export const roleOptions = (help: string): OptionDescriptions => ({
  role: { value: 'ROLE', help },
  scope: { value: 'ROLE', help, isHidden: true },
});

/** Throws a {@link UsageError} for an unknown role. */
export function parseRole(word: string): UserRole {
  const role = ROLES.find((each) => each === word || scopeOf(each) === word);
  if (role) return role;
  throw new UsageError(`Invalid role: ${word}.`, 'Use viewer, operator or administrator.');
}

/** Returns the role that the options name, or `null`. */
export function roleOption(options: GivenOptions): UserRole | null {
  if (options.has('role') && options.has('scope'))
    throw new UsageError('--role replaces --scope.', 'Pass only --role.');
  const word = options.value('role') ?? options.value('scope');
  return word === null ? null : parseRole(word);
}
