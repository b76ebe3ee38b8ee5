/** `certificate`: prints the certificate of the CA that signs the node certificates, so that clients can trust it. */
import type { Command } from '../command.ts';
import { EXIT } from '../exit-code.ts';

export const certificate: Command = {
  summary: "Print the cluster's CA certificate",
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { json: { help: "Print as JSON, with the fingerprint and the expiry date of this node's certificate" } },
  details: [
    "The certificate goes to stdout and all other output to stderr. Import it into the administrators' browsers, or pass it to " +
      'Prometheus or curl. All nodes share one CA. `nyxctl key rotate` replaces it.',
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
      terminal.note("This node's API is not listening for remote clients. For the reason, run: nyxctl status");
      return EXIT.failed;
    }
    if (authority === null) {
      terminal.note(
        'This node uses its own certificate, /var/lib/nyx/api/certificate.pem. If you remove that file, the node uses a certificate from ' +
          "the cluster's CA instead. That changes the fingerprint, which clients may have pinned.",
      );
      return EXIT.failed;
    }
    terminal.print(authority.trimEnd());
    terminal.note(`SHA-256 ${fingerprint}`);
    return EXIT.done;
  },
};
