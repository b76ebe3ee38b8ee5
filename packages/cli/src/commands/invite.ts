/** `invitation`: manage the invitations with which other hosts can join the cluster. */
import { isIPv6 } from 'node:net';
import { hostname } from 'node:os';
import { hasCredential, listed, marked } from '@nyx/foundation';
import { nameOrValue } from '../arguments/credential-argument.ts';
import type { Command, CommandContext } from '../command.ts';
import { restrictedHostOf } from '../connection/listener-address.ts';
import { EXIT } from '../exit-code.ts';
import { hostInterfaces } from '../host/host-interfaces.ts';
import { formatTable } from '../screens/table.ts';

const timeOf = (at: string): string => new Date(at).toTimeString().slice(0, 5);

export const invite: Command = {
  argumentsUsage: '',
  options: { replace: { value: 'NODE', help: 'Let the new host take the place of this node' } },
  details: [
    'The invitation is valid for one host and one hour. Anyone who has it can join as a fully trusted node. It includes the ' +
      'certificate fingerprint with which the new host verifies this node.',
    'With --replace, the new host gets the name, constraints, parameters and fence devices of the node, and its join ends with a ' +
      'key rotation. The node must be fenced, confirmed off or shut down.',
  ],
  examples: ['nyxctl invitation create', 'nyxctl invitation create --replace beta'],
  async run(context, _given, options) {
    const created = await createInvitation(context, options.value('replace') ?? undefined);
    context.result({ changed: true, ...created });
    if (!options.has('json')) await printInvitation(context, created);
    return EXIT.done;
  },
};

/** Returns a new invitation, and the address to pass to `nyxctl join`. */
export async function createInvitation(context: CommandContext, replaces?: string) {
  const created = await context.api().invite(replaces);
  const host = await ownAddress(context);
  const { PORTS } = await import('@nyx/config');
  const port = Number((await context.api().certificate()).address?.split(':').at(-1));
  return { ...created, address: port === PORTS.api ? host : `${isIPv6(host) ? `[${host}]` : host}:${port}` };
}

export async function printInvitation(
  context: CommandContext,
  created: Awaited<ReturnType<typeof createInvitation>>,
): Promise<void> {
  const { terminal } = context;
  terminal.note(
    `Invitation ${created.id} for one host, valid until ${timeOf(created.expiresAt)}. It will not be shown again:`,
  );
  terminal.print(created.invitation);
  if (created.replaces !== null) await adviseOnReplacement(context, created.replaces);
  terminal.note(terminal.noteStyles.dim(marked`Next, on the joining host: [[nyxctl join ${created.address}]]`));
}

/** A device that still controls the old host would report a successful fencing while the new host keeps running. */
async function adviseOnReplacement(context: CommandContext, node: string): Promise<void> {
  const { terminal, program } = context;
  const { fencing } = await context.api().status();
  const devices = fencing.devices.filter(({ targets }) => targets.includes(node)).map(({ id }) => id);
  terminal.note(`The new host will replace ${node}. Keep the old host off until the join has finished.`);
  if (devices.length > 0)
    terminal.note(
      marked`Before the join, make sure that ${listed(devices)} will fence the new host: [[${program} fence-device set DEVICE KEY=VALUE]]`,
    );
}

export const invitationList: Command = {
  argumentsUsage: '',
  options: {},
  details: ['Invitations that have expired or were withdrawn are not listed.'],
  examples: [],
  async run(context) {
    const { terminal } = context;
    const invitations = await context.api().invitations();
    context.result({ invitations });
    if (invitations.length === 0) terminal.print('There are no invitations.');
    else {
      const rows = invitations.map((each) => [
        each.id,
        each.user,
        timeOf(each.expiresAt),
        each.replaces ?? '-',
        each.node ?? '-',
      ]);
      const header = ['ID', 'CREATED BY', 'EXPIRES', 'REPLACES', 'USED BY'];
      for (const line of formatTable(header, rows, terminal)) terminal.print(line);
    }
    return EXIT.done;
  },
};

export const invitationRemove: Command = {
  argumentsUsage: 'INVITATION',
  takesCredential: true,
  options: {},
  details: [
    marked`INVITATION is an ID from \`nyxctl invitation list\`, the invitation itself, or - to read it from stdin. A host that has already joined remains a node.`,
  ],
  examples: ['nyxctl invitation remove 3fa85f64'],
  async run(context, [argument = '']) {
    const { terminal, program } = context;
    const given = await nameOrValue(terminal, argument);
    const { changed, name } = await context.api().withdrawInvitation(given);
    context.result({ changed, name });
    const which = hasCredential(given) ? 'with this value' : given;
    terminal.print(
      changed ? `Withdrew invitation ${name}.` : `unchanged: there is no invitation ${which}, so nothing was withdrawn`,
    );
    if (!changed) terminal.note(marked`List the invitations: [[${program} invitation list]]`);
    return EXIT.done;
  },
};

/**
 * Returns an address at which the new host can reach this node. Prefers a link address, because the new host must be on
 * that network anyway.
 */
async function ownAddress(context: CommandContext): Promise<string> {
  const restricted = restrictedHostOf(await context.api().certificate());
  if (restricted !== null) return restricted.replaceAll(/[[\]]/g, '');
  const { nodes, seenBy } = await context.api().status();
  const [link] = nodes.flatMap(({ links }) => links);
  if (link) return link.localAddress;
  const { readValue } = await import('@nyx/config');
  const { document } = await context.api().configuration();
  const written = readValue(document) as { nodes?: Record<string, { links?: readonly string[] }> } | undefined;
  const links = written?.nodes?.[seenBy]?.links ?? [];
  // The first node's links may include networks that no other host is on.
  const routed = (await hostInterfaces().catch(() => [])).find(({ hasDefaultRoute }) => hasDefaultRoute);
  return links.find((each) => routed?.addresses.some(({ address }) => address === each)) ?? links[0] ?? hostname();
}
