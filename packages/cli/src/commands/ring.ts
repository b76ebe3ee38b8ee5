/**
 * `ring`, `links`, `quorum` and `groups`: show the state of a node's ring process (the membership layer).
 *
 * Locally, these commands use the ring socket, which works even if the manager is down. With `--url` they use the API.
 */

import { type RingReading, ringReading } from '@nyx/contract/ring-reading';
import { describeDuration, describeRoundTrip, listedInFull, printable } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import type { Command, CommandContext } from '../command.ts';
import { watchUntilAborted } from '../connection/registry-access.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { onScreen, paint } from '../screens/repaint.ts';
import { formatTable } from '../screens/table.ts';
import { hangingText } from '../screens/text.ts';
import { showResult } from '../terminal/output.ts';

const LABEL_WIDTH = 11;

const fact = (context: CommandContext, label: string, text: string): string[] =>
  hangingText(label.padEnd(LABEL_WIDTH), printable(text), context.terminal.columns);

/**
 * Describes recent event loop stalls. After a stall, this node waits longer before it suspects a peer, because the
 * delay may be its own.
 */
function stallsText({ stalls, suspicionTimeoutMs, timing }: RingReading): string {
  const [newest] = stalls;
  const widened =
    suspicionTimeoutMs > timing.suspicionTimeoutMs
      ? `; suspicion timeout temporarily raised to ${Math.round(suspicionTimeoutMs)} ms`
      : '';
  if (newest === undefined) return `none${widened}`;
  const longest = Math.max(...stalls.map((stall) => stall.stallMs));
  return `${stalls.length}, longest ${describeDuration(longest)}, most recent ${describeDuration(newest.endedMsAgo)} ago${widened}`;
}

function watchdogText({ watchdog }: RingReading): string {
  if (watchdog.state === 'unusable') return `no: ${watchdog.reason}`;
  const timeout = describeDuration(watchdog.timeoutMs ?? 0);
  return watchdog.state === 'fed'
    ? `fed, timeout ${timeout}`
    : `not fed, so the watchdog will reset this host: ${watchdog.reason}`;
}

function trafficText({ statistics }: RingReading): string {
  const { datagramsSent, datagramsReceived, messagesDelivered, gathers, sendErrors } = statistics;
  const errors = Object.entries(sendErrors).map(([code, count]) => `, ${count} failed with ${code}`);
  return (
    `${datagramsSent} datagrams sent${errors.join('')}, ${datagramsReceived} received, ` +
    `${messagesDelivered} messages delivered, ${gathers} membership rounds`
  );
}

function clientsText({ statistics }: RingReading): string {
  const { clients, clientsGone, refusals } = statistics;
  const counted = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .map(([what, count]) => `${count} ${what}`)
      .join(', ');
  const gone = counted(clientsGone);
  const refused = counted(refusals);
  return `${clients.length} connected${gone && `; disconnected: ${gone}`}${refused && `; refused: ${refused}`}`;
}

function guardText({ membership }: RingReading, node: number): string {
  const guard = membership.guards.find((each) => each.node === node);
  return guard ? `timeout ${describeDuration(guard.watchdogTimeoutMs)}` : '-';
}

function supervisedLines(context: CommandContext, { supervised }: RingReading): string[] {
  if (supervised.length === 0) return [];
  const rows = supervised.map((each) => [
    printable(each.name),
    each.phase,
    describeDuration(each.changedMsAgo),
    each.recovery,
    String(each.instance),
    printable(each.reason),
  ]);
  const heading = ['SUPERVISED', 'STATE', 'SINCE', 'RECOVERY', 'RESTARTS', 'LAST FAILURE'];
  return ['', ...formatTable(heading, rows, context.terminal)];
}

