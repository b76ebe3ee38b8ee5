/** `console`: prints a one-time sign-in link for the web console. */
import { NyxError } from '@nyx/foundation';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { USER_DEFAULT } from './user.ts';

export const consoleLink: Command = {
  summary: 'Print a one-time sign-in link for the web console',
  argumentsUsage: '[USER]',
  argumentCount: [0, 1],
  options: { json: { help: 'Print as JSON' } },
  details: [
    `The link signs in as USER (default: ${USER_DEFAULT}). It works once and expires after five minutes. Anyone who has the link can use it.`,
    "The browser shows a warning until it trusts the cluster's CA certificate, which nyxctl certificate prints. The fingerprint " +
      "shown here is the CA's; the browser lists the CA as the issuer of the node's certificate.",
  ],
  examples: ['nyxctl console', 'nyxctl console alice'],
  async run(context, [name = USER_DEFAULT], options) {
    const { terminal } = context;
    const api = context.api();
    const [{ seenBy }, { fingerprint, address, authority }] = [await api.status(), await api.certificate()];
    if (fingerprint === null || address === null) {
      throw new NyxError(
        'NYX_API_LISTENER_DOWN',
        "This node's API is not listening for remote clients, so a browser cannot connect.",
      );
    }
    const { code, expires } = await api.createSignInCode(name);
    const url = `https://${seenBy}:${address.slice(address.lastIndexOf(':') + 1)}/#code=${code}`;
    if (options.has('json')) {
      terminal.print(JSON.stringify({ url, expires, fingerprint }, null, 2));
      return EXIT.done;
    }
    terminal.print(url);
    terminal.note(
      `This link signs in as ${name}. It works once and expires at ${new Date(expires).toTimeString().slice(0, 5)}.`,
    );
    const whose = authority === null ? 'certificate' : 'CA certificate';
    terminal.note(`If the browser warns, verify the SHA-256 fingerprint of the ${whose}:`);
    for (const half of [fingerprint.slice(0, 48), fingerprint.slice(48)]) terminal.note(`  ${half}`);
    return EXIT.done;
  },
};
