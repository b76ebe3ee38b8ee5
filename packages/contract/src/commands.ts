/**
 * The commands that an operator or program can send to the cluster. Any member accepts them, and they are applied in
 * the order that all members agree on.
 *
 * A rejected command results in a `NyxError` and changes nothing. An accepted command is durable on every present
 * member, but the actions that it causes (moves, fencing) may still be running; {@link ClusterCommands.settle} waits
 * for them.
 */

import { type Static, Type } from 'typebox';
import { DatabaseCommand } from './database-status.ts';
import { FailoverStep } from './failover-step.ts';
import { GrantCommand } from './grants.ts';
import { Closed, Named, Nullable } from './schema-vocabulary.ts';
import { EndSessions, PutUser, RemoveUser, SetRole } from './users.ts';

/**
 * The allowed range, in milliseconds, of the time that a node may request for an announced restart. If the node dies
 * during that time, failover is delayed until the time is up.
 */
export const RESTART_WITHIN_MIN_MS = 1000;
export const RESTART_WITHIN_MAX_MS = 600_000;

/** The requester of a change, and the reason given. */
export const Requester = Type.Object({
  by: Type.String({
    maxLength: 256,
    description: 'The name of the token, user or node that requested the change.',
  }),
  reason: Type.String({
    maxLength: 1000,
    description: 'The reason that the requester gave for the change; may be empty.',
  }),
  isSelfService: Type.Optional(
    Type.Boolean({
      description: 'A user changes their own credentials. The audit trail records that, and the event log does not.',
    }),
  ),
});
export type Requester = Static<typeof Requester>;

/** A requester, as the API passes it to the manager. */
export type Submitter = Requester & {
  /** Absent for root and for nodes. It is sent beside the requester, so it appears in no event or response. */
  readonly credential?: RemoteCredential;
};

/** The credential of a remote client, and its owner. `id` is not secret. */
export const RemoteCredential = Type.Object({
  user: Type.String(),
  kind: Type.Enum(['session', 'token', 'invitation']),
  id: Type.String(),
});
export type RemoteCredential = Static<typeof RemoteCredential>;

/** Commands that move all resources off a node are refused if that would stop a service, unless this is true. */
const StopServices = Type.Boolean({ description: 'Proceed even if a service would have no node left to run on.' });

