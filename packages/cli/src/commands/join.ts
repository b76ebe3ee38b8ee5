/** `join`: adds this host to an existing cluster, using an invitation. */

import { isIPv6 } from 'node:net';
import { createApiClient, type Invitation, parseInvitation } from '@nyx/api/client';
import { readConfiguration } from '@nyx/crm/configuration';
import type { NodeFiles, NodeStatus, StatusView } from '@nyx/crm/contract';
import { isNyxError, listed, NyxError, type NyxErrorCode } from '@nyx/foundation';
import { TIMEOUT_DEFAULT_MS } from '../change.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT } from '../exit-code.ts';
import {
  CONFIGURATION_FILE,
  FORGET_COMMAND,
  layFiles,
  ownDocument,
  refuseFormerNode,
  secretFiles,
} from '../node-files.ts';
import { startService, untilStatus } from '../node-service.ts';
import { OWN_NODE_OPTIONS, ownName, ownNetworks } from '../own-node.ts';
import { counted } from '../screens/text.ts';
import { UsageError } from '../usage-error.ts';

function urlOf(address: string): string {
  const url = `https://${isIPv6(address) ? `[${address}]` : address}`;
  if (URL.canParse(url) && new URL(url).pathname === '/') return url;
  throw new UsageError(`${address} is no address of a node.`, 'Write it as an IP address or a host name.');
}

/**
 * Reads the invitation from the terminal without echo, or from stdin. It is not an argument because every user on the
 * host can see command lines.
 */
async function readInvitation({ terminal }: CommandContext): Promise<Invitation> {
  return parseInvitation(await terminal.askSecret('Invitation (shown by nyxctl invite): '));
}

async function askToJoin(
  context: CommandContext,
  address: string,
  options: GivenOptions,
): Promise<{ readonly name: string; readonly files: NodeFiles }> {
  const name = ownName(options);
  refuseFormerNode();
  const { fit, isChosen } = await ownNetworks(options);
  const url = urlOf(address);
  const { fingerprint, secret } = await readInvitation(context);
  const member = createApiClient({ url, token: secret, fingerprint });
  try {
    const files = await member.join({
      name,
      addresses: fit.map((each) => `${each.address}/${each.prefix}`),
      ...(isChosen ? { links: fit.map((each) => each.address) } : {}),
    });
    return { name, files };
  } catch (error) {
    throw inWordsOfJoining(error, address);
  }
}

/** Rewords API errors for a joining host. Their default remedies are about API tokens and would not help. */
function inWordsOfJoining(error: unknown, address: string): unknown {
  if (!isNyxError(error)) return error;
  const again = `make another one there with: nyxctl invite`;
  switch (error.code) {
    case 'NYX_API_UNAUTHENTICATED':
      return new NyxError('NYX_API_INVITATION_OVER', `${address} does not know this invitation.`, {
        remedy: `An invitation is valid on the node that made it. Name that one, or ${again}`,
      });
    case 'NYX_API_CERTIFICATE_MISMATCH':
      return new NyxError(error.code, `${address} is not the node that made this invitation.`, {
        remedy: `Name the node that made it, or ${again}`,
        data: error.data,
      });
    case 'NYX_API_UNREACHABLE':
      return new NyxError(error.code, error.message, {
        remedy: `See that nyxd runs there, and that TCP port 2224 can be reached from here.`,
        data: error.data,
      });
    default:
      return error;
  }
}

async function layNode(address: string, { name, files }: Awaited<ReturnType<typeof askToJoin>>): Promise<void> {
  try {
    await layFiles([
      ...secretFiles(files.secrets),
      { path: files.keyFile, text: files.key },
      // Written last: once this file exists, the host starts as a cluster node.
      { path: CONFIGURATION_FILE, text: files.document },
    ]);
  } catch (error) {
    if (!isNyxError(error)) throw error;
    const { code, message, remedy, data } = error;
    const goOn = `Then repeat: nyxctl join ${address}, with the same invitation. To give up instead, on ${address}: nyxctl remove ${name}`;
    throw new NyxError(code, message, { remedy: `${remedy}. ${goOn}`.replace('..', '.'), data, cause: error });
  }
}

