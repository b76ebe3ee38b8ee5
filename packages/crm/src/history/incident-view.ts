/** Presents a group of events as an incident: its outage, its folded steps and its timeline. */

import type { IncidentOutage, IncidentPhase, IncidentStep } from '@nyx/contract';
import { assert, toEnglish } from '@nyx/foundation';
import { linkDownStart } from '../replicated/reporting/link-outages.ts';
import { isoTime } from '../replicated/state/writer.ts';
import { constantParameters, messageOf, type StoredEntry } from '../reporting/catalog.ts';
import { linkEnds } from './conditions.ts';
import type { EventGroup } from './event-groups.ts';
import { eventLevel, eventMs, isRoleChange, isRoutineEvent, namedIn } from './event-subjects.ts';
import type { ServiceOutage } from './service-outages.ts';

/** A downtime of 0 means that the service turned out to have kept running on an unreachable node. */
const isReal = ({ downtimeMs }: ServiceOutage): boolean => downtimeMs !== 0;

const largest = (values: readonly (number | null)[]): number | null =>
  values.includes(null) ? null : Math.max(...values.map(Number));

/** Returns the outages of several services as one, or `null` if no service was down. */
export function combinedOutage(all: readonly ServiceOutage[]): IncidentOutage | null {
  const outages = all.filter(isReal);
  if (outages.length === 0) return null;
  const endMs = largest(outages.map((outage) => outage.endMs));
  return {
    services: [...new Set(outages.map(({ service }) => service))],
    startedAt: isoTime(Math.min(...outages.map(({ startMs }) => startMs))),
    endedAt: endMs === null ? null : isoTime(endMs),
    downtimeMs: largest(outages.map(({ downtimeMs }) => downtimeMs)),
    estimated: outages.some(({ isEstimated }) => isEstimated),
    certain: outages.some(({ isCertain }) => isCertain),
  };
}

/** Reduces a recovery that was reported for the services of several incidents to the part of this one. */
function ownPart(entry: StoredEntry, { outages }: EventGroup): StoredEntry {
  if (entry.kind !== 'service-back') return entry;
  const own = outages.filter(({ reports }) => reports.includes(entry));
  const outage = combinedOutage(own);
  if (!outage?.endedAt || own.length === namedIn(entry, 'resource').length) return entry;
  const { services, downtimeMs, estimated: isEstimated, endedAt: at } = outage;
  const totals = own
    .filter(isReal)
    .map(({ service, downtimeMs, isEstimated }) => ({ service, downtimeMs, isEstimated }));
  const parameters = { services, nodes: [], totals, downtimeMs, isEstimated };
  return { ...entry, at, node: null, resource: services[0] ?? null, parameters, data: {} };
}

/** Returns the events of a group: the cause, then the others in the agreed order, with recoveries where they happened. */
export function orderedEvents(group: EventGroup): StoredEntry[] {
  const ordered = [group.cause];
  for (const logged of [...group.entries].sort((one, other) => one.seq - other.seq)) {
    if (logged === group.cause) continue;
    const entry = ownPart(logged, group);
    const before = ordered.findLastIndex(({ at }) => logged.data.happenedAt === undefined || at <= entry.at);
    ordered.splice(Math.max(0, before) + 1, 0, entry);
  }
  return ordered;
}

/** The output of an agent often has timestamps, which differ between attempts. */
const TIMESTAMPS = /\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d([.,]\d+)?/g;

function repetitionKey(entry: StoredEntry): string | number {
  if (entry.kind === 'command') return entry.seq;
  const key = toEnglish(JSON.stringify([entry.code, constantParameters(entry)])).replace(TIMESTAMPS, '');
  // The nodes take turns at fencing, and each names itself in the error.
  return entry.kind === 'fencing-failed' ? key.replaceAll(entry.by, '') : key;
}

/**
 * Returns the significant events, each with its repetitions, in the order of their first occurrence. The last successful
 * operation of each resource is not folded, because it shows when the resource recovered.
 */
export function foldEvents(entries: readonly StoredEntry[]): StoredEntry[][] {
  const failures = new Set(entries.filter(({ kind }) => kind === 'failure').map(({ cause }) => cause));
  const successes = entries.filter((entry) => entry.kind === 'operation-finished' && isRoleChange(entry));
  const outcomes = new Map(successes.map((entry) => [entry.resource, entry]));
  const folds = new Map<string | number, StoredEntry[]>();
  for (const entry of entries) {
    const isRestated = (entry.kind === 'operation-failed' && failures.has(entry.seq)) || entry.data.since !== undefined;
    if (folds.size > 0 && (isRoutineEvent(entry) || isRestated)) continue;
    const key = outcomes.get(entry.resource) === entry ? entry.seq : repetitionKey(entry);
    const fold = folds.get(key) ?? [];
    fold.push(entry);
    folds.set(key, fold);
  }
  return [...folds.values()];
}

