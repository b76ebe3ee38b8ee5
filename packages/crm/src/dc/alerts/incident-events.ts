/** Builds the events about outages and problems. Their texts are in `reporting/service-events.ts`. */

import { withoutNumber } from '@nyx/config';
import type { HealthProblem } from '@nyx/contract';
import { kindOfProblem } from '@nyx/contract/problem-kinds';
import { inParagraphs, joinSentences, t } from '@nyx/foundation';
import type { ServiceHealth } from '../../health/services.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import type { IncidentUpdate, ServiceIncident } from '../../replicated/messages/alert-messages.ts';
import { entriesOfKind, findEntry } from '../../replicated/reporting/journal.ts';
import { linkOutages } from '../../replicated/reporting/link-outages.ts';
import { type ClusterState, type ConfiguredState, findNode } from '../../replicated/state/cluster-state.ts';
import { isAlerted } from '../../replicated/state/incidents.ts';
import { isoTime } from '../../replicated/state/writer.ts';
import { messageOf, type StoredEntry } from '../../reporting/catalog.ts';
import type { OutageCause, OutagePeriod } from '../../reporting/service-events.ts';
import { outagesUpTo } from './incidents.ts';

type Entry = IncidentUpdate['entries'][number];
type Healths = ReadonlyMap<string, ServiceHealth>;

/** An outage that has ended, with its final times. */
export interface EndedOutage extends ServiceIncident {
  readonly period: OutagePeriod;
}

const subjectsOf = (incidents: readonly ServiceIncident[]): readonly string[] =>
  incidents.map(({ subject }) => subject);

/** A recovery is logged only after it has lasted for a while. Clients show it at this time instead. */
const recoveryTime = (incidents: readonly ServiceIncident[]): Entry['data'] => ({
  happenedAt: isoTime(Math.max(...incidents.map((each) => (each.recoveredMs ?? each.notedMs) + each.epochOffsetMs))),
});

/** An alert is logged after its grace period, but carries this time. */
const beginningTime = (incidents: readonly ServiceIncident[]): Entry['data'] => ({
  beganAt: isoTime(Math.min(...incidents.map((each) => (each.lastHealthyMs ?? each.notedMs) + each.epochOffsetMs))),
});

/** The other partition may be running the services, so an alert about quorum must not suggest `nyxctl recover`. */
function describeProblem(problem: HealthProblem): string {
  const step =
    kindOfProblem(problem) === 'quorum'
      ? t`To see what to do, run on each node: [[*# nyxctl status]]`
      : problem.nextStep?.text;
  return inParagraphs([joinSentences([problem.summary, problem.cause]), step ?? null]);
}

const causeEventOf = (state: ClusterState, incidents: readonly ServiceIncident[]) =>
  findEntry(state, incidents.find(({ causeSeq }) => causeSeq !== null)?.causeSeq ?? null);

/** A promotion claim that stops a service has followed the failure of a disk, which has no event of its own. */
function describeCause({ nodes }: ClusterState, cause: StoredEntry): string {
  const losses = nodes
    .filter(isOnline)
    .flatMap(({ name: node, replicas }) =>
      replicas
        .filter(({ disk }) => disk === 'Failed' || disk === 'Diskless')
        .map(({ name }) => t`${node} has lost the backing disk of ${name} and has no local copy of the data`),
    );
  return (cause.code === 'promotion-claimed' && losses[0]) || messageOf(cause);
}

/** Describes an outage that no other event explains yet. */
export const beganEntry = ({ subject, node }: ServiceIncident, cause: OutageCause): Entry => ({
  event: { code: 'outage-began', parameters: { services: [subject], cause } },
  node,
  resource: subject,
  cause: null,
  data: {},
});

