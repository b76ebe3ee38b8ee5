/** `certificate`: prints the cluster's CA certificate, and installs or removes a site certificate. */

import { marked, NyxError } from '@nyx/foundation';
import { MIB, readInputFile } from '../arguments/input-file.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { noteMissingValue } from './secret.ts';

const scopeOf = (options: GivenOptions) => (options.has('this-node') ? 'node' : 'cluster');

export const certificate: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    'The certificate goes to stdout and all other output to stderr. Pass it to Prometheus or curl, together with the server name ' +
      marked`nyx.invalid. Do not import it into a browser or a system trust store. All nodes share one CA. \`nyxctl key rotate\` replaces it.`,
  ],
  examples: ['nyxctl certificate show > nyx-authority.pem'],
  async run(context, _given, options) {
    const { terminal } = context;
    const { authority, fingerprint, expiresAt, address, node } = await context.api().certificate();
    if (options.has('json')) {
      context.result({ authority, fingerprint, expiresAt, address, node });
      return EXIT.done;
    }
    if (authority === null) {
      terminal.note(marked`This node has no certificate from the cluster's CA. For the reason, run: [[nyxctl status]]`);
      return EXIT.failed;
    }
    terminal.printVerbatim(authority.trimEnd());
    terminal.note(`SHA-256 ${fingerprint}`);
    return EXIT.done;
  },
};

export const certificateFingerprint: Command = {
  argumentsUsage: '',
  options: {},
  details: [
    marked`Pass the fingerprint to \`nyxctl --fingerprint\` on another host. It is the fingerprint of the cluster's CA certificate.`,
  ],
  examples: [],
  async run(context) {
    const certificate = await context.api().certificate();
    if (certificate.fingerprint === null)
      throw new NyxError('NYX_API_LISTENER_DOWN', "This node's API is not listening for remote clients.");
    context.result(certificate);
    context.terminal.printVerbatim(`${certificate.fingerprint}  ${certificate.address}`);
    return EXIT.done;
  },
};

export const certificateInstall: Command = {
  argumentsUsage: '',
  options: {
    cert: { value: 'FILE', help: 'The certificate, followed by its intermediate certificates (PEM)' },
    key: { value: 'FILE', help: 'The unencrypted private key (PEM)' },
    'this-node': { help: "Install it only on this node, where it takes precedence over the cluster's" },
  },
  details: [
    'A site certificate comes from a CA that your browsers trust. The node checks the key, the order of the chain and the dates, ' +
      'and all nodes use it for new connections. If a check fails, nothing changes.',
    "A node that is offline gets it when it returns. Run the command again after each renewal. Clients that use the cluster's CA are not affected.",
  ],
  examples: ['nyxctl certificate install --cert fullchain.pem --key privkey.pem'],
  async run(context, _given, options) {
    const [chainFile, keyFile] = [options.value('cert'), options.value('key')];
    if (chainFile === null || keyFile === null) throw new UsageError('Both --cert and --key are required.');
    const site = { certificatePem: readInputFile(chainFile, MIB), keyPem: readInputFile(keyFile, MIB) };
    const scope = scopeOf(options);
    const { changed, expiresAt, missingOn } = await context.api().setSiteCertificate(site, scope);
    context.result({ changed, expiresAt, missingOn });
    context.terminal.print(
      changed
        ? `The site certificate is installed for this ${scope}.`
        : 'unchanged: this certificate is already installed',
    );
    if (expiresAt !== null) context.terminal.print(`It expires at ${expiresAt}.`);
    noteMissingValue(context, missingOn);
    return EXIT.done;
  },
};

export const certificateRemove: Command = {
  argumentsUsage: '',
  options: { 'this-node': { help: "Remove only this node's own certificate" } },
  details: [
    "Deletes the cluster's site certificate and its key on all nodes, and this node's own. Other nodes keep a certificate " +
      'that was installed there with --this-node. Browsers show a warning for a node without a site certificate.',
  ],
  examples: ['nyxctl certificate remove'],
  async run(context, _given, options) {
    const { changed, missingOn } = await context.api().setSiteCertificate(null, scopeOf(options));
    context.result({ changed, missingOn });
    context.terminal.print(changed ? 'The site certificate is removed.' : 'unchanged: there is no such certificate');
    return EXIT.done;
  },
};