/** Dates the loss of a node or link from its last reply. With a slow timing profile, its event is half a minute later. */
export function faultStartOf(entry: StoredEntry): string {
  if (entry.kind === 'link-down') return linkDownStart(entry);
  return entry.kind === 'node-lost' ? isoTime(eventMs(entry) - Number(entry.data.silentMs ?? 0)) : entry.at;
}

export function stepOfFold(fold: readonly StoredEntry[]): IncidentStep {
  const [first, last] = [fold[0], fold.at(-1)];
  assert(first && last, 'a fold has an event');
  const [count, level] = [fold.length, eventLevel(first)];
  return { seq: first.seq, at: faultStartOf(first), lastAt: last.at, count, level, message: messageOf(first) };
}

/** Returns the folded events. If a link has failed again, that is repeated, so that the list does not end with its recovery. */
export function incidentSteps(entries: readonly StoredEntry[]): IncidentStep[] {
  const folds = foldEvents(entries);
  const isUpAfter = (down: StoredEntry): boolean =>
    entries.some(
      (each) => each.kind === 'link-up' && each.seq > down.seq && `${linkEnds(each)}` === `${linkEnds(down)}`,
    );
  const relapses = folds
    .flatMap((fold) => fold.slice(1).slice(-1))
    .filter((last) => last.kind === 'link-down' && !isUpAfter(last));
  return [...folds, ...relapses.map((entry) => [entry])].map(stepOfFold);
}

const NO_OPERATION = { service: null, operation: null, failed: false } as const;

/** Returns the periods in which a link was down or a node had to be fenced. */
function waitsIn(entries: readonly StoredEntry[]): IncidentPhase[] {
  const phases: IncidentPhase[] = [];
  const running = (kind: string, subject: string) =>
    phases.findLast((phase) => phase.kind === kind && phase.subject === subject && phase.endedAt === null);
  const hasLinkCause = entries[0]?.kind === 'link-down';
  for (const entry of entries) {
    const isLink = hasLinkCause && (entry.kind === 'link-down' || entry.kind === 'link-up');
    const kind = isLink ? 'link' : 'fencing';
    const begins = isLink ? entry.kind === 'link-down' : ['fencing-delayed', 'fencing-started'].includes(entry.kind);
    const ends =
      isLink || ['fencing-succeeded', 'node-joined'].includes(entry.kind) || entry.code === 'power-off-confirmed';
    if (!begins && !ends) continue;
    for (const subject of isLink ? [linkEnds(entry).join(' – ')] : namedIn(entry, 'node')) {
      const phase = running(kind, subject);
      const loss = entries.find((each) => each.kind === 'node-lost' && each.node === subject && each.seq < entry.seq);
      if (begins && !phase)
        phases.push({ kind, subject, ...NO_OPERATION, startedAt: faultStartOf(entry), endedAt: null });
      else if (!begins && phase) phase.endedAt = entry.at;
      // No attempt is logged while the cluster waits for a watchdog, or for an operator because there is no device.
      else if (!begins && loss && entry.kind !== 'node-joined' && !phases.some((each) => each.subject === subject))
        phases.push({ kind, subject, ...NO_OPERATION, startedAt: loss.at, endedAt: entry.at });
    }
  }
  return phases;
}

/** Returns the timeline, sorted by start. It omits the work after the return of a lost node, which may be days later. */
export function incidentPhases(
  entries: readonly StoredEntry[],
  outages: readonly ServiceOutage[],
  serviceOf: (resource: string) => string,
): IncidentPhase[] {
  const outage = combinedOutage(outages);
  const rejoined = entries.findIndex(
    ({ kind, at }, index) => kind === 'node-joined' && index > 0 && (!outage || at > (outage.endedAt ?? at)),
  );
  const shown = rejoined < 0 ? entries : entries.slice(0, rejoined + 1);
  const measured = shown.flatMap((entry): IncidentPhase[] => {
    const { kind, node, resource, data, at: endedAt } = entry;
    const before = (ms: unknown): string => isoTime(eventMs(entry) - Number(ms ?? 0));
    if (kind === 'node-lost' && data.silentMs)
      return [{ kind: 'detection', subject: node ?? '', ...NO_OPERATION, startedAt: before(data.silentMs), endedAt }];
    const failed = kind === 'operation-failed';
    if (resource === null || !isRoleChange(entry) || !(failed || kind === 'operation-finished')) return [];
    const about = { subject: resource, service: serviceOf(resource), operation: String(data.operation), failed };
    return [{ kind: 'operation', ...about, startedAt: before(data.durationMs), endedAt }];
  });
  const down = outages.filter(isReal).map(({ service, startMs, endMs }): IncidentPhase => {
    const endedAt = endMs === null ? null : isoTime(endMs);
    return { kind: 'outage', subject: service, ...NO_OPERATION, service, startedAt: isoTime(startMs), endedAt };
  });
  return [...measured, ...waitsIn(shown), ...down].sort(
    (one, other) => Date.parse(one.startedAt) - Date.parse(other.startedAt),
  );
}
