/** Answers queries about the history of the cluster from the replicated state and the outages that this node saved. */

import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterHistory, EventLevel, Incident, IncidentOutage, IncidentQuery } from '@nyx/contract';
import { reportingOf } from '../replicated/reporting/journal.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { isoTime } from '../replicated/state/writer.ts';
import { messageOf, renderEntry, type StoredEntry, withActualTime } from '../reporting/catalog.ts';
import { type EventGroup, groupEvents } from './event-groups.ts';
import {
  eventLevel,
  eventMatcher,
  eventMs,
  isRoutineEvent,
  namedIn,
  resourceFamilies,
  topLevelName,
} from './event-subjects.ts';
import {
  combinedOutage,
  faultStartOf,
  foldEvents,
  incidentPhases,
  incidentSteps,
  orderedEvents,
  stepOfFold,
} from './incident-view.ts';
import { selectOutages } from './saved-outages.ts';
import { possibleOutages, type ServiceOutage, serviceOutages } from './service-outages.ts';

interface Source {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration | null;
}

type Saved = readonly (readonly StoredEntry[])[];

/** The part of an incident that depends on neither the language nor the query. */
interface Grouped {
  readonly group: EventGroup;
  readonly events: readonly StoredEntry[];
  readonly outage: IncidentOutage | null;
  readonly level: EventLevel;
  /** The number of its latest fault, or of its cause. */
  readonly rank: number;
}

/** Where both have a number, the log is right: the saved event may be from a partition whose log was discarded. */
function allEntries(state: ClusterState, saved: Saved): StoredEntry[] {
  const { journal } = reportingOf(state);
  const older = saved.flat().filter(({ seq }) => seq < (journal[0]?.seq ?? Number.POSITIVE_INFINITY));
  const distinct = [...new Map(older.map((entry) => [entry.seq, entry])).values()];
  return [...distinct.sort((one, other) => one.seq - other.seq), ...journal].map(withActualTime);
}

/** Stands for the outages that have no event, as on a node that waits for its peer and cannot write to the log. */
function unloggedOutage(state: ClusterState, outages: readonly ServiceOutage[]): StoredEntry[] {
  const unexplained = outages.filter(({ causeSeq }) => causeSeq === null);
  if (unexplained.length === 0) return [];
  const services = unexplained.map(({ service }) => service);
  const at = isoTime(Math.min(...unexplained.map(({ startMs }) => startMs)));
  const parameters = { services, uncertain: services, cause: null, situation: '' };
  const about = { node: null, resource: null, cause: null, data: {} };
  return [
    {
      seq: reportingOf(state).lastSeq + 1,
      at,
      by: state.dc ?? '',
      kind: 'service-down',
      code: 'service-down',
      parameters,
      ...about,
    },
  ];
}

/** Every open console asks after each change, and the grouping runs on the manager's thread. */
const CACHE = new WeakMap<ClusterState, { readonly inputs: readonly unknown[]; readonly all: readonly Grouped[] }>();

function grouped({ state, configuration }: Source, saved: Saved): readonly Grouped[] {
  const inputs = [reportingOf(state).journal.at(-1), reportingOf(state).incidents, configuration, saved];
  const cached = CACHE.get(state);
  if (cached?.inputs.every((input, index) => input === inputs[index])) return cached.all;
  const serviceOf = (resource: string): string => topLevelName(configuration, resource);
  const entries = allEntries(state, saved);
  const { incidents, probeFindings } = reportingOf(state);
  const outages = [...serviceOutages(entries, incidents), ...possibleOutages(entries, probeFindings)];
  const unlogged = unloggedOutage(state, outages);
  const explained = outages.map((each) => ({ ...each, causeSeq: each.causeSeq ?? reportingOf(state).lastSeq + 1 }));
  const groups = groupEvents([...entries, ...unlogged], explained, serviceOf);
  const all = groups.map((group): Grouped => {
    const [events, outage] = [orderedEvents(group), combinedOutage(group.outages)];
    const faults = events.filter((entry) => eventLevel(entry) !== 'info');
    const isError = outage !== null || faults.some((entry) => eventLevel(entry) === 'error');
    const level = isError ? 'error' : faults.length > 0 ? 'warning' : 'info';
    return {
      group,
      events,
      outage,
      level,
      rank: (faults.findLast(({ kind }) => kind === group.cause.kind) ?? group.cause).seq,
    };
  });
  CACHE.set(state, { inputs, all });
  return all;
}

const isOngoing = ({ state, configuration }: Source, { group, outage }: Grouped): boolean =>
  outage?.endedAt === null || group.open.values().some((holds) => holds(state, configuration));