export const ClusterCommand = Type.Union(
  [
    Type.Object({
      type: Type.Literal('standby'),
      nodes: Type.Union([Type.Array(Type.String(), { minItems: 1 }), Type.Literal('all')]),
      stopServices: StopServices,
    }),
    Type.Object({
      type: Type.Literal('unstandby'),
      nodes: Type.Union([Type.Array(Type.String(), { minItems: 1 }), Type.Literal('all')]),
    }),
    Type.Object({
      type: Type.Literal('move'),
      resource: Type.String(),
      node: Nullable(Type.String(), {
        description: 'The node to move the resource to. If null, the best node other than the current one.',
      }),
    }),
    Type.Object(
      {
        type: Type.Literal('maintenance'),
        begins: Type.Boolean({ description: 'If false, maintenance mode ends and the resources are probed again.' }),
        nodes: Type.Array(Type.String()),
        resources: Type.Array(Type.String()),
      },
      {
        description:
          'Turn maintenance mode (no starts, stops, monitoring or recovery) on or off. ' +
          'If no nodes or resources are named, turns it on for the whole cluster, or off everywhere.',
      },
    ),
    Type.Object(
      { type: Type.Literal('stop'), resource: Type.String() },
      { description: 'Stop a resource and keep it stopped until `start`, even if the configuration changes.' },
    ),
    Type.Object({ type: Type.Literal('start'), resource: Type.String() }, { description: 'Undo a `stop`.' }),
    Type.Object(
      { type: Type.Literal('restart'), resource: Type.String() },
      { description: 'Restart a resource, on the same node if possible.' },
    ),
    Type.Object(
      { type: Type.Literal('claim-promotion'), resource: Type.String(), node: Type.String() },
      {
        description:
          'Allow a resource to be promoted on only one node, because the data on the others may be outdated.',
      },
    ),
    Type.Object(
      { type: Type.Literal('release-promotion'), resource: Type.String() },
      { description: 'Undo a `claim-promotion` once the other nodes have up-to-date data.' },
    ),
    Type.Object(
      { type: Type.Literal('acknowledge'), id: Type.String(), summary: Type.String() },
      { description: 'Acknowledge a problem of the verdict. `summary` describes it in the event log.' },
    ),
    Type.Object({ type: Type.Literal('unacknowledge'), id: Type.String() }),
    Type.Object({
      type: Type.Literal('cleanup'),
      acceptDataLoss: Type.Optional(
        Type.Boolean({ description: 'Proceed even if a replica that has missed writes could be promoted.' }),
      ),
      skipsFenceDevices: Type.Optional(
        Type.Literal(true, { description: 'Keep the errors of fence devices, and any distrust of them.' }),
      ),
      resource: Nullable(Type.String(), {
        description: 'The resource whose failures are cleared. If null, all resources.',
      }),
      node: Nullable(Type.String(), {
        description: 'The node on which failures are cleared. If null, all nodes.',
      }),
    }),
    Type.Object({
      type: Type.Literal('fence'),
      node: Type.String(),
      confirm: Type.String({ description: 'The name of the node to fence, repeated as confirmation.' }),
    }),
    Type.Object(
      { type: Type.Literal('power-on'), node: Type.String(), device: Type.Optional(Type.String()) },
      { description: 'Power a fenced node on. Refused while a fencing of that node is unsettled.' },
    ),
    Type.Object(
      { type: Type.Literal('test-failover'), node: Type.String() },
      {
        description:
          'Test failover by powering a node off and on through its fence device. Refused if no other node could take over.',
      },
    ),
    Type.Object(
      { type: Type.Literal('measure-fencing'), node: Type.String(), device: Type.String() },
      { description: 'Measure a fence device by powering a node in standby off and on through it.' },
    ),
    Type.Object(
      {
        type: Type.Literal('report-failover-test'),
        node: Type.String(),
        downtimeMs: Nullable(Type.Integer({ minimum: 0 }), {
          description:
            'How long the services were down for clients during the failover test; null if that could not be measured.',
        }),
        slowest: Type.Optional(FailoverStep),
        rejoined: Type.Boolean({
          description: 'Whether the node that the failover test powered off has rejoined the cluster.',
        }),
        failure: Type.Optional(
          Type.String({ maxLength: 200, description: 'Why the failover test failed; absent if it succeeded.' }),
        ),
      },
      { description: 'Record the result of a failover test.' },
    ),
    Type.Object({
      type: Type.Literal('configure'),
      document: Type.String({ description: 'The full text of the configuration file to apply.' }),
      origin: Type.String({
        description: 'The name to use for the configuration in error messages, such as a file name.',
      }),
      base: Type.Optional(
        Type.Integer({
          minimum: 0,
          description:
            'The configuration version that this change is based on. The change is refused if the configuration has changed since.',
        }),
      ),
      isHandover: Type.Optional(Type.Literal(true, { description: 'The change may begin or end observing.' })),
    }),
    Type.Object(
      {
        type: Type.Literal('recover'),
        confirm: Type.Array(Type.String(), {
          description: 'The absent nodes that you confirm are powered off. They are treated as fenced.',
        }),
      },
      {
        description:
          'Confirm that the absent nodes are powered off, and continue without them. Refused while one of them responds on any network.',
      },
    ),
    Type.Object(
      {
        type: Type.Literal('use-local-data'),
        resources: Type.Array(Type.String(), { minItems: 1 }),
        confirm: Type.Array(Type.String(), { description: 'The absent nodes that you confirm are powered off now.' }),
      },
      {
        description:
          "Give the promotion claims of DRBD volumes to this node, and give up the absent nodes' newer writes.",
      },
    ),
    Type.Object(
      { type: Type.Literal('leave'), stopServices: StopServices },
      { description: 'Move all resources off this node and leave the cluster.' },
    ),
    Type.Object(
      {
        type: Type.Literal('announce-restart'),
        withinMs: Type.Integer({ minimum: RESTART_WITHIN_MIN_MS, maximum: RESTART_WITHIN_MAX_MS }),
      },
      {
        description:
          'Ask the peers to delay fencing this node for `withinMs` when it next becomes unreachable, because it is restarting.',
      },
    ),
    PutUser,
    RemoveUser,
    EndSessions,
    SetRole,
    ...GrantCommand.anyOf,
    ...DatabaseCommand.anyOf,
  ],
  { $id: 'ClusterCommand' },
);
export type ClusterCommand = Static<typeof ClusterCommand>;

