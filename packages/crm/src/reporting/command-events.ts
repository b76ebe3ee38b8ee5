/** The summaries of accepted commands. A summary is both the reply to the client and, with its requester, an event. */

import { describeFailoverStep, describeRole, type FailoverStep, type JournalKind, type Requester } from '@nyx/contract';
import { describeDuration, durationInWords, joinClauses, listed, listedInFull, quoted, t } from '@nyx/foundation';
import {
  type EventOf,
  event,
  isOrAre,
  type Names,
  ofCluster,
  ofInstance,
  ofMove,
  ofNode,
  ofNodes,
  ofResource,
  type Subjects,
  type Template,
} from './template.ts';

/** The parameters that the event of a command has in addition to those of its summary. */
export interface Attribution {
  /** Absent if a node gave the command itself. */
  readonly requester?: Requester;
  /** The configuration version that the command created. */
  readonly version?: number;
}

function command<Parameters = unknown>(
  text: (parameters: Parameters) => string,
  subjects: Template<Parameters>['subjects'],
  kind: JournalKind = 'command',
): Template<Parameters & Attribution> {
  return event(
    kind,
    (parameters: Parameters & Attribution) => {
      const { requester, version } = parameters;
      return requester === undefined ? text(parameters) : withRequester(text(parameters), requester, version);
    },
    subjects,
  );
}

function withRequester(summary: string, { by, reason }: Requester, version?: number): string {
  if (version === undefined)
    return reason === '' ? t`${summary} (by ${by})` : t`${summary} (by ${by}: ${quoted(reason)})`;
  return reason === ''
    ? t`${summary} (version ${version}, by ${by})`
    : t`${summary} (version ${version}, by ${by}: ${quoted(reason)})`;
}

