/**
 * The event log (called the journal in the code): the cluster's events in agreed order. An event refers to the event
 * that caused it, if any, so a failover can be traced back from its end to its trigger.
 */
import { type Static, Type } from 'typebox';

/** The type of an event. The controller selects which events cause alerts. */
export const JournalKind = Type.Union(
  [
    Type.Literal('node-joined', { description: 'A node joined and has the current cluster state.' }),
    Type.Literal('node-lost', { description: 'A node stopped responding; it may be dead, partitioned or frozen.' }),
    Type.Literal('node-left', { description: 'A node left the cluster gracefully.' }),
    Type.Literal('link-down', { description: 'A link to a peer went down.' }),
    Type.Literal('link-up', { description: 'A link to a peer came back up.' }),
    Type.Literal('network', { description: "A node's local network failed or recovered." }),
    Type.Literal('quorum', { description: 'The quorum state changed.' }),
    Type.Literal('dc', { description: 'Another node became the DC.' }),
    Type.Literal('fencing-delayed', {
      description: 'Fencing is delayed, for example so that the node running the service wins a fence race.',
    }),
    Type.Literal('fencing-started', { description: 'A fence agent was started.' }),
    Type.Literal('fencing-succeeded', { description: 'The target node was verified as fenced.' }),
    Type.Literal('fencing-failed', { description: 'A fence agent failed; fencing is retried.' }),
    Type.Literal('powered-on', { description: 'A node that Nyx had powered off was powered on again.' }),
    Type.Literal('power-on-failed', { description: 'A fenced node stays powered off and needs an operator.' }),
    Type.Literal('unfencing-succeeded', {
      description: 'A node was unfenced and has access to shared devices again.',
    }),
    Type.Literal('unfencing-failed', { description: 'A node could not be unfenced; unfencing is retried.' }),
    Type.Literal('transition-started', {
      description: 'The cluster started executing a non-empty scheduler plan (a transition).',
    }),
    Type.Literal('operation-started', { description: 'A resource operation started.' }),
    Type.Literal('operation-finished', { description: 'A resource operation completed with the expected result.' }),
    Type.Literal('operation-failed', { description: 'A resource operation completed with an unexpected result.' }),
    Type.Literal('failure', { description: 'A resource failed.' }),
    Type.Literal('launch-failed', { description: "A node could not launch a resource's agent." }),
    Type.Literal('launch-recovered', { description: "A node can launch a resource's agent again." }),
    Type.Literal('multiply-active', {
      description: 'A resource that belongs on one node was found running or promoted on several.',
    }),
    Type.Literal('failover', { description: 'A resource now runs on a different node.' }),
    Type.Literal('service-down', { description: 'A service has been down for more than a brief interruption.' }),
    Type.Literal('service-back', { description: 'A service that was down is running again.' }),
    Type.Literal('redundancy-lost', { description: "No other node could take over a node's resources." }),
    Type.Literal('redundancy-back', { description: 'Failover is possible again.' }),
    Type.Literal('witness-lost', { description: 'A node has been unable to use the witness for a minute.' }),
    Type.Literal('witness-back', { description: 'Both nodes can use the witness again.' }),
    Type.Literal('settled', { description: 'The cluster has settled: all planned actions are done or blocked.' }),
    Type.Literal('configuration', { description: 'A new version of the configuration was applied.' }),
    Type.Literal('command', { description: 'An operator or program requested a change.' }),
    Type.Literal('attribute', {
      description: 'Agents changed node attributes, which caused the scheduler to plan actions.',
    }),
    Type.Literal('data', {
      description: 'A replica of a replicated disk became outdated, failed, or is up to date again.',
    }),
    Type.Literal('divergence', {
      description: 'The configuration diverged between nodes, or the state of a node is inconsistent.',
    }),
  ],
  { $id: 'JournalKind' },
);
export type JournalKind = Static<typeof JournalKind>;

export const JournalEntry = Type.Object(
  {
    seq: Type.Integer({ minimum: 1, description: 'The position of the event in the order that all members agree on.' }),
    at: Type.String({
      format: 'date-time',
      description:
        'When the event was observed, by the clock of the node that logged it. A recovery is logged once it has lasted, so its time can be before that of earlier events.',
    }),
    by: Type.String({ description: 'The node that logged the event.' }),
    kind: JournalKind,
    code: Type.String({
      description: 'Identifies the message template, for example `resource-moved`. Later releases may add codes.',
    }),
    parameters: Type.Record(Type.String(), Type.Unknown(), {
      description: 'The values in the message, such as names and numbers. They depend on `code`.',
    }),
    message: Type.String({ description: 'The event as an English sentence, rendered from `code` and `parameters`.' }),
    node: Type.Union([Type.String(), Type.Null()]),
    resource: Type.Union([Type.String(), Type.Null()]),
    cause: Type.Union([Type.Integer(), Type.Null()], {
      description: 'The sequence number of the event that caused this event.',
    }),
    data: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number(), Type.Boolean(), Type.Null()]), {
      description: 'Machine-readable details, such as durationMs, operation, exitCode, from and to.',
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
 * - `launch-failed`: `operation`, `reason`.
 * - `multiply-active`: `nodes`.
 * - `failover`: `from`, `to`.
 * - `settled`: `version`.
 * - `service-back`: `from`, `to`, `awayMs` (the time between two confirmations that the service ran; null if unknown).
 */
export type JournalEntry = Static<typeof JournalEntry>;
