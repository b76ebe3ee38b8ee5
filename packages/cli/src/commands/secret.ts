/** `secret set`, `secret list` and `secret remove`: manage the passwords that the configuration refers to by name. */
import { isIdentifier, listedInFull, printable, printableMessage } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';

/** Names the nodes that have not confirmed a new value, because it exists only on the others until they return. */
export function noteMissingValue({ terminal }: CommandContext, missingOn: readonly string[]): void {
  if (missingOn.length === 0) return;
  terminal.note(`Not yet stored on ${printable(listedInFull(missingOn))}.`);
  terminal.note('A node gets the value when it is online together with a node that has it. Keep a copy until then.');
}

/** The message omits the name, because it may have the form NAME=VALUE. */
function checkName(name: string): void {
  if (isIdentifier(name)) return;
  throw new UsageError(
    'The name of the secret is invalid.',
    'Use letters, digits and _ . -, and start with a letter or _. The value is read from the terminal or from stdin.',
  );
}

async function askValue({ terminal }: CommandContext, name: string): Promise<string> {
  const value = (await terminal.askSecret(`Value of ${name}: `)).replace(/\r?\n$/, '');
  if (value.trim() === '')
    throw new UsageError('No value was given. Nothing was changed.', 'Type it at the prompt, or pipe it to stdin.');
  return value;
}

export const secretSet: Command = {
  argumentsUsage: 'NAME',
  options: {},
  details: [
    'Reads the value from the terminal or from stdin, and stores it on all nodes. A node that is offline gets it when it ' +
      'returns. The configuration refers to it as { secret: NAME }.',
    'Every later call of an agent gets the new value, including monitors and fencing. No resource is restarted.',
  ],
  examples: ['nyxctl secret set bmc'],
  async run(context, [name = '']) {
    const { terminal } = context;
    checkName(name);
    const result = await context.api().setSecret(name, await askValue(context, name));
    context.result(result);
    terminal.print(result.changed ? `Stored the secret ${name}.` : `unchanged: ${name} already has this value`);
    for (const paragraph of result.advice) terminal.print(printableMessage(paragraph));
    return EXIT.done;
  },
};

export const secretList: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    'Values are never shown. MISSING ON names the nodes that are offline or lack the current value. A secret that was set ' +
      '"by hand" is a file in /etc/nyx/secrets, which Nyx does not copy.',
  ],
  examples: [],
  async run(context) {
    const { terminal } = context;
    const secrets = await context.api().secrets();
    context.result({ secrets });
    const rows = secrets.map(({ name, changedAt, usedBy, missingOn }) =>
      [
        name,
        changedAt === null ? 'by hand' : `${changedAt.slice(0, 16).replace('T', ' ')} UTC`,
        usedBy.map(({ id }) => id).join(', ') || '-',
        missingOn.join(', ') || '-',
      ].map((cell) => printable(cell)),
    );
    if (rows.length === 0) terminal.print('There are no secrets.');
    else for (const line of formatTable(['NAME', 'SET', 'USED BY', 'MISSING ON'], rows, terminal)) terminal.print(line);
    return EXIT.done;
  },
};

export const secretRemove: Command = {
  argumentsUsage: 'NAME',
  options: {},
  details: [
    'Deletes the secret on all nodes. A node that is offline deletes it when it returns. A secret that is in use cannot be ' +
      'removed. An earlier version of the configuration may still need it.',
  ],
  examples: ['nyxctl secret remove pdu'],
  async run(context, [name = '']) {
    const { terminal } = context;
    checkName(name);
    const result = await context.api().removeSecret(name);
    context.result(result);
    terminal.print(result.changed ? `Removed the secret ${name}.` : `unchanged: there is no secret ${name}`);
    if (result.missingOn.length > 0)
      terminal.note(
        `Not yet removed on ${printable(listedInFull(result.missingOn))}. Nyx removes it there when it can.`,
      );
    return EXIT.done;
  },
};
