/** `invite`: creates a one-time invitation with which another host can join the cluster. */
import { hostname } from 'node:os';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';

const timeOf = (at: string): string => new Date(at).toTimeString().slice(0, 5);

export const invite: Command = {
  summary: 'Invite another host to join',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print the invitation and its end as JSON' } },
  details: [
    'The invitation is good for one host and for an hour. Whoever has it can become a node, and is then trusted with everything; ' +
      'it also tells the new host by which certificate this node is known.',
  ],
  examples: ['nyxctl invite'],
  async run(context, _given, options) {
    const { terminal } = context;
    const created = await context.api().invite();
    if (options.has('json')) {
      terminal.print(JSON.stringify(created, null, 2));
      return EXIT.done;
    }
    terminal.note(`An invitation for one host, until ${timeOf(created.expires)}. It is shown this once:`);
    terminal.print(created.invitation);
    terminal.note(terminal.noteStyles.dim(`Next, on the new host: nyxctl join ${await ownAddress(context)}`));
    return EXIT.done;
  },
};

/**
 * Returns an address at which the new host can reach this node. Uses a link address, because the new host must be on
 * that network anyway.
 */
async function ownAddress(context: Parameters<Command['run']>[0]): Promise<string> {
  const { nodes, seenBy } = await context.api().status();
  const [link] = nodes.flatMap(({ links }) => links);
  if (link) return link.localAddress;
  const { readValue } = await import('@nyx/crm/configuration');
  const { document } = await context.api().configuration();
  const written = readValue(document) as { nodes?: Record<string, { links?: readonly string[] }> } | undefined;
  return written?.nodes?.[seenBy]?.links?.at(-1) ?? hostname();
}
