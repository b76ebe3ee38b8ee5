/** `join`: adds this host to an existing cluster, using an invitation. */

import { isIPv6 } from 'node:net';
import { createApiClient, type Invitation, parseInvitation } from '@nyx/api/client';
import type { LinkCandidate } from '@nyx/config/joining';
import type { NodeFiles, NodeStatus, StatusView } from '@nyx/contract';
import { kindOfProblem } from '@nyx/contract/problem-kinds';
import { isNyxError, listed, marked, NyxError, type NyxErrorCode, withoutPeriod } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { TIMEOUT_DEFAULT_MS } from '../changes/change.ts';
import { retiredKeysFile, retireKeys } from '../changes/key-retirement.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { CONFIGURATION_FILE, installFiles, ownDocument, RESET_NODE_COMMAND, secretFiles } from '../host/node-files.ts';
import { startOwnNode } from '../host/node-service.ts';
import {
  memberError,
  memberSentence,
  noteMembership,
  ownConfiguration,
  ownPorts,
  refuseMember,
} from '../host/own-membership.ts';
import { OWN_NODE_OPTIONS, ownName, ownNetworks, printLinks } from '../host/own-node.ts';
import { PREFLIGHT_DETAILS, PREFLIGHT_OPTIONS, requireReadyHost } from '../host/preflight.ts';
import { counted } from '../screens/text.ts';

function urlOf(address: string): string {
  const url = `https://${isIPv6(address) ? `[${address}]` : address}`;
  if (URL.canParse(url) && new URL(url).pathname === '/') return url;
  throw new UsageError(`Invalid node address: ${address}.`, 'Use an IP address or a host name.');
}

/**
 * Reads the invitation from the terminal without echo, or from stdin. It is not an argument because every user on the
 * host can see command lines.
 */
async function readInvitation({ terminal }: CommandContext): Promise<Invitation> {
  return parseInvitation(await terminal.askSecret('Paste the invitation: '));
}

interface Admission {
  readonly name: string;
  readonly files: NodeFiles;
  readonly isReplacement: boolean;
  /** The networks that this host offered for links. */
  readonly offered: readonly LinkCandidate[];
}

async function askToJoin(context: CommandContext, address: string, options: GivenOptions): Promise<Admission> {
  await refuseMember(context);
  const name = ownName(options);
  const { fit, isChosen } = await ownNetworks(options);
  const url = urlOf(address);
  const { fingerprint, secret } = await readInvitation(context);
  const member = createApiClient({ url, token: secret, fingerprint });
  try {
    const newcomer = {
      name,
      addresses: fit.map((each) => `${each.address}/${each.prefix}`),
      ...(isChosen ? { links: fit.map((each) => each.address) } : {}),
    };
    const { document, paths, replaces } = await member.previewJoin(newcomer);
    if (replaces !== null && options.has('name') && name !== replaces)
      throw new UsageError(`This invitation replaces ${replaces}, and the node keeps its name.`, 'Omit --name.');
    await requireReadyHost(options, document, paths);
    return { name, files: await member.join(newcomer), isReplacement: replaces !== null, offered: fit };
  } catch (error) {
    throw toJoinError(error, address);
  }
}

/** Rewords API errors for a joining host. Their default remedies are about API tokens and would not help. */
function toJoinError(error: unknown, address: string): unknown {
  if (!isNyxError(error)) return error;
  const again = marked`create a new invitation with: [[nyxctl invitation create]]`;
  switch (error.code) {
    case 'NYX_API_UNAUTHENTICATED':
      return new NyxError('NYX_API_INVITATION_OVER', `${address} does not recognize this invitation.`, {
        remedy: `An invitation ends after an hour, when it is withdrawn, or when a node is removed. On a cluster node, ${again}`,
      });
    case 'NYX_API_CERTIFICATE_MISMATCH':
      return new NyxError(error.code, `${address} does not have the certificate that this invitation names.`, {
        remedy: `Check the address. If the cluster key was rotated, ${again}`,
        data: error.data,
      });
    default:
      return error;
  }
}