export const COMMAND_EVENTS = {
  // Only a reply. It is never logged.
  unchanged: command(() => t`unchanged: nothing needed to be done`, ofCluster),
  'cluster-created': command<{ node: string }>(
    ({ node }) => t`the cluster was created from the configuration file of ${node}`,
    ofNode,
    'configuration',
  ),
  'cluster-restored': command<{ origin: string }>(
    ({ origin }) => t`the cluster was restored from the backup in ${origin}`,
    ofCluster,
    'configuration',
  ),
  'configuration-changed': command<{ origin: string }>(
    ({ origin }) => t`the configuration was changed via ${origin}`,
    ofCluster,
    'configuration',
  ),
  'configuration-needs-reload': command<{ origin: string }>(
    ({ origin }) =>
      t`the configuration was changed via ${origin}; to apply the new links, enable maintenance mode, update the configuration file on every node, stop nyxd on all nodes and then start it again`,
    ofCluster,
    'configuration',
  ),
  'configuration-needs-rolling-restart': command<{ origin: string; settings: Names }>(
    ({ origin, settings }) =>
      t`the configuration was changed via ${origin}; to apply the change to ${listedInFull(settings)}, update the configuration file and restart nyxd on one node at a time`,
    ofCluster,
    'configuration',
  ),
  'configuration-needs-full-restart': command<{ origin: string; settings: Names }>(
    ({ origin, settings }) =>
      t`the configuration was changed via ${origin}; to apply the change to ${listedInFull(settings)}, enable maintenance mode, update the configuration file on every node, stop nyxd on all nodes and then start it again`,
    ofCluster,
    'configuration',
  ),

  'standby-started': command<{ nodes: Names; unmanaged: Names }>(
    ({ nodes, unmanaged }) =>
      unmanaged.length === 0
        ? t`${listed(nodes)} ${isOrAre(nodes)} now in standby`
        : t`${listed(nodes)} ${isOrAre(nodes)} now in standby; ${listed(unmanaged)} ${isOrAre(unmanaged)} unmanaged and ${unmanaged.length === 1 ? 'stays' : 'stay'} there`,
    ofNodes,
  ),
  'standby-ended': command<{ nodes: Names }>(
    ({ nodes }) => t`${listed(nodes)} ${isOrAre(nodes)} no longer in standby`,
    ofNodes,
  ),
  /** `targets` are nodes and resources. An empty list means the whole cluster. */
  'maintenance-started': command<{ targets: Names }>(
    ({ targets }) =>
      targets.length === 0
        ? t`the cluster is now in maintenance mode: Nyx does not start, stop or monitor the affected resources`
        : t`${listed(targets)} ${isOrAre(targets)} now in maintenance mode: Nyx does not start, stop or monitor the affected resources`,
    ({ targets }) => ({ nodes: targets, resources: targets }),
  ),
  /** In `remaining`, `null` means the whole cluster. */
  'maintenance-ended': command<{ targets: Names; remaining: readonly (string | null)[] }>(
    ({ targets, remaining }) => {
      const ended = t`maintenance mode has ended for ${targets.length === 0 ? t`the whole cluster` : listed(targets)}`;
      return remaining.length === 0
        ? ended
        : t`${ended}; still in maintenance mode: ${listed(remaining.map((name) => name ?? t`the cluster`))}`;
    },
    ({ targets }) => ({ nodes: targets, resources: targets }),
  ),

  'stop-requested': command<{ resource: string }>(
    ({ resource }) => t`${resource} is set to stop, and stays stopped until you start it`,
    ofResource,
  ),
  'start-requested': command<{ resource: string; isManaged: boolean }>(
    ({ resource, isManaged }) =>
      isManaged ? t`${resource} is set to start` : t`${resource} is set to start once it is managed again`,
    ofResource,
  ),
  'restart-requested': command<{ resource: string }>(
    ({ resource }) => t`a restart of ${resource} was requested`,
    ofResource,
  ),
  'move-requested': command<{ resource: string; from: string; to: string | null }>(
    ({ resource, from, to }) =>
      to === null ? t`${resource} will move away from ${from}` : t`${resource} will move from ${from} to ${to}`,
    ofMove,
  ),
  'promotion-claimed': command<{ resource: string; node: string }>(
    ({ resource, node }) => t`${resource} can be promoted only on ${node}: the data on the other nodes may be outdated`,
    ofInstance,
  ),
  'local-data-chosen': command<{ resources: readonly string[]; node: string }>(
    ({ resources, node }) =>
      t`the cluster continues with the data of ${listed(resources)} on ${node}, without any newer writes on other nodes`,
    ({ node, resources }) => ({ nodes: [node], resources }),
  ),
  'database-alone': command<{ resource: string; node: string }>(
    ({ resource, node }) => t`the cluster relies only on the copy of ${resource} on ${node}`,
    ofInstance,
  ),
  'database-replica-connected': command<{ resource: string; node: string }>(
    ({ resource, node }) => t`the replica of ${resource} on ${node} has connected, and is catching up`,
    ofInstance,
  ),
  'database-replica-current': command<{ resource: string; node: string }>(
    ({ resource, node }) => t`the replica of ${resource} on ${node} is current`,
    ofInstance,
  ),
  'database-primary-chosen': command<{ resource: string; node: string }>(
    ({ resource, node }) => t`${resource} continues with the data on ${node}`,
    ofInstance,
  ),
  'database-rebuild-requested': command<{ resource: string; node: string }>(
    ({ resource, node }) => t`${node} gets a new copy of ${resource}`,
    ofInstance,
  ),
  'database-rebuilt': command<{ resource: string; node: string; isDone: boolean }>(
    ({ resource, node, isDone }) =>
      isDone ? t`${node} has a new copy of ${resource}` : t`the rebuild of ${resource} on ${node} has failed`,
    ofInstance,
  ),
  'promotion-released': command<{ resource: string }>(
    ({ resource }) => t`${resource} can be promoted on any node again`,
    ofResource,
  ),
  'failures-cleared': command<{ resource: string | null; node: string | null }>(({ resource, node }) => {
    if (resource === null) {
      return node === null
        ? t`cleared the failures of all resources; Nyx probes them again`
        : t`cleared the failures of all resources on ${node}; Nyx probes them again`;
    }
    return node === null
      ? t`cleared the failures of ${resource}; Nyx probes it again`
      : t`cleared the failures of ${resource} on ${node}; Nyx probes it again`;
  }, ofInstance),
  'problem-acknowledged': command<{ id: string; summary: string }>(
    ({ id, summary }) => t`acknowledged ${id}: ${summary}`,
    ofCluster,
  ),
  'acknowledgment-withdrawn': command<{ id: string; summary: string }>(
    ({ id, summary }) => t`withdrew the acknowledgment of ${id}: ${summary}`,
    ofCluster,
  ),
  'acknowledgment-ended': command<{ id: string; summary: string }>(
    ({ id, summary }) => t`the acknowledgment of ${id} ended, because this problem has changed or ended: ${summary}`,
    ofCluster,
  ),

  'fencing-requested': command<{ node: string }>(({ node }) => t`fencing of ${node} was requested`, ofNode),
  'power-off-confirmed': command<{ nodes: Names }>(
    ({ nodes }) =>
      t`an operator confirmed that ${listed(nodes)} ${isOrAre(nodes)} powered off, which counts as fencing`,
    ofNodes,
  ),
  'recovery-confirmed': command(
    () => t`the cluster continues without the missing nodes: an operator confirmed that they are powered off`,
    ofCluster,
  ),
  'resync-requested': command(
    () => t`the cluster managers with an inconsistent state are restarting; resources keep running`,
    ofCluster,
  ),
  'node-leaving': command<{ node: string }>(
    ({ node }) => t`${node} is leaving the cluster; its resources move away first`,
    ofNode,
  ),
  /** `interrupted` are the resources that stop because the other nodes lose quorum. */
  'node-restarting': command<{ node: string; withinMs: number; interrupted: Names }>(
    ({ node, withinMs, interrupted }) => {
      const restart = t`${node} is restarting and expects to rejoin within ${durationInWords(withinMs)}`;
      return interrupted.length === 0
        ? restart
        : t`${restart}; without its vote the cluster loses quorum, which interrupts ${listed(interrupted)} until ${node} rejoins`;
    },
    ({ node, interrupted }) => ({ nodes: [node], resources: interrupted }),
  ),

  'power-on-requested': command<{ node: string; device: string }>(
    ({ node, device }) => t`${node} will be powered on using ${device}`,
    ofNode,
  ),
  'failover-test-started': command<{ node: string }>(
    ({ node }) => t`failover test started: ${node} will be power-cycled`,
    ofNode,
  ),
  'measurement-started': command<{ node: string; device: string }>(
    ({ node, device }) => t`${node} will be power-cycled to measure ${device}`,
    ofNode,
  ),
  'failover-test-failed': command<{ node: string; reason: string }>(
    ({ node, reason }) => t`the failover test of ${node} failed: ${reason}`,
    ofNode,
  ),
  'failover-test-finished': command<{
    node: string;
    downtimeMs: number | null;
    slowest: FailoverStep | null;
    rejoined: boolean;
  }>(
    ({ node, downtimeMs, slowest, rejoined }) =>
      joinClauses([
        downtimeMs === null
          ? t`the failover test of ${node} finished: the downtime is unknown`
          : t`the failover test of ${node} finished: the downtime was ${describeDuration(downtimeMs)}`,
        ...(slowest === null ? [] : [t`the slowest step was ${describeFailoverStep(slowest)}`]),
        ...(rejoined ? [] : [t`${node} has not rejoined yet`]),
      ]),
    ofNode,
  ),

  'user-created': command<{ name: string; role: string }>(
    ({ name, role }) => t`user ${name} was created with the role ${describeRole(role)}`,
    ofCluster,
  ),
  'user-updated': command<{ name: string; role: string }>(
    ({ name, role }) => t`user ${name} has a new password and the role ${describeRole(role)}`,
    ofCluster,
  ),
  'user-password-cleared': command<{ name: string }>(
    ({ name }) => t`user ${name} has no password, because it was changed on both sides`,
    ofCluster,
  ),
  'user-deleted': command<{ name: string }>(({ name }) => t`user ${name} was deleted`, ofCluster),
  'user-signed-out': command<{ name: string }>(({ name }) => t`user ${name} was signed out of all sessions`, ofCluster),
  'user-role-changed': command<{ name: string; role: string }>(
    ({ name, role }) => t`user ${name} now has the role ${describeRole(role)}`,
    ofCluster,
  ),
  'token-created': command<{ name: string; user: string; role: string }>(
    ({ name, user, role }) => t`token ${name} was created for ${user} with the role ${describeRole(role)}`,
    ofCluster,
  ),
  'token-revoked': command<{ name: string }>(({ name }) => t`token ${name} was revoked`, ofCluster),
  'invitation-created': command<{ id: string }>(({ id }) => t`invitation ${id} was created`, ofCluster),
  'replacement-invited': command<{ id: string; node: string }>(
    ({ id, node }) => t`invitation ${id} was created to replace the host of ${node}`,
    ofNode,
  ),
  'invitation-used': command<{ id: string; node: string }>(
    ({ id, node }) => t`invitation ${id} was used by ${node}`,
    ofNode,
  ),
  'invitation-withdrawn': command<{ id: string }>(({ id }) => t`invitation ${id} was withdrawn`, ofCluster),
};

