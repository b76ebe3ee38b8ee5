/** `console`: prints a one-time sign-in link for the web console. */
import type { StatusView } from '@nyx/contract';
import { marked, NyxError } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { restrictedHostOf } from '../connection/listener-address.ts';
import { EXIT } from '../exit-code.ts';
import { USER_DEFAULT } from './user.ts';

/** Returns a running floating address that serves the console, as the host of a URL. Prefers one on this node. */
async function floatingHost(context: CommandContext, { services, resources, seenBy }: StatusView) {
  if (!services.some(({ addresses }) => addresses.length > 0)) return undefined;
  const { floatingAddresses, isListenAddress, readConfiguration } = await import('@nyx/config');
  const read = readConfiguration((await context.api().configuration()).document, 'the current configuration');
  if (!read.ok) return undefined;
  const nodeOf = new Map(resources.map(({ id, node }) => [id, node]));
  const running = floatingAddresses(read.configuration).flatMap(({ address, resource, isCloned }) => {
    const node = nodeOf.get(resource);
    if (!node || isCloned || !isListenAddress(read.configuration, address)) return [];
    return [{ host: address.includes(':') ? `[${address}]` : address, node }];
  });
  return running.find(({ node }) => node === seenBy) ?? running[0];
}

export const consoleLink: Command = {
  argumentsUsage: '[USER]',
  options: {},
  details: [
    `The link signs in as USER (default: ${USER_DEFAULT}). It works once and expires after five minutes. Anyone who has the link can use it.`,
    'On the node that has a floating address, the link uses that address, and the page then continues through a failover.',
    marked`The browser shows a warning unless the node has a site certificate (\`nyxctl certificate install\`). Before you continue, ` +
      "compare the certificate's fingerprint in the browser with the one shown here.",
  ],
  examples: ['nyxctl console', 'nyxctl console alice'],
  async run(context, [name = USER_DEFAULT], options) {
    const { terminal } = context;
    const api = context.api();
    const [status, { node, address }] = [await api.status(), await api.certificate()];
    if (node === null || address === null) {
      throw new NyxError(
        'NYX_API_LISTENER_DOWN',
        "This node's API is not listening for remote clients, so a browser cannot connect.",
      );
    }
    const { fingerprint } = node;
    const { code, expiresAt } = await api.createSignInCode(name);
    const floating = await floatingHost(context, status);
    const urlOf = (host: string): string => `https://${host}${address.slice(address.lastIndexOf(':'))}/`;
    // Only the node that created a code accepts it.
    const host = floating?.node === status.seenBy ? floating.host : (restrictedHostOf({ address }) ?? status.seenBy);
    const url = `${urlOf(host)}#code=${code}`;
    const floatingUrl = floating ? urlOf(floating.host) : null;
    if (options.has('json')) {
      context.result({ url, floatingUrl, expiresAt, fingerprint });
      return EXIT.done;
    }
    terminal.print(url);
    terminal.note(
      `This link signs in as ${name}. It works once and expires at ${new Date(expiresAt).toTimeString().slice(0, 5)}.`,
    );
    if (floating) terminal.note(`Bookmark ${floatingUrl}. The console at that address continues through a failover.`);
    if (floating && floating.host !== host)
      terminal.note(`Sign in there with your password, or run this command on ${floating.node} for a link.`);
    terminal.note('If the browser warns, verify the SHA-256 fingerprint of the certificate:');
    for (const half of [fingerprint.slice(0, 48), fingerprint.slice(48)]) terminal.note(`  ${half}`);
    return EXIT.done;
  },
};