/** `problem` is the verdict's explanation of why the services are still down. */
export function downEntry(
  state: ClusterState,
  incidents: readonly ServiceIncident[],
  healths: Healths,
  problem: HealthProblem | undefined,
): Entry {
  const services = subjectsOf(incidents);
  const uncertain = services.filter((name) => {
    const health = healths.get(name);
    return health?.is === 'down' && health.isUncertain;
  });
  const cause = causeEventOf(state, incidents);
  const { resource, node, operation } = problem?.failure ?? {};
  const isOfOutage = problem !== undefined && kindOfProblem(problem) === 'outage';
  const isRepeated =
    (isOfOutage && cause?.kind === 'network') ||
    (cause?.resource === resource && cause?.node === node && cause?.data.operation === operation);
  const situation = problem ? describeProblem({ ...problem, summary: isOfOutage ? '' : problem.summary }) : '';
  const parameters = {
    services,
    uncertain,
    cause: cause && !(problem && isRepeated) ? describeCause(state, cause) : null,
    situation,
  };
  return {
    event: { code: 'service-down', parameters },
    node: incidents[0]?.node ?? null,
    resource: services[0] ?? null,
    cause: cause?.seq ?? null,
    data: { services: services.join(', '), certain: uncertain.length < services.length, ...beginningTime(incidents) },
  };
}

const periodsOf = (outages: readonly EndedOutage[]) => outages.map(({ period }) => period);

function timesOf(outages: readonly EndedOutage[], totals: readonly Pick<OutagePeriod, 'downtimeMs' | 'isEstimated'>[]) {
  const times = totals.flatMap(({ downtimeMs }) => downtimeMs ?? []);
  const downtimeMs = times.length < outages.length ? null : Math.max(0, ...times);
  const isEstimated = totals.some((each) => each.isEstimated);
  return { services: subjectsOf(outages), periods: periodsOf(outages), downtimeMs, isEstimated };
}

/** Names those of the services whose client probe succeeds while a resource is down. */
function onlyProbedIn(services: readonly string[], healths: Healths): { readonly onlyProbed?: readonly string[] } {
  const onlyProbed = services.filter((name) => {
    const health = healths.get(name);
    return health?.is === 'up' && health.isOnlyProbed;
  });
  return onlyProbed.length > 0 ? { onlyProbed } : {};
}

/** Whether an alert since the cause of the outage has said that only the client probe of the service succeeds. */
const wasOnlyProbed = (state: ClusterState, { subject, causeSeq }: ServiceIncident): boolean =>
  entriesOfKind(state, 'service-back', 'problem').some(
    ({ seq, parameters: { onlyProbed } }) =>
      seq > (causeSeq ?? Infinity) && Array.isArray(onlyProbed) && onlyProbed.includes(subject),
  );

/** The recovery alert. If it is the first alert about the outage, it also gives the cause. */
export function backEntry(state: ClusterState, outages: readonly EndedOutage[], healths: Healths): Entry {
  const totals = outages.map((each) => ({ service: each.subject, ...outagesUpTo(each, each.period) }));
  const count = Math.max(...totals.map((each) => each.count));
  const times = { ...timesOf(outages, totals), ...(count > 1 && { count, totals }) };
  const running = times.services.map((name) => healths.get(name)).filter((health) => health?.is === 'up');
  const nodes = [...new Set(running.flatMap(({ node }) => node ?? []))];
  const stopped = running.flatMap(({ stoppedMembers = [] }) => stoppedMembers);
  const interrupted = times.services.filter((name) => ['down', 'stopped'].includes(healths.get(name)?.is ?? ''));
  const isFirst = !outages.some(isAlerted);
  const cause = causeEventOf(state, outages);
  const from = outages[0]?.node ?? null;
  const explanation = {
    ...(cause && { cause: describeCause(state, cause) }),
    ...(!cause &&
      !times.isEstimated && { cause: t`the client probe got errors or no response, although no resource failed` }),
    ...(from !== null && findNode(state, from)?.condition === 'fenced' && { fenced: from }),
  };
  return {
    event: {
      code: 'service-back',
      parameters: {
        ...times,
        nodes,
        ...(stopped.length > 0 && { stopped }),
        ...(interrupted.length > 0 && { interrupted }),
        ...onlyProbedIn(times.services, healths),
        ...(outages.some((each) => wasOnlyProbed(state, each)) && { mayBeLonger: true }),
        ...(isFirst && explanation),
      },
    },
    node: nodes[0] ?? null,
    resource: times.services[0] ?? null,
    cause: cause?.seq ?? null,
    data: {
      services: times.services.join(', '),
      awayMs: times.downtimeMs,
      estimated: times.isEstimated,
      first: isFirst,
      from,
      to: nodes[0] ?? null,
      ...recoveryTime(outages),
    },
  };
}

