/** `setup`: creates a single-node cluster on this host. Other hosts then join it. */

import { existsSync } from 'node:fs';
import { initialDocument, TIMING_PROFILES } from '@nyx/config/joining';
import { isVirtualMachine } from '@nyx/doctor/this-host';
import { isIdentifier, listed, marked, NyxError } from '@nyx/foundation';
import { formatKeyFile, generateKey } from '@nyx/membership/key-file';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { CONFIGURATION_FILE, installFiles, KEY_FILE, ownDocument } from '../host/node-files.ts';
import { startOwnNode } from '../host/node-service.ts';
import { noteMembership, ownConfiguration, refuseMember } from '../host/own-membership.ts';
import { OWN_NODE_OPTIONS, ownName, ownNetworks, printLinks, printUnusedInterfaces } from '../host/own-node.ts';
import { chooseProtection, PROTECTION_OPTION, PROTECTIONS } from '../host/protection.ts';
import { givenTiming, proposeVmTiming, VM_TIMING_HINT } from '../host/timing-choice.ts';

const CLUSTER_DEFAULT = 'nyx';
const OTHER_LINKS =
  marked`To choose other links or another order, change them with \`nyxctl config edit\` before a second host joins. ` +
  'In a new setup, pass --link ADDRESS for each link.';

async function writeInitialFiles(context: CommandContext, cluster: string, options: GivenOptions): Promise<void> {
  const given = givenTiming(options);
  await refuseMember(context);
  const node = ownName(options);
  const networks = await ownNetworks(options);
  if (networks.fit.length === 0) {
    printUnusedInterfaces(context, networks);
    throw new NyxError('NYX_CLI_NO_NETWORK', 'This host has no network that is suitable for a cluster link.');
  }
  const protection = await chooseProtection(context, options);
  const isOpen = !given && (await isVirtualMachine());
  // A program that reads the result cannot answer, even if it was started on a terminal.
  const isScript = options.has('json') || !context.terminal.isInteractive;
  const isVmAccepted = isOpen && !isScript ? await proposeVmTiming(context.terminal, protection) : null;
  const timing = isVmAccepted ? 'vm' : given;
  // Keep an existing key: the operator may already have copied it to other hosts.
  const key = existsSync(KEY_FILE) ? [] : [{ path: KEY_FILE, text: formatKeyFile([generateKey()]) }];
  const document = initialDocument({ cluster, node, links: networks.fit, isUnfenced: protection === 'none', timing });
  await installFiles([...key, { path: CONFIGURATION_FILE, text: document }]);
  context.terminal.print(`Wrote ${[...key.map(({ path }) => path), CONFIGURATION_FILE].join(' and ')}.`);
  printLinks(context, networks.fit);
  printUnusedInterfaces(context, networks);
  if (!networks.isChosen) context.terminal.print(OTHER_LINKS);
  if (isOpen && isVmAccepted === null) context.terminal.print(VM_TIMING_HINT);
  context.terminal.print(PROTECTIONS[protection].next);
}

export const setup: Command = {
  argumentsUsage: '[CLUSTER]',
  options: {
    protection: PROTECTION_OPTION,
    timing: { value: 'NAME', help: `Timing profile: ${TIMING_PROFILES.join(', ')}` },
    ...OWN_NODE_OPTIONS,
  },
  details: [
    `Writes ${KEY_FILE} and ${CONFIGURATION_FILE}, with one link for each suitable network of this host. Then starts nyxd ` +
      'and waits until it responds. Existing files are not changed, so it is safe to run the command again.',
    'Link 0 carries DRBD by default, so dedicated networks come first, then the client LAN, and last the network of the BMCs. The command prints the order and its reasons.',
    'On a virtual machine, the command proposes the timing profile vm, unless you pass --timing. Without a terminal, it keeps the default timing.',
    'Without --protection, the command asks for one of the following. You can combine the first two later.',
    ...Object.entries(PROTECTIONS).map(([name, { description }]) => `${name}: ${description}`),
    marked`To add more hosts, run \`nyxctl invitation create\`.`,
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
    else {
      const own = ownConfiguration()?.cluster;
      if (cluster !== undefined && own !== undefined && own !== cluster) await refuseMember(context);
      const timing = givenTiming(options);
      if (timing && own !== undefined && timing !== ownConfiguration()?.timing.profile)
        throw new UsageError(
          'This host already has a configuration with another timing.',
          'To change it, see /usr/share/doc/nyx-cluster/guides/network.md',
        );
      noteMembership(context, 'Its configuration is kept.');
    }
    const { status, isServiceChanged } = await startOwnNode(
      context,
      timeoutMs,
      ({ configuration, manager }) => configuration.version > 0 && manager.state !== 'down',
      (last) =>
        new NyxError(
          'NYX_API_TIMED_OUT',
          `Timed out waiting for the cluster to start: ${last?.manager.reason ?? 'nyxd is not responding'}.`,
          {
            remedy: marked`Check the log: [[journalctl -u nyxd -n 20]]. Then run this command again.`,
          },
        ),
    );
    context.result({ changed: document === null || isServiceChanged, cluster: status.cluster, node: status.seenBy });
    const { terminal, program } = context;
    const names = status.nodes.map(({ name }) => name);
    terminal.print(`Cluster ${status.cluster} is running on ${listed(names)}.`);
    terminal.print(
      terminal.styles.dim(marked`Next: [[${program} ${names.length === 1 ? 'invitation create' : 'status'}]]`),
    );
    return EXIT.done;
  },
};