function ringLines(context: CommandContext, ring: RingReading): string[] {
  const { configuration, absent, self } = ring.membership;
  const { timing, realtime, manager } = ring;
  const rows = [
    ...configuration.members.map((member) => [
      String(member.node),
      member.name,
      member.node === self.node ? 'member, this node' : 'member',
      guardText(ring, member.node),
    ]),
    ...absent.map((peer) => [String(peer.node), peer.name, peer.state, guardText(ring, peer.node)]),
  ];
  const drops = Object.entries(ring.drops).filter(([, count]) => count > 0);
  return [
    ...fact(context, 'Cluster', ring.cluster),
    ...fact(
      context,
      'Ring',
      `${configuration.ring.seq} (representative: node ${configuration.ring.representative}), ${ring.state}`,
    ),
    ...fact(
      context,
      'Timing',
      `${timing.profile}: heartbeat every ${timing.heartbeatIntervalMs} ms, suspicion after ${timing.suspicionTimeoutMs} ms, ` +
        `token ${timing.tokenTimeoutMs} ms`,
    ),
    ...ring.differingTimings.flatMap(({ peer, heartbeatIntervalMs, suspicionTimeoutMs }) =>
      fact(context, '', `${peer}: heartbeat every ${heartbeatIntervalMs} ms, suspicion after ${suspicionTimeoutMs} ms`),
    ),
    ...fact(context, 'Stalls', stallsText(ring)),
    ...fact(context, 'Realtime', realtime.active ? 'yes' : `no: ${realtime.reason}`),
    ...fact(context, 'Watchdog', watchdogText(ring)),
    ...fact(context, 'Traffic', trafficText(ring)),
    ...fact(context, 'Clients', clientsText(ring)),
    ...fact(
      context,
      'Manager',
      manager.reason === ''
        ? manager.state
        : `${manager.state}${manager.state === 'up' ? ', last failure' : ''}: ${manager.reason}`,
    ),
    ...fact(
      context,
      'Refused',
      drops.length === 0 ? 'no datagrams' : drops.map(([why, count]) => `${count} ${why}`).join(', '),
    ),
    ...ring.refusedPeers.flatMap(({ peer, reason }) => fact(context, '', `${peer}: ${reason}`)),
    '',
    ...formatTable(['ID', 'NODE', 'STATE', 'WATCHDOG'], rows, context.terminal),
    ...supervisedLines(context, ring),
  ];
}

const UNICAST_REASONS = {
  unverified: 'multicast not verified',
  failed: 'multicast failed',
  'disabled-on-peer': 'peer has no multicast',
} as const;

/** Names the configured transport, and each link that uses unicast instead of multicast. */
function transportLines(context: CommandContext, { links }: RingReading): string[] {
  const groups = [...new Set(links.flatMap(({ multicast }) => multicast?.group ?? []))];
  const fallbacks = links.flatMap(({ peer, link, multicast }) =>
    multicast && multicast.state !== 'active'
      ? [`link ${link} to ${peer}: unicast (${UNICAST_REASONS[multicast.state]})`]
      : [],
  );
  return [
    ...fact(context, 'Transport', groups.length === 0 ? 'unicast' : `multicast to ${listedInFull(groups)}`),
    ...fallbacks.flatMap((text, index) => fact(context, index === 0 ? 'Except' : '', text)),
  ];
}

function linkLines(context: CommandContext, ring: RingReading): string[] {
  const rows = ring.links.map((link) => [
    link.peer,
    String(link.link),
    link.state,
    describeDuration(link.changedMsAgo),
    link.roundTripUs === null ? '-' : describeRoundTrip(link.roundTripUs),
    String(link.flaps),
    `${link.localAddress} → ${link.peerAddress}`,
  ]);
  return [
    ...formatTable(['PEER', 'LINK', 'STATE', 'SINCE', 'ROUND TRIP', 'FLAPS', 'PATH'], rows, context.terminal),
    '',
    ...transportLines(context, ring),
  ];
}

