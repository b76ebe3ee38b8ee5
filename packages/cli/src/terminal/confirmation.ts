/** Confirmation of an action that interrupts a service or a host. A script must give its consent with `--yes`. */

import { UsageError } from '../arguments/usage-error.ts';
import type { CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';

export const YES: OptionDescriptions = { yes: { help: 'Do not ask for confirmation' } };

/** Returns whether the action may proceed. Throws a {@link UsageError} if there is neither `--yes` nor a terminal. */
export async function confirmAction(
  { terminal }: CommandContext,
  options: GivenOptions,
  question: string,
): Promise<boolean> {
  if (options.has('yes')) return true;
  if (terminal.confirm === null)
    throw new UsageError('Cannot ask for confirmation without a terminal.', 'Pass --yes to proceed.');
  return terminal.confirm(question);
}
