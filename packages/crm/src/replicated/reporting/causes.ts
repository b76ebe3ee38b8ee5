/**
 * Determines the fault or command that explains an outage or a move.
 *
 * The trigger of the latest plan is not enough: one failover takes many plans, and each promotion score, fencing result
 * or cleanup on the way triggers one.
 */

import { type ClusterConfiguration, primitiveOf, serviceLayout, topLevelOf, withoutNumber } from '@nyx/config';
import type { StoredEntry } from '../../reporting/catalog.ts';
import type { ChangedAttributes, PlanAnnouncement } from '../../reporting/plan-events.ts';
import { relatedTo } from '../rules/removal.ts';
import { AVOIDED, UNREACHED } from '../state/agent-attributes.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import { isUnfit } from '../state/fitness.ts';
import { isOpen, isUnplanned } from '../state/incidents.ts';
import type { OperationInFlight } from '../state/instance.ts';
import { entriesAfter, entriesOfKind, findEntry, reportingOf, seqAt } from './journal.ts';

/** The events that only follow from others. */
const CONSEQUENCES: readonly string[] = [
  'attribute',
  'transition-started',
  'retry',
  'dc',
  'fencing-started',
  'fencing-succeeded',
];

/** Whether no operator asked for what the event reports. */
export const isFault = ({ kind, code, data }: StoredEntry): boolean =>
  kind === 'failure' ||
  kind === 'node-unfit' ||
  kind === 'launch-failed' ||
  kind === 'multiple-active' ||
  code === 'network-failed' ||
  data.quorate === false ||
  (kind === 'node-lost' && data.managerOnly !== true && data.awaited !== true);

/** Returns the fault or command that led to the event `seq`, which may be that event itself. */
export function originOf(state: ClusterState, seq: number | null): number | null {
  const entry = findEntry(state, seq);
  if (!entry) return seq;
  if (entry.kind === 'node-lost') return originOf(state, fencingBefore(state, entry)?.seq ?? null) ?? seq;
  const isConsequence = CONSEQUENCES.includes(entry.kind) || entry.code === 'restart-continued';
  return isConsequence && findEntry(state, entry.cause) ? originOf(state, entry.cause) : seq;
}

/** A node that Nyx powers off stops responding before the fence agent has returned. */
function fencingBefore(state: ClusterState, loss: StoredEntry): StoredEntry | undefined {
  const last = entriesOfKind(
    state,
    'node-joined',
    'fencing-delayed',
    'fencing-started',
    'fencing-succeeded',
    'fencing-failed',
  ).findLast(({ seq, node }) => seq < loss.seq && node === loss.node);
  return last?.kind === 'fencing-started' || last?.kind === 'fencing-succeeded' ? last : undefined;
}

/** Returns the network failure for which Nyx itself has changed an attribute, some seconds after that failure. */
export function networkFailureBehind(state: ClusterState, { changes }: ChangedAttributes): number | null {
  const owner = changes.find(({ name, value }) => (name === AVOIDED || name === UNREACHED) && value !== null)?.owner;
  return (
    (owner &&
      reportingOf(state).journal.findLast(({ code, node }) => code === 'network-failed' && node === owner)?.seq) ||
    null
  );
}

const serviceOf = (configuration: ClusterConfiguration, resource: string | null): string | null => {
  const placed = resource === null ? undefined : primitiveOf(configuration, resource);
  return placed ? topLevelOf(placed) : resource;
};

/** Records the cause for each top-level resource that a new plan changes, unless its change has begun earlier. */
export function noteDecided(state: ClusterState, configuration: ClusterConfiguration, plan: PlanAnnouncement): void {
  const { work } = reportingOf(state);
  const known = new Set<string | null>([null, ...work.changes.map(({ service }) => service)]);
  // Several faults can arrive between two plans, and only the last is the trigger.
  const faults = entriesAfter(state, seqAt(state, 'announced-trigger') ?? lastSettledSeq(state)).filter(isFault);
  const faultsOf = Map.groupBy(faults, ({ resource }) => serviceOf(configuration, resource));
  const originFor = explanationsOf(state, configuration, originOf(state, seqAt(state, 'trigger')));
  for (const [service, steps] of Map.groupBy(plan.steps, ({ resource }) => serviceOf(configuration, resource))) {
    if (service === null || known.has(service)) continue;
    const ofNode = faultsOf.get(null)?.find(({ node }) => steps.some(({ from }) => from === node));
    const [ofService] = faultsOf.get(service) ?? [];
    const own = ofNode && ofNode.seq < (ofService?.seq ?? Infinity) ? ofNode : ofService;
    const wasRunning = steps.some(({ from, action }) => from !== null && !['start', 'promote'].includes(action));
    work.changes.push({ service, causeSeq: own ? originOf(state, own.seq) : originFor(service, steps), wasRunning });
  }
}

/**
 * Returns a function that gives `origin` as the cause of a top-level resource's steps. A move that has waited for its destination can
 * follow the failure of an unrelated resource on another node. Its cause is then the last command or arrival of a node.
 */
function explanationsOf(state: ClusterState, configuration: ClusterConfiguration, origin: number | null) {
  const failure = findEntry(state, origin);
  if (failure?.kind !== 'failure' || failure.resource === null) return () => origin;
  const related = relatedTo(configuration, [withoutNumber(failure.resource)]);
  const earlier = entriesOfKind(state, 'command', 'configuration', 'node-joined').at(-1)?.seq ?? null;
  return (service: string, steps: PlanAnnouncement['steps']): number | null =>
    related.has(service) || steps.some(({ from }) => from === null || from === failure.node) ? origin : earlier;
}

const lastSettledSeq = (state: ClusterState): number =>
  reportingOf(state).journal.findLast(({ kind }) => kind === 'settled')?.seq ?? 0;

/**
 * Returns the cause of a start or promotion of `resource` that has just succeeded. The change of its top-level resource
 * ends with the last member, so that a later one gets its own cause.
 */
export function noteArrival(
  state: ClusterState,
  configuration: ClusterConfiguration | null,
  { resource, kind }: Pick<OperationInFlight, 'resource' | 'kind'>,
): number | null {
  if (!configuration) return null;
  const { work, incidents } = reportingOf(state);
  const service = serviceOf(configuration, resource);
  const change = work.changes.find((each) => each.service === service);
  const last = serviceLayout(configuration)
    .members.get(service ?? '')
    ?.at(-1);
  if (last?.primitive.id === withoutNumber(resource) && (kind === 'promote') === (last.clone?.promotion != null))
    work.changes = work.changes.filter((each) => each !== change);
  // An outage outlasts the transition, for example until an operator has repaired the resource and cleared its failures.
  const outage = incidents.find((each) => each.subject === service && isUnplanned(each) && isOpen(each));
  return outage?.causeSeq ?? change?.causeSeq ?? null;
}

/** The event with which the node last became unfit, or else the last failure to launch an agent there. */
export function unfitSeq(state: ClusterState, node: string): number | null {
  const kind = isUnfit(findNode(state, node)) ? 'node-unfit' : 'launch-failed';
  return (
    entriesOfKind(state, kind).findLast((entry) => entry.node === node && entry.code !== 'unfit-fencing-decided')
      ?.seq ?? null
  );
}