function quorumLines(context: CommandContext, ring: RingReading): string[] {
  const { quorate, votes, expectedVotes, twoNode, waitForAll, waitingFor, reason } = ring.membership.quorum;
  const rules = [...(twoNode ? ['two-node'] : []), ...(waitForAll ? ['wait-for-all'] : [])];
  return [
    ...fact(context, 'Quorum', `${quorate ? 'quorate' : 'not quorate'}: ${printable(reason)}`),
    ...fact(context, 'Votes', `${votes} of ${expectedVotes}`),
    ...fact(context, 'Rules', rules.length === 0 ? 'majority' : listedInFull(rules)),
    ...(waitingFor.length === 0 ? [] : fact(context, 'Waiting on', listedInFull(waitingFor))),
  ];
}

function groupLines(context: CommandContext, ring: RingReading): string[] {
  const { configuration, absent } = ring.membership;
  const names = new Map([...configuration.members, ...absent].map(({ node, name }) => [node, name as string]));
  const rows = ring.groups.flatMap(({ group, members }) =>
    members.map(({ node, client }, index) => [
      index === 0 ? printable(group) : '',
      names.get(node) ?? String(node),
      String(client),
    ]),
  );
  const { terminal } = context;
  const groupTable =
    rows.length === 0
      ? ['No client has joined a process group.']
      : formatTable(['GROUP', 'NODE', 'CLIENT'], rows, terminal);
  const clients = ring.statistics.clients.filter((client) => client.groups.length > 0);
  if (clients.length === 0) return groupTable;
  const clientRows = clients.map(({ client, multicasts, unreadBytes, throttled }) => [
    String(client),
    String(multicasts),
    String(unreadBytes),
    throttled ? 'throttled' : 'free',
  ]);
  return [...groupTable, '', ...formatTable(['LOCAL CLIENT', 'SENT', 'UNREAD BYTES', 'SENDING'], clientRows, terminal)];
}

/** Prints each new ring status until the user presses Ctrl-C or the ring process exits. */
function watchRing(
  context: CommandContext,
  asJson: boolean,
  lines: (context: CommandContext, ring: RingReading) => string[],
  json: (ring: RingReading) => unknown,
): Promise<ExitCode> {
  const { terminal, signal } = context;
  const follow = (statuses: AsyncIterable<RingReading>) =>
    onScreen(terminal, asJson, async () => {
      try {
        for await (const ring of statuses) {
          if (asJson) context.emit(json(ring));
          else paint(terminal, lines(context, ring));
        }
      } catch (error) {
        if (!signal.aborted) throw error;
      }
      return EXIT.done;
    });
  if (!context.isRemote)
    return context.withRing((client) =>
      follow(statusesOf({ registry: client.registry, status: () => client.status().then(ringReading) }, signal)),
    );
  const { registry, ring: status } = context.api();
  return follow(statusesOf({ registry, status }, signal));
}

/** Yields the status now and after each sample of the statistics. The uptime is the key that changes in every sample. */
async function* statusesOf(
  node: Pick<RingClient, 'registry'> & { status(): Promise<RingReading> },
  signal: AbortSignal,
): AsyncIterable<RingReading> {
  yield await node.status();
  for await (const _update of await watchUntilAborted(node.registry, 'stats.uptime-ms', signal))
    yield await node.status();
}

function ringCommand(
  lines: (context: CommandContext, ring: RingReading) => string[],
  json: (ring: RingReading) => unknown,
): Command {
  return {
    argumentsUsage: '',
    options: {
      watch: { help: 'Refresh every second until Ctrl-C' },
    },
    details: [
      'Queries the local ring process directly, so it works while the manager is down. With --url, queries the remote API.',
    ],
    examples: [],
    async run(context, _given, options) {
      if (options.has('watch')) return watchRing(context, options.has('json'), lines, json);
      const ring = context.isRemote ? await context.api().ring() : ringReading(await context.ringStatus());
      return showResult(context, json(ring), lines(context, ring));
    },
  };
}

export const ring: Command = ringCommand(ringLines, (status) => status);
export const links: Command = ringCommand(linkLines, (status) => ({ links: status.links }));
export const quorum: Command = ringCommand(quorumLines, (status) => status.membership.quorum);
export const groups: Command = ringCommand(groupLines, (status) => ({ groups: status.groups }));
