/**
 * The event log (called the journal in the code): the cluster's events in agreed order. Each event refers to its cause,
 * so a failover can be traced back from its end to its trigger.
 */
import { type Static, Type } from 'typebox';

/** The type of an event. The controller selects which events cause alerts. */
export const JournalKind = Type.Union(
  [
    Type.Literal('node-joined', { description: 'A node became a caught-up member.' }),
    Type.Literal('node-lost', { description: 'A node stopped answering; it may be dead, cut off or frozen.' }),
    Type.Literal('node-left', { description: 'A node took leave in order.' }),
    Type.Literal('link-down', { description: 'A link to a peer stopped answering.' }),
    Type.Literal('link-up', { description: 'A link to a peer answers again.' }),
    Type.Literal('network', { description: "A node's own networks broke, or are in order again." }),
    Type.Literal('quorum', { description: 'The vote changed.' }),
    Type.Literal('dc', { description: 'Another node became the DC.' }),
    Type.Literal('fencing-delayed', { description: 'Fencing is held back so that the holder of the service can win.' }),
    Type.Literal('fencing-started', { description: 'A fence agent was started.' }),
    Type.Literal('fencing-succeeded', { description: 'The target was verified as isolated.' }),
    Type.Literal('fencing-failed', { description: 'A fence agent failed; it is tried again.' }),
    Type.Literal('unfencing-succeeded', {
      description: 'A node has access again to what a fence device can cut it off from.',
    }),
    Type.Literal('unfencing-failed', { description: 'A node could not be unfenced; it is tried again.' }),
    Type.Literal('transition-started', { description: 'A plan with work in it came into force.' }),
    Type.Literal('operation-started', { description: 'An agent was started for a resource.' }),
    Type.Literal('operation-finished', { description: 'An agent ended as expected.' }),
    Type.Literal('operation-failed', { description: 'An agent ended otherwise than expected.' }),
    Type.Literal('failure', { description: 'A resource failed.' }),
    Type.Literal('multiply-active', {
      description: 'A resource was found running, or promoted, on more nodes than its one.',
    }),
    Type.Literal('failover', { description: 'A resource runs on another node than before.' }),
    Type.Literal('service-down', { description: 'A service has been away for longer than a moment.' }),
    Type.Literal('service-back', { description: 'A service that was away has run again for a moment.' }),
    Type.Literal('redundancy-lost', { description: 'No other node could take over what a node runs.' }),
    Type.Literal('redundancy-back', { description: 'Another node could take over again.' }),
    Type.Literal('settled', { description: 'Nothing is left to do or what is left is blocked.' }),
    Type.Literal('configuration', { description: 'A new version of the configuration came into force.' }),
    Type.Literal('command', { description: 'An operator or program asked for a change.' }),
    Type.Literal('attribute', { description: 'Attributes that agents wrote led to a plan with work in it.' }),
    Type.Literal('data', {
      description: 'A copy of a replicated disk has fallen behind, has failed, or is whole again.',
    }),
    Type.Literal('divergence', { description: 'Two histories of the configuration were found.' }),
  ],
  { $id: 'JournalKind' },
);
export type JournalKind = Static<typeof JournalKind>;

export const JournalEntry = Type.Object(
  {
    seq: Type.Integer({ minimum: 1, description: 'The place in the order that every member agrees on.' }),
    at: Type.String({
      format: 'date-time',
      description: 'When the node that wrote it saw it happen, by its own clock.',
    }),
    by: Type.String({ description: 'The node that wrote it.' }),
    kind: JournalKind,
    message: Type.String({ description: 'One sentence for people.' }),
    node: Type.Union([Type.String(), Type.Null()]),
    resource: Type.Union([Type.String(), Type.Null()]),
    cause: Type.Union([Type.Integer(), Type.Null()], { description: 'The seq of the entry that led to this one.' }),
    data: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number(), Type.Boolean(), Type.Null()]), {
      description: 'Figures of the entry, such as durationMs, operation, exitCode, from and to.',
    }),
  },
  { $id: 'JournalEntry', additionalProperties: false },
);
/**
 * One event. Programs can rely on these fields in `data`:
 * - `node-lost`: `silentMs` (from the node's last response to the new membership).
 * - `fencing-started`, `fencing-succeeded`, `fencing-failed`: `agent`, `device`, `action`, `attempt`; once finished,
 *   also `durationMs` (including the delay) and `delayMs`.
 * - Operations: `operation`, `intervalMs`, `exitCode`, `expectedExitCode`, `durationMs`; also `alsoOn` for a probe that
 *   finds a resource that is active elsewhere too.
 * - `multiply-active`: `nodes`.
 * - `failover`: `from`, `to`.
 * - `settled`: `version`.
 * - `service-back`: `from`, `to`, `awayMs` (the time between two confirmations that the service ran; null if unknown).
 */
export type JournalEntry = Static<typeof JournalEntry>;
