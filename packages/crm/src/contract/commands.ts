/**
 * The commands that an operator or program can send to the cluster. Any member accepts them, and they are applied in
 * the order that all members agree on.
 *
 * A rejected command results in a `NyxError` and changes nothing. An accepted command is durable on every present
 * member, but the actions that it causes (moves, fencing) may still be running; {@link ClusterCommands.settle} waits
 * for them.
 */
import { type Static, Type } from 'typebox';
import { EndSessions, PutUser, RemoveUser } from './users.ts';

/**
 * The allowed range for an announced restart, in milliseconds. If the node dies meanwhile, failover is delayed by that
 * time.
 */
export const RESTART_WITHIN_MIN_MS = 1000;
export const RESTART_WITHIN_MAX_MS = 600_000;

/** The requester of a change, and the reason given. */
export const Requester = Type.Object({
  by: Type.String({
    maxLength: 256,
    description: 'The name of a token, of a user of the node, or of the node itself.',
  }),
  reason: Type.String({ maxLength: 1000, description: 'In their own words; may be empty.' }),
});
export type Requester = Static<typeof Requester>;

/**
 * The states that a ticket can be set to. A ticket in standby stays granted, but its dependent resources are stopped.
 */
export const TicketState = Type.Union([
  Type.Literal('granted'),
  Type.Literal('revoked'),
  Type.Literal('standby'),
  Type.Literal('active', { description: 'No longer in standby.' }),
]);
export type TicketState = Static<typeof TicketState>;

/** Commands that move all resources off a node are refused if that would stop a service, unless this is true. */
const StopServices = Type.Boolean({ description: 'Go on although a service would then run nowhere.' });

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
      node: Type.Union([Type.String(), Type.Null()], {
        description: 'Null: away from where it is, to the best other node.',
      }),
    }),
    Type.Object(
      {
        type: Type.Literal('maintenance'),
        begins: Type.Boolean({ description: 'False: it ends, and what was left alone is looked at anew.' }),
        nodes: Type.Array(Type.String()),
        resources: Type.Array(Type.String()),
      },
      {
        description:
          'Start, stop, watch and repair nothing. Where nothing is named: the cluster, or the end of everything.',
      },
    ),
    Type.Object(
      { type: Type.Literal('stop'), resource: Type.String() },
      { description: 'Stop a resource and keep it stopped until a `start`, whatever else is changed.' },
    ),
    Type.Object({ type: Type.Literal('start'), resource: Type.String() }, { description: 'End a `stop`.' }),
    Type.Object(
      { type: Type.Literal('restart'), resource: Type.String() },
      { description: 'Stop a resource and start it again, where it was if that can run it.' },
    ),
    Type.Object(
      { type: Type.Literal('claim-promotion'), resource: Type.String(), node: Type.String() },
      { description: 'Promote a resource on one node alone, because the data of the others may be older.' },
    ),
    Type.Object(
      { type: Type.Literal('release-promotion'), resource: Type.String() },
      { description: 'End a `claim-promotion`: the others have the data.' },
    ),
    Type.Object(
      { type: Type.Literal('ticket'), ticket: Type.String(), state: TicketState },
      {
        description: 'Bring a ticket of the configuration into a state: what it allows runs only while it is granted.',
      },
    ),
    Type.Object({
      type: Type.Literal('cleanup'),
      resource: Type.Union([Type.String(), Type.Null()], { description: 'Null: every resource.' }),
      node: Type.Union([Type.String(), Type.Null()], { description: 'Null: on every node.' }),
    }),
    Type.Object({
      type: Type.Literal('fence'),
      node: Type.String(),
      confirm: Type.String({ description: 'The name of the node once more.' }),
    }),
    Type.Object(
      { type: Type.Literal('rehearse'), node: Type.String() },
      {
        description:
          'Switch a node off through its fence device and on again, to see that others take over. Refused where none could.',
      },
    ),
    Type.Object(
      {
        type: Type.Literal('report-rehearsal'),
        node: Type.String(),
        awayMs: Type.Union([Type.Integer({ minimum: 0 }), Type.Null()], {
          description: 'For how long clients were without the services; null where nobody could measure it.',
        }),
        slowest: Type.String({ maxLength: 200, description: 'What took longest, in words; may be empty.' }),
        isBack: Type.Boolean({ description: 'Whether the node takes part again.' }),
        failure: Type.Optional(Type.String({ maxLength: 200, description: 'Why it has failed, if it has.' })),
      },
      { description: 'Remember what came of a rehearsal.' },
    ),
    Type.Object({
      type: Type.Literal('configure'),
      document: Type.String({ description: 'The whole configuration file.' }),
      origin: Type.String({ description: 'What to call the document in error messages, such as a file name.' }),
      base: Type.Optional(
        Type.Integer({
          minimum: 0,
          description: 'The version from which it was made: refused where another document has come into force since.',
        }),
      ),
    }),
    Type.Object(
      {
        type: Type.Literal('recover'),
        confirm: Type.Array(Type.String(), { description: 'The names of the absent nodes that are awaited.' }),
      },
      {
        description:
          'Go on without the absent nodes that are awaited: a person has seen that they are off. Refused while one of them answers on any network.',
      },
    ),
    Type.Object(
      { type: Type.Literal('leave'), stopServices: StopServices },
      { description: 'Move everything off this node and leave the cluster.' },
    ),
    Type.Object(
      {
        type: Type.Literal('announce-restart'),
        withinMs: Type.Integer({ minimum: RESTART_WITHIN_MIN_MS, maximum: RESTART_WITHIN_MAX_MS }),
      },
      { description: 'Ask the peers not to isolate this node for so long after its next silence: it will be back.' },
    ),
    PutUser,
    RemoveUser,
    EndSessions,
  ],
  { $id: 'ClusterCommand' },
);
export type ClusterCommand = Static<typeof ClusterCommand>;

