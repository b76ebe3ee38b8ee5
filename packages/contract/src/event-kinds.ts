/**
 * The kinds of events, and how each is presented. See "Add an event" in `CONTRIBUTING.md`.
 */

export interface EventKindTraits {
  /** The severity, which also sets the color in the console. Single events may differ; see `eventLevel` in `crm`. */
  readonly level: 'info' | 'warning' | 'error';
  /** The color in `nyxctl events`. */
  readonly style: 'good' | 'warn' | 'bad' | 'dim' | null;
  /** The summaries that omit these events as routine: the steps of an incident, or the main events of a report. */
  readonly routineIn: readonly ('incident' | 'report')[];
  readonly description: string;
}

const kind = (
  level: EventKindTraits['level'],
  style: EventKindTraits['style'],
  routineIn: EventKindTraits['routineIn'],
  description: string,
): EventKindTraits => ({ level, style, routineIn, description });

export const EVENT_KINDS = {
  'node-joined': kind('info', 'good', [], 'A node joined and has the current cluster state.'),
  'node-lost': kind('error', 'bad', [], 'A node stopped responding; it may be dead, partitioned or frozen.'),
  'node-left': kind('info', 'warn', [], 'A node left the cluster gracefully.'),
  'shutdown-failed': kind('error', 'bad', [], 'A node is exiting although it may still be running resources.'),
  'node-unfit': kind('error', 'bad', [], 'A node responds, but cannot store the cluster state or launch agents.'),
  'node-fit': kind('info', 'good', [], 'A node that was unfit has passed its tests again.'),
  'link-down': kind('warning', 'warn', [], 'A link to a peer went down.'),
  'link-up': kind('info', 'good', ['report'], 'A link to a peer came back up.'),
  network: kind('info', null, [], "A node's local network failed or recovered."),
  quorum: kind('info', null, [], 'The quorum state changed.'),
  dc: kind('info', null, ['incident', 'report'], 'Another node became the DC.'),
  'fencing-delayed': kind(
    'info',
    'warn',
    [],
    'Fencing is delayed, for example so that the node running the service wins a fence race.',
  ),
  'fencing-started': kind('info', 'warn', [], 'A fence agent was started.'),
  'fencing-succeeded': kind('info', 'good', [], 'The target node was verified as fenced.'),
  'fencing-failed': kind('error', 'bad', [], 'A fence agent failed; fencing is retried.'),
  'powered-on': kind('info', 'good', [], 'A node that Nyx had powered off was powered on again.'),
  'power-on-failed': kind('error', 'bad', [], 'A fenced node stays powered off and needs an operator.'),
  'unfencing-succeeded': kind('info', 'good', [], 'A node was unfenced and has access to shared devices again.'),
  'unfencing-failed': kind('error', 'bad', [], 'A node could not be unfenced; unfencing is retried.'),
  'transition-started': kind(
    'info',
    null,
    ['incident', 'report'],
    'The cluster started executing a non-empty scheduler plan (a transition).',
  ),
  'operation-started': kind('info', 'dim', ['incident', 'report'], 'A resource operation started.'),
  'operation-finished': kind('info', 'dim', ['report'], 'A resource operation completed with the expected result.'),
  'operation-failed': kind('error', 'bad', [], 'A resource operation completed with an unexpected result.'),
  failure: kind('error', 'bad', [], 'A resource failed.'),
  retry: kind(
    'info',
    null,
    [],
    'The retries of a service that failures have left without a node began or ended, or its fallback began.',
  ),
  'launch-failed': kind('error', 'bad', [], "A node could not launch a resource's agent."),
  'launch-recovered': kind('info', null, [], "A node can launch a resource's agent again."),
  'multiple-active': kind(
    'error',
    'bad',
    [],
    'A resource that belongs on one node was found running or promoted on several.',
  ),
  failover: kind('info', 'good', ['incident'], 'A resource now runs on a different node.'),
  'service-down': kind('error', 'bad', [], 'A service has been down for more than a brief interruption.'),
  'service-back': kind('info', 'good', [], 'A service that was down is running again.'),
  outage: kind('info', null, [], 'An outage began without another event to explain it, or ended without an alert.'),
  problem: kind('warning', 'warn', [], 'A problem that needs an operator has lasted for a minute.'),
  'problem-resolved': kind('info', 'good', [], 'A problem for which an alert was sent has ended.'),
  witness: kind(
    'info',
    null,
    [],
    "The witness made a decision, its availability changed, or the cluster's record there was altered.",
  ),
  settled: kind(
    'info',
    'good',
    ['incident', 'report'],
    'The cluster has settled: all planned actions are done or blocked.',
  ),
  configuration: kind('info', null, [], 'A new version of the configuration was applied.'),
  command: kind('info', null, [], 'An operator or program requested a change.'),
  attribute: kind(
    'info',
    null,
    ['incident', 'report'],
    'Agents changed node attributes, which caused the scheduler to plan actions.',
  ),
  data: kind('info', null, [], 'A replica of a replicated disk became outdated, failed, or is up to date again.'),
  divergence: kind(
    'error',
    'bad',
    [],
    'The configuration diverged between nodes, or the state of a node is inconsistent.',
  ),
};

/** A kind of event that this release writes. */
export type JournalKind = keyof typeof EVENT_KINDS;

/**
 * Stands for any kind that only a later release writes; the actual value is another string. Unlike `string`, this type
 * lets the compiler reject a misspelled kind, and a lookup in a table that does not allow for unknown kinds.
 */
export type LaterKind = '(a kind of a later release)';

export const LATER_KIND = kind('info', null, [], 'A kind that a later release has added.');

export const isKnownKind = (name: string): name is JournalKind => Object.hasOwn(EVENT_KINDS, name);

/** Returns how to present events of this kind. An unknown kind is plain information, and no summary omits it. */
export const traitsOfKind = (name: string): EventKindTraits => (isKnownKind(name) ? EVENT_KINDS[name] : LATER_KIND);
