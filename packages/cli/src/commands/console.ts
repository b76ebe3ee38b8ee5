/** `console`: prints a one-time sign-in link for the web console. */
import { NyxError } from '@nyx/foundation';
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { USER_DEFAULT } from './user.ts';

export const consoleLink: Command = {
  summary: 'Print a link that opens the web console, signed in',
  argumentsUsage: '[USER]',
  argumentCount: [0, 1],
  options: { json: { help: 'Print it as JSON' } },
  details: [
    `It signs in as ${USER_DEFAULT}, or the user that is named, once and within five minutes: whoever has it first is signed in.`,
    'The browser warns until it trusts the authority of the cluster, which nyxctl certificate prints. The fingerprint is that of the authority, which the ' +
      'browser shows behind the certificate of the node.',
  ],
  examples: ['nyxctl console', 'nyxctl console alice'],
  async run(context, [name = USER_DEFAULT], options) {
    const { terminal } = context;
    const api = context.api();
    const [{ seenBy }, { fingerprint, address, authority }] = [await api.status(), await api.certificate()];
    if (fingerprint === null || address === null) {
      throw new NyxError('NYX_API_LISTENER_DOWN', 'This node cannot be reached by a browser.');
    }
    const { code, expires } = await api.createSignInCode(name);
    const url = `https://${seenBy}:${address.slice(address.lastIndexOf(':') + 1)}/#code=${code}`;
    if (options.has('json')) {
      terminal.print(JSON.stringify({ url, expires, fingerprint }, null, 2));
      return EXIT.done;
    }
    terminal.print(url);
    terminal.note(`Signs in as ${name}, once, until ${new Date(expires).toTimeString().slice(0, 5)}.`);
    const whose = authority === null ? 'certificate' : 'authority behind the certificate';
    terminal.note(`Compare the ${whose} that the browser warns of. Its SHA-256 fingerprint is`);
    for (const half of [fingerprint.slice(0, 48), fingerprint.slice(48)]) terminal.note(`  ${half}`);
    return EXIT.done;
  },
};
