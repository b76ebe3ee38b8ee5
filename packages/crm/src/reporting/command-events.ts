/** The summaries of accepted commands. A summary is both the reply to the client and, with its requester, an event. */
import { formatDuration } from '@nyx/foundation';
import type { Requester, TicketState } from '../contract/commands.ts';
import type { JournalKind } from '../contract/journal.ts';
import { roleOf } from '../contract/users.ts';
import { describeRequester, type EventOf, event, isOrAre, type Names, type Template } from './template.ts';

/** The parameters that the event of a command has in addition to those of its summary. */
export interface Attribution {
  /** Absent if a node gave the command itself. */
  readonly requester?: Requester;
  /** The configuration version that the command created. */
  readonly version?: number;
}

function command<Parameters = unknown>(
  text: (parameters: Parameters) => string,
  kind: JournalKind = 'command',
): Template<Parameters & Attribution> {
  return event(kind, (parameters: Parameters & Attribution) => {
    const { requester, version } = parameters;
    if (requester === undefined) return text(parameters);
    return version === undefined
      ? `${text(parameters)} (by ${describeRequester(requester)})`
      : `${text(parameters)} (version ${version}, by ${describeRequester(requester)})`;
  });
}

const TICKET_STATES: Readonly<Record<TicketState, string>> = {
  granted: 'granted',
  revoked: 'revoked',
  standby: 'in standby',
  active: 'no longer in standby',
};

const access = (scope: string): string => `the role ${roleOf({ scope })}`;

