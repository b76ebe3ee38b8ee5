/**
 * Finds the period in which each service was down, and the event that caused it.
 *
 * `service-down` and `service-back` are logged late and for several services at once, because they are alerts. The
 * periods come from their parameters and, until they are logged, from the open incidents of the alerting state.
 */
import { isService, outagePeriodOf, type ServiceIncident } from '../replicated/state/incidents.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { OutagePeriod } from '../reporting/service-events.ts';
import { eventMs, isClusterRestart, namedIn } from './event-subjects.ts';

export interface ServiceOutage extends OutagePeriod {
  readonly isCertain: boolean;
  /** Its `service-down` and `service-back` events. */
  readonly reports: readonly StoredEntry[];
}

/** How long before an outage without a recorded cause the last work on the service is looked for. */
const WORKED_WITHIN_MS = 120_000;
const PLANNING_MS = 500;

function periodsIn(entry: StoredEntry): readonly OutagePeriod[] {
  const { periods } = entry.parameters;
  return Array.isArray(periods) ? periods : [];
}

/** Returns the outages. Their `causeSeq` is an event of `entries`, if there is any. */
export function serviceOutages(
  entries: readonly StoredEntry[],
  current: readonly ServiceIncident[],
  serviceOf: (resource: string) => string,
): ServiceOutage[] {
  const ended: ServiceOutage[] = [];
  const open = new Map<string, ServiceOutage>();
  // A service that is deleted while it is down gets no `service-back`.
  const abandon = (outage: ServiceOutage) => ended.push({ ...outage, endMs: Math.max(...outage.reports.map(eventMs)) });
  for (const entry of entries.filter(({ kind }) => kind === 'service-down' || kind === 'service-back')) {
    for (const period of periodsIn(entry)) {
      const before = open.get(period.service);
      open.delete(period.service);
      if (entry.kind === 'service-back') {
        ended.push({ ...period, isCertain: true, reports: [...(before?.reports ?? []), entry] });
        continue;
      }
      if (before) abandon(before);
      open.set(period.service, { ...period, isCertain: true, reports: [entry] });
    }
  }
  const latest = current
    .filter(({ subject, isSudden, isAlerted }) => isService(subject) && (isSudden || isAlerted))
    .map((incident): ServiceOutage => {
      const period = outagePeriodOf(incident);
      const reports = open.get(period.service)?.reports ?? [];
      open.delete(period.service);
      return { ...period, isCertain: !incident.isUncertain || period.endMs !== null, reports };
    });
  for (const outage of open.values()) abandon(outage);
  const known = new Set<number | null>(entries.map(({ seq }) => seq));
  return [...ended, ...latest].map((outage) =>
    known.has(outage.causeSeq) ? outage : { ...outage, causeSeq: likelyCause(entries, outage, serviceOf)?.seq ?? null },
  );
}

/** The manager records no cause if the service was stopped in an orderly way or has not started yet, or if all nodes were down. */
function likelyCause(
  entries: readonly StoredEntry[],
  { service, startMs, downtimeMs, reports }: ServiceOutage,
  serviceOf: (resource: string) => string,
): StoredEntry | undefined {
  // No event precedes a restart by the host.
  const { causes } = reports[0] ? reports[0].parameters : {};
  if (Array.isArray(causes) && causes[0]?.type === 'restarting') return reports[0];
  const isCause = (entry: StoredEntry): boolean => {
    if (entry.kind !== 'transition-started' && entry.kind !== 'operation-finished' && !isClusterRestart(entry))
      return false;
    const agoMs = startMs - eventMs(entry);
    // The DC notes the outage while it plans, a moment before it announces the plan.
    if (agoMs < -PLANNING_MS) return false;
    if (isClusterRestart(entry))
      return agoMs < WORKED_WITHIN_MS || (downtimeMs === null && reports.at(-1)?.kind === 'service-back');
    return agoMs < WORKED_WITHIN_MS && namedIn(entry, 'resource').some((name) => serviceOf(name) === service);
  };
  const end = reports[0] ? entries.indexOf(reports[0]) : entries.length;
  return entries.slice(0, end).findLast(isCause) ?? reports[0] ?? entries.find((entry) => eventMs(entry) >= startMs);
}
