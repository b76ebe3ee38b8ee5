/** `secret add`: stores a secret on the nodes of a running cluster. */
import { printable } from '@nyx/foundation';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { UsageError } from '../usage-error.ts';

export const secretAdd: Command = {
  argumentsUsage: 'NAME',
  options: {},
  details: [
    'Reads the value from the terminal or from stdin, and writes it to /etc/nyx/secrets/NAME on every online node. The configuration refers to it as { secret: NAME }.',
    'An existing secret is never replaced. To change a password, store it under a new name.',
  ],
  examples: ['nyxctl secret add bmc'],
  async run(context, [name = '']) {
    const { terminal } = context;
    const value = (await terminal.askSecret(`Value of ${name}: `)).replace(/\r?\n$/, '');
    if (value === '') throw new UsageError('No value was given. Nothing was changed.');
    const stored = await context.api().storeSecret(name, value);
    context.result(stored);
    terminal.print(stored.changed ? `Stored the secret ${name}.` : `The secret ${name} is unchanged.`);
    for (const node of stored.missingOn)
      terminal.note(
        `${printable(node)} did not receive the secret. Repeat this command when it is online and upgraded.`,
      );
    return EXIT.done;
  },
};