export const COMMAND_EVENTS = {
  // Only a reply. It is never logged.
  unchanged: command(() => 'unchanged: nothing needed to be done'),
  'cluster-created': command<{ node: string }>(
    ({ node }) => `the cluster was created from the configuration file of ${node}`,
    'configuration',
  ),
  'configuration-changed': command<{ origin: string }>(
    ({ origin }) => `the configuration was changed via ${origin}`,
    'configuration',
  ),
  'configuration-needs-reload': command<{ origin: string }>(
    ({ origin }) =>
      `the configuration was changed via ${origin}; to apply the new links, update the configuration file on each node and run nyxctl reload there`,
    'configuration',
  ),
  'configuration-needs-rolling-restart': command<{ origin: string; settings: Names }>(
    ({ origin, settings }) =>
      `the configuration was changed via ${origin}; to apply the change to ${settings.join(', ')}, update the configuration file and restart nyxd on one node at a time`,
    'configuration',
  ),
  'configuration-needs-full-restart': command<{ origin: string; settings: Names }>(
    ({ origin, settings }) =>
      `the configuration was changed via ${origin}; to apply the change to ${settings.join(', ')}, enable maintenance mode, update the configuration file on every node, stop nyxd on all nodes and then start it again`,
    'configuration',
  ),
  // A change that a build without the catalog proposed has only its text.
  'converted-configuration-change': command<{ text: string }>(({ text }) => text, 'configuration'),
  'converted-command': command<{ text: string }>(({ text }) => text),

  'standby-started': command<{ nodes: Names; unmanaged: Names }>(({ nodes, unmanaged }) =>
    unmanaged.length === 0
      ? `${nodes.join(', ')} ${isOrAre(nodes)} now in standby`
      : `${nodes.join(', ')} ${isOrAre(nodes)} now in standby; ${unmanaged.join(', ')} ${unmanaged.length === 1 ? 'is unmanaged and stays' : 'are unmanaged and stay'} there`,
  ),
  'standby-ended': command<{ nodes: Names }>(
    ({ nodes }) => `${nodes.join(', ')} ${isOrAre(nodes)} no longer in standby`,
  ),
  /** `targets` are nodes and resources. An empty list means the whole cluster. */
  'maintenance-started': command<{ targets: Names }>(
    ({ targets }) =>
      `${targets.length === 0 ? 'the cluster is' : `${targets.join(', ')} ${isOrAre(targets)}`} now in maintenance mode: Nyx does not start, stop or monitor the affected resources`,
  ),
  /** In `remaining`, `null` means the whole cluster. */
  'maintenance-ended': command<{ targets: Names; remaining: readonly (string | null)[] }>(({ targets, remaining }) => {
    const ended = `maintenance mode has ended for ${targets.length === 0 ? 'the whole cluster' : targets.join(', ')}`;
    return remaining.length === 0
      ? ended
      : `${ended}; still in maintenance mode: ${remaining.map((name) => name ?? 'the cluster').join(', ')}`;
  }),

  'stop-requested': command<{ resource: string }>(
    ({ resource }) => `${resource} is set to stop, and stays stopped until you start it`,
  ),
  'start-requested': command<{ resource: string; isManaged: boolean }>(({ resource, isManaged }) =>
    isManaged ? `${resource} is set to start` : `${resource} is set to start once it is managed again`,
  ),
  'restart-requested': command<{ resource: string }>(({ resource }) => `${resource} will be restarted`),
  'move-requested': command<{ resource: string; from: string; to: string | null }>(({ resource, from, to }) =>
    to === null ? `${resource} will move away from ${from}` : `${resource} will move from ${from} to ${to}`,
  ),
  'promotion-claimed': command<{ resource: string; node: string }>(
    ({ resource, node }) => `${resource} can be promoted only on ${node}: the data on the other nodes may be outdated`,
  ),
  'promotion-released': command<{ resource: string }>(
    ({ resource }) => `${resource} can be promoted on any node again`,
  ),
  'failures-cleared': command<{ resource: string | null; node: string | null }>(({ resource, node }) => {
    const where = node === null ? '' : ` on ${node}`;
    return resource === null
      ? `cleared the failures of all resources${where}; Nyx probes them again`
      : `cleared the failures of ${resource}${where}; Nyx probes it again`;
  }),
  'ticket-changed': command<{ ticket: string; state: TicketState }>(
    ({ ticket, state }) => `ticket ${ticket} is ${TICKET_STATES[state]}`,
  ),

  'fencing-requested': command<{ node: string }>(({ node }) => `fencing of ${node} was requested`),
  'power-off-confirmed': command<{ nodes: Names }>(
    ({ nodes }) =>
      `an operator confirmed that ${nodes.join(' and ')} ${isOrAre(nodes)} powered off, which counts as fencing`,
  ),
  'recovery-confirmed': command(
    () => 'the cluster continues without the missing nodes: an operator confirmed that they are powered off',
  ),
  'resync-requested': command(
    () => 'the cluster managers with an inconsistent state are restarting; resources keep running',
  ),
  'node-leaving': command<{ node: string }>(
    ({ node }) => `${node} is leaving the cluster; its resources move away first`,
  ),
  /** `interrupted` are the resources that stop because the other nodes lose quorum. */
  'node-restarting': command<{ node: string; withinMs: number; interrupted: Names }>(
    ({ node, withinMs, interrupted }) => {
      const restart = `${node} is restarting and expects to rejoin within ${formatDuration(withinMs)}`;
      return interrupted.length === 0
        ? restart
        : `${restart}; without its vote the cluster loses quorum, which interrupts ${interrupted.join(', ')} until ${node} rejoins`;
    },
  ),

  'failover-test-started': command<{ node: string }>(
    ({ node }) => `failover test started: ${node} will be power-cycled`,
  ),
  'failover-test-failed': command<{ node: string; reason: string }>(
    ({ node, reason }) => `the failover test of ${node} failed: ${reason}`,
  ),
  'failover-test-finished': command<{ node: string; downtimeMs: number | null; slowest: string; isBack: boolean }>(
    ({ node, downtimeMs, slowest, isBack }) =>
      [
        `the failover test of ${node} finished: the downtime ${downtimeMs === null ? 'is unknown' : `was ${formatDuration(downtimeMs)}`}`,
        ...(slowest === '' ? [] : [`the slowest step was ${slowest}`]),
        ...(isBack ? [] : [`${node} has not rejoined yet`]),
      ].join('; '),
  ),

  'user-created': command<{ name: string; scope: string }>(
    ({ name, scope }) => `user ${name} was created with ${access(scope)}`,
  ),
  'user-updated': command<{ name: string; scope: string }>(
    ({ name, scope }) => `user ${name} has a new password and ${access(scope)}`,
  ),
  'user-deleted': command<{ name: string }>(({ name }) => `user ${name} was deleted`),
  'user-signed-out': command<{ name: string }>(({ name }) => `user ${name} was signed out of all sessions`),
  'user-role-changed': command<{ name: string; role: string }>(
    ({ name, role }) => `user ${name} now has the role ${role}`,
  ),
  'token-created': command<{ name: string; user: string; role: string }>(
    ({ name, user, role }) => `token ${name} was created for ${user} with the role ${role}`,
  ),
  'tokens-imported': command<{ count: number }>(
    ({ count }) => `the API tokens of one node became valid on all nodes, ${count} in total`,
  ),
  'token-revoked': command<{ name: string }>(({ name }) => `token ${name} was revoked`),
  'invitation-created': command<{ id: string }>(({ id }) => `invitation ${id} was created`),
  'invitation-used': command<{ id: string; node: string }>(({ id, node }) => `invitation ${id} was used by ${node}`),
  'invitation-withdrawn': command<{ id: string }>(({ id }) => `invitation ${id} was withdrawn`),
};

/** What an accepted command has changed. */
export type CommandSummary = EventOf<typeof COMMAND_EVENTS>;

/** Returns the event that logs a command: its summary with the requester and, if it created one, the version. */
export const attributed = ({ code, parameters }: CommandSummary, attribution: Attribution): CommandSummary =>
  ({ code, parameters: { ...parameters, ...attribution } }) as CommandSummary;

export const PENDING_CHANGE_EVENTS = {
  'change-awaits-fencing': event<{ node: string | null; change: CommandSummary; requester: Requester }>(
    'command',
    ({ node, change, requester }) =>
      `${node ?? 'a lost node'} must be fenced before this change applies: ${COMMAND_EVENTS[change.code].text(change.parameters as never)} (by ${describeRequester(requester)})`,
  ),
};