const PLANNED = ['start', 'stop', 'restart', 'maintenance', 'recover'] as const;

/** The commands that support a dry run. */
export type PlannedCommand = Extract<ClusterCommand, { type: (typeof PLANNED)[number] }>;
export const PlannedCommand = Type.Unsafe<PlannedCommand>(
  Type.Union(
    ClusterCommand.anyOf
      .filter(({ properties }) => PLANNED.some((type) => type === properties.type.const))
      .map(({ properties }) => Type.Object(properties, { additionalProperties: false })),
  ),
);

/** A request to replace the configuration: the fields of the `configure` command. */
export type ConfigurationChange = Omit<Extract<ClusterCommand, { type: 'configure' }>, 'type'>;

export const CommandAcceptance = Type.Object(
  {
    seq: Type.Integer({ description: 'The journal entry of the command: what follows from it names it as its cause.' }),
    version: Type.Integer({ description: 'The version of the configuration after it.' }),
    summary: Type.String({ description: 'One sentence that says what was changed.' }),
    interruptsServices: Type.Optional(
      Type.Boolean({
        description:
          'Only for `announce-restart`: true if the other nodes lose quorum, and stop resources, until this node is back.',
      }),
    ),
  },
  { $id: 'CommandAcceptance', additionalProperties: false },
);
export type CommandAcceptance = Static<typeof CommandAcceptance>;

export const CommandOutcome = Type.Object(
  {
    settled: Type.Boolean({ description: 'False where the time was up first.' }),
    moved: Type.Array(
      Type.Object({
        resource: Type.String(),
        from: Type.Union([Type.String(), Type.Null()]),
        to: Type.Union([Type.String(), Type.Null()]),
        isPromotion: Type.Boolean({
          description: 'The nodes are those where it is promoted, not those where it runs.',
        }),
        isRemoved: Type.Boolean({ description: 'The configuration has it no more.' }),
      }),
      {
        description:
          'Resources that are elsewhere than before the command, in the order of the configuration; then those that it removed and that ran.',
      },
    ),
    restarted: Type.Array(Type.Object({ resource: Type.String(), on: Type.String() }), {
      description: 'Resources that were stopped and started again where they ran.',
    }),
    blocked: Type.Array(
      Type.Object({
        resource: Type.String(),
        why: Type.String(),
        wasBefore: Type.Boolean({
          description: 'It was so before the command too, which has not tried to change that.',
        }),
      }),
      { description: 'Resources that should run and do not.' },
    ),
    incidents: Type.Optional(
      Type.Array(Type.Object({ resource: Type.String(), message: Type.String() }), {
        description: 'Where resources failed meanwhile, or were found running or promoted twice: the latest of each.',
      }),
    ),
  },
  { $id: 'CommandOutcome', additionalProperties: false },
);
export type CommandOutcome = Static<typeof CommandOutcome>;