function summaryOf(source: Source, incident: Grouped): Incident {
  const { group, events, outage, level } = incident;
  const folds = foldEvents(events);
  // An incident can begin with a harmless command, and its outage with a failure during that work.
  const ofOutage = folds.find((fold) => fold.some(({ seq }) => seq === group.outages[0]?.causeSeq));
  const cause = ofOutage ?? folds[0] ?? [];
  const later = folds.filter((fold) => fold !== cause);
  const error = later.findLast(
    ([entry]) => entry && eventLevel(entry) === 'error' && entry.kind !== 'service-down' && entry.data.fenced !== true,
  );
  const ongoing = isOngoing(source, incident);
  const recoveries = [group.recoveredMs, ...group.outages.map(({ endMs }) => endMs)].filter((ms) => ms !== null);
  return {
    id: group.cause.seq,
    level,
    cause: stepOfFold(cause),
    error: error ? stepOfFold(error) : null,
    ongoing,
    recoveredAt: ongoing || recoveries.length === 0 ? null : isoTime(Math.max(...recoveries)),
    outage,
    eventCount: events.length,
  };
}

function incidentMatcher(source: Source, query: IncidentQuery): (incident: Grouped) => boolean {
  const { resource, node, since, until, only } = query;
  // A number stays with its word, because nearly every event has a 0 somewhere, and few have "link 0".
  const words = query.search?.toLowerCase().match(/\S+(?: \d+(?!\S))?/g) ?? [];
  const service = resource === undefined ? '' : topLevelName(source.configuration, resource);
  const isOfResource = eventMatcher(source.configuration, resource === undefined ? {} : { resource });
  const overlaps = (fromMs: number, toMs: number | null): boolean =>
    (until === undefined || fromMs <= Date.parse(until)) &&
    (since === undefined || toMs === null || toMs >= Date.parse(since));
  const isInRange = (incident: Grouped): boolean => {
    const { outage, events, group } = incident;
    if (only !== 'outages')
      return overlaps(
        Date.parse(faultStartOf(group.cause)),
        isOngoing(source, incident) ? null : eventMs(events.at(-1) ?? group.cause),
      );
    return (
      outage !== null && overlaps(Date.parse(outage.startedAt), outage.endedAt ? Date.parse(outage.endedAt) : null)
    );
  };
  return (incident) => {
    if (!isInRange(incident) || (only === 'problems' && incident.level === 'info')) return false;
    const services = incident.outage?.services ?? [];
    // Probes touch every resource and node, and an alert can also name the services of another incident.
    const own = incident.events.filter((entry) => !isRoutineEvent(entry) && entry.kind !== 'service-down');
    const hasText = (each: string): boolean => words.every((word) => each.toLowerCase().includes(word));
    return (
      (resource === undefined || services.includes(service) || (only !== 'outages' && own.some(isOfResource))) &&
      (node === undefined || own.some((entry) => namedIn(entry, 'node').includes(node))) &&
      (words.length === 0 || services.some(hasText) || incident.events.some((entry) => hasText(messageOf(entry))))
    );
  };
}

/** Returns the history at the current state of `source`. `saved` is an earlier result of `outagesToSave`. */
export const clusterHistory = (source: Source, saved: Saved): ClusterHistory => ({
  names(kind) {
    const { state, configuration } = source;
    const current = kind === 'node' ? state.nodes.map(({ name }) => name) : resourceFamilies(configuration).flat();
    return [...new Set([...current, ...allEntries(state, saved).flatMap((entry) => entry[kind]?.split(':', 1) ?? [])])];
  },
  matcher: (filter) => eventMatcher(source.configuration, filter),
  incidents: (query) =>
    grouped(source, saved)
      .filter(incidentMatcher(source, query))
      .sort((one, other) => other.rank - one.rank)
      .slice(0, query.limit)
      .map((incident) => summaryOf(source, incident)),
  incident(seq) {
    const all = grouped(source, saved);
    const found =
      all.find(({ group }) => group.cause.seq === seq) ??
      all.find(({ events }) => events.some((each) => each.seq === seq));
    if (!found) return null;
    const { events, group } = found;
    const summary = summaryOf(source, found);
    const phases = incidentPhases(events, group.outages, (resource) => topLevelName(source.configuration, resource));
    return {
      ...summary,
      phases: phases.filter(({ endedAt }) => endedAt !== null || summary.ongoing),
      steps: incidentSteps(events),
      events: events.map(renderEntry),
    };
  },
  // Saved events keep their cluster time, by which they are grouped again.
  outagesToSave: (count) =>
    selectOutages(
      grouped(source, saved).map(({ group }) => group),
      count,
    ).map((entries) => entries.map((entry) => ({ ...entry, ...renderEntry(entry) }))),
});