/**
 * Throws if this host is a single-node cluster, as when `setup` was run on both hosts. The operator must discard that
 * cluster explicitly; `join` never does.
 */
function refuseFounder(document: string): void {
  const read = readConfiguration(document, CONFIGURATION_FILE);
  if (!read.ok || read.configuration.nodes.length > 1) return;
  const { cluster } = read.configuration;
  throw new NyxError('NYX_CLI_FILE_EXISTS', `This host is a cluster of its own already, ${cluster}.`, {
    remedy: `If nothing needs that: ${FORGET_COMMAND}. Then repeat the command.`,
  });
}

const isThere = ({ state }: NodeStatus): boolean => state === 'online' || state === 'standby';
const peersOf = ({ nodes, seenBy }: StatusView): readonly NodeStatus[] => nodes.filter(({ name }) => name !== seenBy);

/** True if this node has the cluster state and all links to all online peers are up. */
function isJoined(status: StatusView): boolean {
  const self = status.nodes.find(({ name }) => name === status.seenBy);
  const peers = peersOf(status).filter(isThere);
  const areUp = peers.every(({ links }) => links.every(({ state }) => state === 'up'));
  return self !== undefined && isThere(self) && peers.length > 0 && areUp;
}

function notJoined(status: StatusView | null): NyxError {
  const links = status === null ? [] : peersOf(status).flatMap((peer) => peer.links);
  const down = links
    .filter(({ state }) => state === 'down')
    .map((each) => `${each.localAddress} to ${each.peerAddress}`);
  const reason = status?.warnings[0]?.message ?? status?.manager.reason ?? 'nyxd does not answer here';
  const isCut = down.length > 0;
  return new NyxError(
    'NYX_API_TIMED_OUT',
    isCut
      ? `This host is a node now, but links do not work: ${down.join(', ')}.`
      : `This host is a node now, and has not joined yet: ${reason}.`,
    {
      remedy: isCut
        ? `See that no firewall drops UDP from port 5405 on between the hosts, then look again: nyxctl links. If the cluster has removed this host since: ${FORGET_COMMAND}. Then repeat the command.`
        : 'See what it waits for with: nyxctl status, and: journalctl -u nyxd -n 20',
    },
  );
}

export const join: Command = {
  summary: 'Make this host a node of a cluster',
  argumentsUsage: 'ADDRESS',
  argumentCount: [1, 1],
  options: OWN_NODE_OPTIONS,
  details: [
    'ADDRESS is that of the node that has made the invitation, which is asked for, or read from standard input. Key, secrets and ' +
      'configuration come from there; links take the networks that all nodes have. Nothing that is here is overwritten, and what ' +
      'broke off goes on when the command is repeated.',
  ],
  examples: ['nyxctl join 10.77.1.1', 'nyxctl join 10.77.1.1 < invitation'],
  async run(context, [address = ''], options) {
    if (context.isRemote) throw new UsageError('join works on the new host itself, not with --url.');
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const { terminal, program } = context;
    const document = ownDocument();
    if (document === null) await layNode(address, await askToJoin(context, address, options));
    else {
      refuseFounder(document);
      terminal.print(`This host has a configuration already, ${CONFIGURATION_FILE}, and goes on with it.`);
    }
    terminal.note('This host starts as a node now, and looks for the others. On a busy host that can take a minute.');
    await startService(context);
    const status = await untilStatus(context, timeoutMs, isJoined, notJoined);
    const peers = peersOf(status).filter(isThere);
    const links = Math.min(...peers.map((peer) => peer.links.length));
    const names = [...peers.map(({ name }) => name), status.seenBy];
    terminal.print(`${listed(names)} see each other on ${counted(links, 'link')}.`);
    const unfenced = status.warnings.find(({ code }) => code === ('NYX_CLUSTER_UNFENCED' satisfies NyxErrorCode));
    if (unfenced) terminal.print(`There is no fence device yet. ${unfenced.remedy}`);
    else terminal.print(terminal.styles.dim(`Next: ${program} status`));
    return EXIT.done;
  },
};
