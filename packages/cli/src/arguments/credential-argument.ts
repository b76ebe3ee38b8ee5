/** Credentials on the command line: only the commands that end one accept it. */
import { hasCredential, marked } from '@nyx/foundation';
import type { Command, GivenOptions } from '../command.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { UsageError } from './usage-error.ts';

/** Throws a {@link UsageError} if a credential could end up in a name, a file name, a URL or a message. */
export function refuseCredentials(command: Command, positionals: readonly string[], options: GivenOptions): void {
  // The value of a KEY=VALUE setting may be a secret, such as the token with which an agent calls another cluster.
  const names = command.takesCredential ? [] : positionals.map((word) => word.replace(/=.*/s, ''));
  if (![...names, ...options.inOrder.map(({ value }) => value ?? '')].some(hasCredential)) return;
  throw new UsageError(
    'The command line has a token, an invitation, a session or a sign-in code in a place that would be recorded.',
    marked`Use its name, or a file that contains it. To revoke a token by its value, run: [[nyxctl token remove -]]`,
  );
}

/** Returns the argument, or for `-` the value that the terminal or stdin provides. */
export async function nameOrValue(terminal: Terminal, argument: string): Promise<string> {
  if (argument !== '-') return argument;
  const value = (await terminal.askSecret('Value: ')).trim();
  if (hasCredential(value)) return value;
  throw new UsageError('The input is not a whole token or invitation. Nothing was changed.');
}