async function installNode(address: string, { name, files, isReplacement }: Admission): Promise<void> {
  try {
    await installFiles([
      ...secretFiles(files.secrets),
      { path: files.keyFile, text: files.key },
      ...(isReplacement ? [retiredKeysFile(files.key)] : []),
      // Write the configuration file last: once it exists, the host starts as a cluster node.
      { path: CONFIGURATION_FILE, text: files.document },
    ]);
  } catch (error) {
    if (!isNyxError(error)) throw error;
    const { code, message, remedy, data } = error;
    const cancel = isReplacement
      ? ''
      : marked` To cancel the join instead, run on ${address}: [[nyxctl node remove ${name}]]`;
    const goOn = marked`Then run \`nyxctl join ${address}\` again with the same invitation.${cancel}`;
    throw new NyxError(code, message, { remedy: `${remedy}. ${goOn}`.replace('..', '.'), data, cause: error });
  }
}

/**
 * Throws if this host is a single-node cluster, as when `setup` was run on both hosts. The operator must discard that
 * cluster explicitly; `join` never does.
 */
function refuseOwnCluster(): void {
  const own = ownConfiguration();
  if (own === null || own.nodes.length > 1) return;
  throw memberError(
    `${memberSentence(own.cluster)} It is the only node.`,
    marked`To add another host to this cluster, run \`nyxctl join ADDRESS\` on that host. ` +
      marked`Only if this cluster and its services are not needed, erase it, and repeat the command: [[${RESET_NODE_COMMAND}]]`,
  );
}

const isThere = ({ state }: NodeStatus): boolean => state === 'online' || state === 'standby';
const peersOf = ({ nodes, seenBy }: StatusView): readonly NodeStatus[] => nodes.filter(({ name }) => name !== seenBy);

/** True if this node has the cluster state and all links to all online peers are up. */
function isJoined(status: StatusView): boolean {
  const self = status.nodes.find(({ name }) => name === status.seenBy);
  const peers = peersOf(status).filter(isThere);
  // Corosync's links are imported even if one is dead, which the import has reported.
  const areUp = status.observing !== null || peers.every(({ links }) => links.every(({ state }) => state === 'up'));
  return self !== undefined && isThere(self) && peers.length > 0 && areUp && status.configuration.version > 0;
}

/** True if this node has reached a peer, and the cluster will be created once further hosts have joined. */
function awaitsOthers(status: StatusView): boolean {
  const reached = peersOf(status).map(({ links }) => links.some(({ state }) => state === 'up'));
  return (
    status.configuration.version === 0 && !status.quorum.quorate && reached.includes(true) && reached.includes(false)
  );
}

function notJoined(status: StatusView | null): NyxError {
  const links = status === null ? [] : peersOf(status).flatMap((peer) => peer.links);
  const down = links
    .filter(({ state }) => state === 'down')
    .map((each) => `${each.localAddress} to ${each.peerAddress}`);
  // A rejection explains why the node waits, although the wait ranks first.
  const problem = status?.verdict.problems.find((each) => kindOfProblem(each) === 'warning');
  const reason =
    (problem && withoutPeriod(problem.summary)) ?? status?.manager.reason ?? 'nyxd is not responding on this host';
  const isCut = down.length > 0;
  // A node that reaches a peer has not been removed.
  const reset = links.some(({ state }) => state === 'up')
    ? ''
    : marked` Only if this host has since been removed from the cluster, reset it, and repeat the command: [[${RESET_NODE_COMMAND}]]`;
  return new NyxError(
    'NYX_API_TIMED_OUT',
    isCut
      ? `This host was added to the cluster, but these links are down: ${down.join(', ')}.`
      : `This host was added to the cluster, but has not finished joining: ${reason}.`,
    {
      remedy: isCut
        ? marked`Check that no firewall blocks ${ownPorts()} between the hosts, then run: [[nyxctl links]].${reset}`
        : marked`Check \`nyxctl status\` and the log: [[journalctl -u nyxd -n 20]]`,
    },
  );
}