/** What an accepted command has changed. */
export type CommandSummary = EventOf<typeof COMMAND_EVENTS>;

/** Returns the event that logs a command: its summary with the requester and, if it created one, the version. */
export const attributed = ({ code, parameters }: CommandSummary, attribution: Attribution): CommandSummary =>
  ({ code, parameters: { ...parameters, ...attribution } }) as CommandSummary;

function ofChange({ node, change }: { node: string | null; change: CommandSummary }): Subjects {
  const { nodes = [], resources = [] } = COMMAND_EVENTS[change.code].subjects(change.parameters as never, {});
  return { nodes: [node, ...nodes], resources };
}

export const PENDING_CHANGE_EVENTS = {
  'revocation-merged': event<{ node: string; change: CommandSummary }>(
    'divergence',
    ({ node, change }) =>
      t`the revocations of ${node} were merged: ${COMMAND_EVENTS[change.code].text(change.parameters as never)}`,
    ofChange,
  ),
  'change-awaits-fencing': event<{ node: string | null; change: CommandSummary; requester: Requester }>(
    'command',
    ({ node, change, requester }) =>
      withRequester(
        t`${node ?? t`a lost node`} must be fenced before this change applies: ${COMMAND_EVENTS[change.code].text(change.parameters as never)}`,
        requester,
      ),
    ofChange,
  ),
};
