/** `setup`: creates a single-node cluster on this host. Other hosts then join it. */

import { existsSync } from 'node:fs';
import { readConfiguration } from '@nyx/config';
import { initialDocument } from '@nyx/config/joining';
import { isIdentifier, listed, NyxError } from '@nyx/foundation';
import { formatKeyFile, generateKey } from '@nyx/membership/key-file';
import { TIMEOUT_DEFAULT_MS } from '../change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT } from '../exit-code.ts';
import { CONFIGURATION_FILE, installFiles, KEY_FILE, ownDocument, refuseFormerNode } from '../node-files.ts';
import { startOwnNode } from '../node-service.ts';
import { OWN_NODE_OPTIONS, ownName, ownNetworks, printUnusedInterfaces } from '../own-node.ts';
import { chooseProtection, PROTECTION_OPTION, PROTECTIONS } from '../protection.ts';
import { UsageError } from '../usage-error.ts';

const CLUSTER_DEFAULT = 'nyx';

async function writeInitialFiles(context: CommandContext, cluster: string, options: GivenOptions): Promise<void> {
  const node = ownName(options);
  refuseFormerNode();
  const networks = await ownNetworks(options);
  if (networks.fit.length === 0) {
    printUnusedInterfaces(context, networks);
    throw new NyxError('NYX_CLI_NO_NETWORK', 'This host has no network that is suitable for a cluster link.');
  }
  const protection = await chooseProtection(context, options);
  // Keep an existing key: the operator may already have copied it to other hosts.
  const key = existsSync(KEY_FILE) ? [] : [{ path: KEY_FILE, text: formatKeyFile([generateKey()]) }];
  const document = initialDocument({ cluster, node, links: networks.fit, isUnfenced: protection === 'none' });
  await installFiles([...key, { path: CONFIGURATION_FILE, text: document }]);
  context.terminal.print(`Wrote ${[...key.map(({ path }) => path), CONFIGURATION_FILE].join(' and ')}.`);
  for (const { interfaceName, address } of networks.fit)
    context.terminal.print(`  link on ${interfaceName}: ${address}`);
  printUnusedInterfaces(context, networks);
  context.terminal.print(PROTECTIONS[protection].next);
}

/**
 * Throws if the existing configuration belongs to a different cluster than the requested one. `setup` reuses an
 * existing configuration and never replaces it.
 */
function refuseOther(document: string, cluster: string | undefined): void {
  const read = readConfiguration(document, CONFIGURATION_FILE);
  if (cluster === undefined || !read.ok || read.configuration.cluster === cluster) return;
  throw new NyxError(
    'NYX_CLI_FILE_EXISTS',
    `${CONFIGURATION_FILE} already exists: this host is a node of cluster ${read.configuration.cluster}.`,
    { remedy: 'To see that cluster: nyxctl status' },
  );
}

export const setup: Command = {
  argumentsUsage: '[CLUSTER]',
  argumentCount: [0, 1],
  options: { protection: PROTECTION_OPTION, ...OWN_NODE_OPTIONS },
  details: [
    `Writes ${KEY_FILE} and ${CONFIGURATION_FILE}, with one link for each suitable network of this host. Then starts nyxd ` +
      'and waits until it responds. Existing files are not changed, so it is safe to run the command again.',
    'Link 0 carries DRBD by default, so the network of the BMCs comes last. It is recognized by the address of the local BMC, or by an interface name such as bmc0, ipmi or mgmt.',
    'Without --protection, the command asks for one of the following. You can combine the first two later.',
    ...Object.entries(PROTECTIONS).map(([name, { description }]) => `${name}: ${description}`),
    'To add more hosts, run nyxctl invitation create.',
  ],
  examples: ['nyxctl setup web --protection witness', 'nyxctl setup web --link 10.77.1.1 --link 192.168.2.121'],
  async run(context, [cluster], options) {
    if (context.isRemote) throw new UsageError('setup must run on the host itself and does not work with --url.');
    if (cluster !== undefined && !isIdentifier(cluster)) {
      throw new UsageError(
        `Invalid cluster name "${cluster}".`,
        'The name must start with a letter and must not contain spaces.',
      );
    }
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const document = ownDocument();
    if (document === null) await writeInitialFiles(context, cluster ?? CLUSTER_DEFAULT, options);
    else refuseOther(document, cluster);
    const { status, isServiceChanged } = await startOwnNode(
      context,
      timeoutMs,
      ({ configuration, manager }) => configuration.version > 0 && manager.state !== 'down',
      (last) =>
        new NyxError(
          'NYX_API_TIMED_OUT',
          `Timed out waiting for the cluster to start: ${last?.manager.reason ?? 'nyxd is not responding'}.`,
          {
            remedy: 'Check the log: journalctl -u nyxd -n 20. Then run this command again.',
          },
        ),
    );
    context.result({ changed: document === null || isServiceChanged, cluster: status.cluster, node: status.seenBy });
    const { terminal, program } = context;
    const names = status.nodes.map(({ name }) => name);
    terminal.print(`Cluster ${status.cluster} is running on ${listed(names)}.`);
    terminal.print(terminal.styles.dim(`Next: ${program} ${names.length === 1 ? 'invitation create' : 'status'}`));
    return EXIT.done;
  },
};
