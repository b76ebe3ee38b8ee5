/** `token`: manages the tokens for remote access to the API. */

import type { CreatedToken } from '@nyx/api/client';
import { hasCredential, marked } from '@nyx/foundation';
import { nameOrValue } from '../arguments/credential-argument.ts';
import { roleOption } from '../arguments/role-option.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';

const minuteOf = (at: string): string => `${at.slice(0, 16).replace('T', ' ')} UTC`;
const expiryOf = (expires: string | null): string => (expires === null ? 'never' : minuteOf(expires));

async function printTokenUsage(context: CommandContext, { name, user, role, expiresAt }: CreatedToken): Promise<void> {
  const { terminal } = context;
  const { fingerprint } = await context.api().certificate();
  const { seenBy } = await context.api().status();
  terminal.note(`Created token ${name} (user: ${user}, role: ${role}, expires: ${expiryOf(expiresAt)}).`);
  terminal.note('It is not stored and will not be shown again. Save it in a file with mode 0600.');
  if (fingerprint === null) {
    terminal.note(marked`This node's API is not listening for remote clients. For the reason, run: [[nyxctl status]]`);
    return;
  }
  terminal.note('To use the token from another host:');
  terminal.note(
    marked`  [[nyxctl status --url https://${seenBy}:2224 --token-file FILE --fingerprint ${fingerprint.replaceAll(':', '')}]]`,
  );
}

export const tokenCreate: Command = {
  argumentsUsage: 'NAME',
  options: {
    role: { value: 'ROLE', help: 'viewer (default), operator or administrator' },
    expires: { value: 'DURATION', help: 'Lifetime, such as 90d (default: unlimited)' },
    user: { value: 'USER', help: 'Owner (default: hacluster; with --url, the caller)' },
  },
  details: [
    'The token goes to stdout and all other output to stderr, so you can redirect the output to a token file. A token is ' +
      'valid on every node, never has a higher role than its owner, and is deleted with its owner.',
  ],
  examples: [
    '(umask 077; nyxctl token create monitoring > monitoring.token)',
    'nyxctl token create deploy --user alice --role operator --expires 90d',
  ],
  async run(context, [name = ''], options) {
    const created = await context.api().createToken(name, roleOption(options) ?? 'viewer', {
      user: options.value('user') ?? undefined,
      expiresIn: options.value('expires') ?? undefined,
    });
    if (options.has('json')) {
      const { fingerprint } = await context.api().certificate();
      context.result({ ...created, fingerprint });
      return EXIT.done;
    }
    if (!created.changed) {
      context.terminal.note(`unchanged: the token ${name} already exists, and its secret cannot be shown again`);
      context.terminal.note(marked`To get a new secret, first run: [[${context.program} token remove ${name}]]`);
      return EXIT.done;
    }
    context.terminal.print(created.token);
    await printTokenUsage(context, created);
    return EXIT.done;
  },
};

export const tokenList: Command = {
  argumentsUsage: '',
  options: {},
  details: ['Token values are not stored, so they cannot be shown.'],
  examples: [],
  async run(context) {
    const { terminal } = context;
    const { tokens, missingNodes } = await context.api().tokens();
    context.result({ tokens, missingNodes });
    if (tokens.length === 0) terminal.print('There are no API tokens.');
    else {
      const rows = tokens.map(({ name, user, role, createdAt, expiresAt, lastUsedAt }) => [
        name,
        user,
        role,
        createdAt.slice(0, 10),
        expiryOf(expiresAt),
        lastUsedAt === null ? '-' : minuteOf(lastUsedAt),
      ]);
      for (const line of formatTable(['NAME', 'USER', 'ROLE', 'CREATED', 'EXPIRES', 'LAST USED'], rows, terminal))
        terminal.print(line);
      if (missingNodes.length > 0)
        terminal.note(`No answer from ${missingNodes.join(', ')}, where a token may have been used later.`);
    }
    return EXIT.done;
  },
};

export const tokenRemove: Command = {
  argumentsUsage: 'NAME|VALUE|-',
  takesCredential: true,
  options: {},
  details: [
    'Requests that use the token are refused immediately. Tokens and invitations that were created with it end too.',
    'With -, the command prompts for the value or reads it from stdin, which keeps it out of the shell history and the process list.',
  ],
  examples: ['nyxctl token remove monitoring', 'nyxctl token remove - < leaked.token'],
  async run(context, [argument = '']) {
    const { terminal, program } = context;
    const given = await nameOrValue(terminal, argument);
    const { changed, name } = await context.api().revokeToken(given);
    context.result({ changed, name });
    const which = hasCredential(given) ? 'with this value' : `named ${given}`;
    terminal.print(
      changed ? `Revoked token ${name}.` : `unchanged: there is no token ${which}, so nothing was revoked`,
    );
    if (!changed) terminal.note(marked`List the tokens: [[${program} token list]]`);
    return EXIT.done;
  },
};