/** Records outages that need no alert: planned ones, and those of services that were removed. */
export const endedEntry = (outages: readonly EndedOutage[]): Entry => ({
  event: { code: 'outage-ended', parameters: timesOf(outages, periodsOf(outages)) },
  node: null,
  resource: outages[0]?.subject ?? null,
  cause: outages[0]?.causeSeq ?? null,
  data: recoveryTime(outages),
});

/** Returns the event of the failed operation that one of the problems describes, so that both are in one incident. */
const failureBehind = (state: ClusterState, problems: readonly HealthProblem[]): StoredEntry | undefined =>
  entriesOfKind(state, 'failure').findLast(({ node, resource }) =>
    problems.some(
      ({ failure }) => failure?.node === node && withoutNumber(failure.resource) === withoutNumber(resource ?? ''),
    ),
  );

/** Returns the last replies of the nodes and links whose loss a problem describes, in ISO 8601. */
function lastReplies(view: ConfiguredState, problem: HealthProblem, epochOffsetMs: number): readonly string[] {
  const kind = kindOfProblem(problem);
  if (kind === 'link')
    return linkOutages(view).flatMap(({ nodes, since }) =>
      nodes.every((node) => problem.nodes.includes(node)) ? since : [],
    );
  if (kind !== 'node' && kind !== 'fencing') return [];
  const changes = entriesOfKind(view.state, 'node-lost', 'node-joined');
  return problem.nodes.flatMap((name) => {
    const { data, clusterMs } = changes.findLast(({ node }) => node === name) ?? {};
    return typeof data?.silentMs === 'number' && clusterMs !== undefined
      ? isoTime(clusterMs - data.silentMs + epochOffsetMs)
      : [];
  });
}

export function problemEntry(
  view: ConfiguredState,
  incidents: readonly ServiceIncident[],
  problems: readonly HealthProblem[],
  healths: Healths,
): Entry {
  // The nodes often have the same problem, and a procedure that appeared twice would look like two.
  const isRepeated = ({ nextStep }: HealthProblem, index: number): boolean =>
    problems.findIndex((each) => each.nextStep?.text === nextStep?.text) < index;
  const texts = problems.map((each, index) =>
    describeProblem(isRepeated(each, index) ? { ...each, nextStep: null } : each),
  );
  const services = [...new Set(problems.flatMap((problem) => problem.services))];
  const parameters = { subjects: subjectsOf(incidents), texts, ...onlyProbedIn(services, healths) };
  const replies = problems.flatMap((each) => lastReplies(view, each, incidents[0]?.epochOffsetMs ?? 0));
  const [beganAt = null] = [beginningTime(incidents).beganAt, ...replies].sort();
  return {
    event: { code: 'problem-found', parameters },
    node: incidents[0]?.node ?? null,
    resource: null,
    cause: failureBehind(view.state, problems)?.seq ?? null,
    data: { subjects: subjectsOf(incidents).join(', '), beganAt },
  };
}

/**
 * `remaining` are the problems that are open now, so the event is not dated back to the recovery. It does not name one that
 * `isNew`: that one gets its own alert if it lasts, and no correction would follow if it did not.
 */
export const resolvedEntry = (
  incidents: readonly ServiceIncident[],
  remaining: readonly HealthProblem[],
  isNew: (problem: HealthProblem) => boolean,
): Entry => ({
  event: {
    code: 'problem-resolved',
    parameters: {
      subjects: subjectsOf(incidents),
      summaries: [...new Set(incidents.flatMap(({ summary }) => summary ?? []))],
      remaining: remaining.length === 0 ? null : (remaining.find((problem) => !isNew(problem))?.summary ?? ''),
    },
  },
  node: incidents[0]?.node ?? null,
  resource: null,
  cause: null,
  data: { subjects: subjectsOf(incidents).join(', ') },
});
