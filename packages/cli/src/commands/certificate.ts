/** `certificate`: prints the certificate of the CA that signs the node certificates, so that clients can trust it. */
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';

export const certificate: Command = {
  summary: 'Print the authority of the cluster, for browsers to trust',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: 'Print it as JSON, with the fingerprint and the end of the certificate of this node' } },
  details: [
    'The certificate is printed on stdout and everything else on stderr. Import it into the browsers of those who run the cluster, or name ' +
      'it to Prometheus and curl. All nodes have the same one. `nyxctl key rotate` makes another.',
  ],
  examples: ['nyxctl certificate > nyx-authority.pem'],
  async run(context, _given, options) {
    const { terminal } = context;
    const { authority, fingerprint, expires, address } = await context.api().certificate();
    if (options.has('json')) {
      terminal.print(JSON.stringify({ authority, fingerprint, expires, address }, null, 2));
      return EXIT.done;
    }
    if (fingerprint === null) {
      terminal.note('The API of this node is not reachable from elsewhere; nyxctl status says why.');
      return EXIT.failed;
    }
    if (authority === null) {
      terminal.note(
        'This node shows a certificate of its own, /var/lib/nyx/api/certificate.pem. Clients may have pinned it: without that file it ' +
          'has one from the authority of the cluster, and another fingerprint.',
      );
      return EXIT.failed;
    }
    terminal.print(authority.trimEnd());
    terminal.note(`SHA-256 ${fingerprint}`);
    return EXIT.done;
  },
};
