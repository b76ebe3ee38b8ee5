/** `console`: prints a one-time sign-in link for the web console. */
import { NyxError } from '@nyx/foundation';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { restrictedHostOf } from '../listener-address.ts';
import { USER_DEFAULT } from './user.ts';

export const consoleLink: Command = {
  argumentsUsage: '[USER]',
  argumentCount: [0, 1],
  options: {},
  details: [
    `The link signs in as USER (default: ${USER_DEFAULT}). It works once and expires after five minutes. Anyone who has the link can use it.`,
    'The browser shows a warning unless the node has a site certificate (nyxctl certificate install). Before you continue, ' +
      "compare the certificate's fingerprint in the browser with the one shown here.",
  ],
  examples: ['nyxctl console', 'nyxctl console alice'],
  async run(context, [name = USER_DEFAULT], options) {
    const { terminal } = context;
    const api = context.api();
    const [{ seenBy }, { node, address }] = [await api.status(), await api.certificate()];
    if (node === undefined || address === null) {
      throw new NyxError(
        'NYX_API_LISTENER_DOWN',
        "This node's API is not listening for remote clients, so a browser cannot connect.",
      );
    }
    const { fingerprint } = node;
    const { code, expires } = await api.createSignInCode(name);
    const url = `https://${restrictedHostOf({ address }) ?? seenBy}:${address.slice(address.lastIndexOf(':') + 1)}/#code=${code}`;
    if (options.has('json')) {
      context.result({ url, expires, fingerprint });
      return EXIT.done;
    }
    terminal.print(url);
    terminal.note(
      `This link signs in as ${name}. It works once and expires at ${new Date(expires).toTimeString().slice(0, 5)}.`,
    );
    terminal.note('If the browser warns, verify the SHA-256 fingerprint of the certificate:');
    for (const half of [fingerprint.slice(0, 48), fingerprint.slice(48)]) terminal.note(`  ${half}`);
    return EXIT.done;
  },
};
