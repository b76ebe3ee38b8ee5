/** `setup`: creates a single-node cluster on this host. Other hosts then join it. */

import { existsSync } from 'node:fs';
import { readConfiguration } from '@nyx/crm/configuration';
import { foundingDocument } from '@nyx/crm/joining';
import { isIdentifier, listed, NyxError } from '@nyx/foundation';
import { formatKeyFile, generateKey } from '@nyx/membership/key-file';
import { TIMEOUT_DEFAULT_MS } from '../change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT } from '../exit-code.ts';
import { CONFIGURATION_FILE, KEY_FILE, layFiles, ownDocument, refuseFormerNode } from '../node-files.ts';
import { startService, untilStatus } from '../node-service.ts';
import { OWN_NODE_OPTIONS, ownName, ownNetworks, tellUnfit } from '../own-node.ts';
import { UsageError } from '../usage-error.ts';

const CLUSTER_DEFAULT = 'nyx';

async function layFoundation(context: CommandContext, cluster: string, options: GivenOptions): Promise<void> {
  const node = ownName(options);
  refuseFormerNode();
  const networks = await ownNetworks(options);
  if (networks.fit.length === 0) {
    tellUnfit(context, networks);
    throw new NyxError('NYX_CLI_NO_NETWORK', 'No network of this host is fit for a link to other nodes.');
  }
  // Keep an existing key: the operator may already have copied it to other hosts.
  const key = existsSync(KEY_FILE) ? [] : [{ path: KEY_FILE, text: formatKeyFile([generateKey()]) }];
  const document = foundingDocument({ cluster, node, links: networks.fit });
  await layFiles([...key, { path: CONFIGURATION_FILE, text: document }]);
  context.terminal.print(`Wrote ${[...key.map(({ path }) => path), CONFIGURATION_FILE].join(' and ')}.`);
  for (const { interfaceName, address } of networks.fit)
    context.terminal.print(`  link on ${interfaceName}: ${address}`);
  tellUnfit(context, networks);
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
    `${CONFIGURATION_FILE} is there already: this host is a node of the cluster ${read.configuration.cluster}.`,
    { remedy: 'See it with: nyxctl status' },
  );
}

export const setup: Command = {
  summary: 'Found a cluster on this host',
  argumentsUsage: '[CLUSTER]',
  argumentCount: [0, 1],
  options: OWN_NODE_OPTIONS,
  details: [
    `It writes ${KEY_FILE} and ${CONFIGURATION_FILE}, with a link for each network of this host that is fit for one, starts nyxd, ` +
      'and waits until it answers. What is there already stays as it is, so the command can be repeated.',
    'Other hosts join with an invitation: nyxctl invite.',
  ],
  examples: ['nyxctl setup web', 'nyxctl setup web --link 10.77.1.1 --link 192.168.2.121'],
  async run(context, [cluster], options) {
    if (context.isRemote) throw new UsageError('setup works on the host itself, not with --url.');
    if (cluster !== undefined && !isIdentifier(cluster)) {
      throw new UsageError(
        `A cluster cannot be called ${cluster}.`,
        'Its name begins with a letter, and has no spaces.',
      );
    }
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const document = ownDocument();
    if (document === null) await layFoundation(context, cluster ?? CLUSTER_DEFAULT, options);
    else refuseOther(document, cluster);
    await startService(context);
    const status = await untilStatus(
      context,
      timeoutMs,
      ({ configuration, manager }) => configuration.version > 0 && manager.state !== 'down',
      (last) =>
        new NyxError(
          'NYX_API_TIMED_OUT',
          `The cluster was not founded in time: ${last?.manager.reason ?? 'nyxd does not answer'}.`,
          {
            remedy: 'See why with: journalctl -u nyxd -n 20. Then repeat the command.',
          },
        ),
    );
    const { terminal, program } = context;
    const names = status.nodes.map(({ name }) => name);
    terminal.print(`The cluster ${status.cluster} runs, with ${listed(names)}.`);
    terminal.print(terminal.styles.dim(`Next: ${program} ${names.length === 1 ? 'invite' : 'status'}`));
    return EXIT.done;
  },
};