export const join: Command = {
  argumentsUsage: 'ADDRESS',
  options: { ...OWN_NODE_OPTIONS, ...PREFLIGHT_OPTIONS },
  details: [
    'ADDRESS is the address of the node that created the invitation, with :PORT unless that is 2224. The command prompts for the invitation or reads it from stdin, ' +
      'then fetches the cluster key, secrets and configuration from that node. Links use the networks that all nodes share. ' +
      'Existing files are never overwritten. If the command is interrupted, run it again to resume.',
    marked`With an invitation from \`nyxctl invitation create --replace\`, this host takes the place of that node, and then rotates the cluster key.`,
    PREFLIGHT_DETAILS,
  ],
  examples: ['nyxctl join 10.77.1.1', 'nyxctl join 10.77.1.1 < invitation'],
  async run(context, [address = ''], options) {
    if (context.isRemote) throw new UsageError('join must run on the new host itself and does not work with --url.');
    const timeoutMs = durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    const { terminal, program } = context;
    const admission = ownDocument() === null ? await askToJoin(context, address, options) : null;
    if (admission) await installNode(address, admission);
    else {
      refuseOwnCluster();
      noteMembership(context, 'It uses no invitation and replaces no host.');
    }
    const isImported = ownConfiguration()?.observing !== undefined;
    terminal.note('Starting nyxd and connecting to the other nodes. This can take a minute on a busy host.');
    const { status, isServiceChanged } = await startOwnNode(
      context,
      timeoutMs,
      (now) => isJoined(now) || (isImported && awaitsOthers(now)),
      notJoined,
    );
    if (isImported) {
      context.result({ changed: admission !== null || isServiceChanged, cluster: status.cluster, node: status.seenBy });
      const missing = peersOf(status).filter(({ links }) => links.every(({ state }) => state !== 'up'));
      terminal.print(`${status.seenBy} has joined. Nyx only observes the resources of Pacemaker.`);
      terminal.print(
        missing.length > 0
          ? marked`Next, for ${listed(missing.map(({ name }) => name))}: [[${program} invitation create]]`
          : marked`Next: [[${program} adopt]]`,
      );
      return EXIT.done;
    }
    const peers = peersOf(status).filter(isThere);
    const links = Math.min(...peers.map((peer) => peer.links.length));
    const names = [...peers.map(({ name }) => name), status.seenBy];
    terminal.print(`${listed(names)} are connected over ${counted(links, 'link')}.`);
    if (admission) {
      // The cluster's order applies, and the join has dropped any link whose network this host lacks.
      const used = peers[0]?.links ?? [];
      printLinks(
        context,
        used.map(
          ({ localAddress }) =>
            admission.offered.find((each) => each.address === localAddress) ?? { address: localAddress },
        ),
      );
      terminal.print('To change the links, see /usr/share/doc/nyx-cluster/guides/network.md');
    }
    const isKeyRotated = await retireKeys(context, timeoutMs);
    const changed = admission !== null || isServiceChanged || isKeyRotated;
    context.result({ changed, cluster: status.cluster, node: status.seenBy });
    const unfenced = status.verdict.problems.find(
      ({ code }) => code === ('NYX_CLUSTER_UNFENCED' satisfies NyxErrorCode),
    );
    if (unfenced?.nextStep) terminal.print(`No fence device is configured yet. ${unfenced.nextStep.text}`);
    else if (names.length === 2 && status.fencing.devices.length === 0 && !status.witness)
      terminal.print(
        marked`No resource starts yet. Next: [[${program} fence-device add --help]]. Or add a witness: [[${program} witness add URL]]`,
      );
    else terminal.print(terminal.styles.dim(marked`Next: [[${program} status]]`));
    return EXIT.done;
  },
};