const PLANNED = [
  'start',
  'stop',
  'restart',
  'move',
  'cleanup',
  'standby',
  'unstandby',
  'maintenance',
  'fence',
  'power-on',
  'recover',
] as const;

/** The commands that support a dry run. */
export type PlannedCommand = Extract<ClusterCommand, { type: (typeof PLANNED)[number] }>;
export const PlannedCommand = Type.Unsafe<PlannedCommand>(
  Type.Union(
    ClusterCommand.anyOf
      .filter(({ properties }) => PLANNED.some((type) => type === properties.type.const))
      .map(({ properties }) => Closed(properties)),
  ),
);

/** A request to replace the configuration: the fields of the `configure` command. */
export type ConfigurationChange = Omit<Extract<ClusterCommand, { type: 'configure' }>, 'type'>;

export const CommandAcceptance = Named('CommandAcceptance', {
  seq: Type.Integer({
    description:
      'The sequence number of the event that logs the command. Events that result from the command have it as their `cause`. If nothing changed, the number of the latest event.',
  }),
  version: Type.Integer({ description: 'The configuration version after the command.' }),
  summary: Type.String({ description: 'One sentence that says what the command changed.' }),
  mustShutDown: Type.Boolean({
    description:
      'Only for `announce-restart`: true if fencing is disabled. The node has its turn, but must shut down gracefully.',
  }),
  interruptsServices: Type.Boolean({
    description:
      'Only for `announce-restart`: true if the other nodes lose quorum, and stop resources, until this node is back.',
  }),
});
/** The acceptance as the manager reports it. The API completes it. */
export type CommandAcceptance = Pick<Static<typeof CommandAcceptance>, 'seq' | 'version' | 'summary'> & {
  readonly mustShutDown?: boolean;
  readonly interruptsServices?: boolean;
  /** The declared state already held, so there is no new version or event. */
  readonly isUnchanged?: true;
  /** The manager that has answered restarts now, so it can report no outcome. */
  readonly restartsManager?: boolean;
};

const CommandError = Type.Object({
  kind: Type.Enum(['fencing', 'not-stopped', 'not-running', 'not-restarted', 'not-moved', 'not-powered-on']),
  node: Nullable(Type.String(), { description: 'The node that was fenced without a request, or was not powered on.' }),
  resources: Type.Array(Type.String(), { description: 'The resources that missed the goal of the command.' }),
  message: Type.String(),
});
export type CommandError = Static<typeof CommandError>;

export const CommandOutcome = Named('CommandOutcome', {
  settled: Type.Boolean({
    description: 'False if the wait ended first: the timeout expired, or this node is stopping or being fenced.',
  }),
  errors: Type.Array(CommandError, {
    description: 'Why the command has failed. It has succeeded if `settled` is true and this list is empty.',
  }),
  moved: Type.Array(
    Type.Object({
      resource: Type.String(),
      from: Nullable(Type.String()),
      to: Nullable(Type.String()),
      promotion: Type.Boolean({
        description:
          'If true, the promoted role moved: `from` and `to` are the old and new node of the promoted instance.',
      }),
      removed: Type.Boolean({ description: 'The resource was removed from the configuration.' }),
    }),
    {
      description:
        'The resources whose location changed, in configuration order, followed by running resources that the command removed.',
    },
  ),
  restarted: Type.Array(Type.Object({ resource: Type.String(), on: Type.String() }), {
    description: 'The resources that were restarted on the same node.',
  }),
  blocked: Type.Array(
    Type.Object({
      resource: Type.String(),
      why: Type.String(),
      wasBefore: Type.Boolean({
        description: 'The resource was already blocked before the command, and the command did not try to start it.',
      }),
    }),
    { description: 'The resources that should be running but are not.' },
  ),
  incidents: Type.Array(Type.Object({ resource: Type.String(), message: Type.String() }), {
    description:
      'The latest incident of each resource since the command. ' +
      'An incident is a failure, or being found running or promoted on too many nodes.',
  }),
});
export type CommandOutcome = Static<typeof CommandOutcome>;
