/**
 * Lists the outage records. The DC keeps a record in the replicated state while the outage lasts, and writes it to the
 * event log when it has ended.
 */

import type { ConfirmedFinding, ServiceIncident } from '../replicated/messages/alert-messages.ts';
import { isOutage, isUncertain, outagePeriodOf } from '../replicated/state/incidents.ts';
import { isAnsweredLocally } from '../replicated/state/probe-results.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { OutagePeriod } from '../reporting/service-events.ts';
import { eventMs, namedIn } from './event-subjects.ts';

export interface ServiceOutage extends OutagePeriod {
  readonly isCertain: boolean;
  /** The events that report its beginning and its end. */
  readonly reports: readonly StoredEntry[];
}

/** Returns the outages. If `entries` lacks the cause of one, its first report takes that place. */
export function serviceOutages(entries: readonly StoredEntry[], current: readonly ServiceIncident[]): ServiceOutage[] {
  const known = new Set<number | null>(entries.map(({ seq }) => seq));
  const alerts = new Map<string, readonly StoredEntry[]>();
  const outages: ServiceOutage[] = [];
  const add = (period: OutagePeriod, isCertain: boolean, end: readonly StoredEntry[]): void => {
    const reports = [...(alerts.get(period.service) ?? []), ...end];
    alerts.delete(period.service);
    const causeSeq = known.has(period.causeSeq) ? period.causeSeq : (reports[0]?.seq ?? null);
    outages.push({ ...period, causeSeq, isCertain, reports });
  };
  for (const entry of entries) {
    const { periods } = entry.parameters;
    if (Array.isArray(periods)) for (const period of periods) add(period, true, [entry]);
    else if (entry.kind === 'service-down' || entry.code === 'outage-began')
      for (const service of namedIn(entry, 'resource')) alerts.set(service, [...(alerts.get(service) ?? []), entry]);
  }
  for (const incident of current.filter((each) => isOutage(each, outagePeriodOf(each))))
    add(outagePeriodOf(incident), !isUncertain(incident), []);
  return outages;
}

/**
 * Returns the periods in which a service answered only its own host. One whose end was not logged, and that is not among
 * the `current` findings, ended at an unknown time.
 */
export function possibleOutages(
  entries: readonly StoredEntry[],
  current: readonly ConfirmedFinding[],
): ServiceOutage[] {
  const own = entries.filter(({ code }) => code === 'possible-outage-began' || code === 'possible-outage-ended');
  return [...Map.groupBy(own, ({ parameters }) => String(parameters.service))].flatMap(([service, events]) =>
    events.flatMap((began, index): ServiceOutage[] => {
      if (began.code !== 'possible-outage-began') return [];
      const next = events[index + 1];
      const ended = next?.code === 'possible-outage-ended' ? next : undefined;
      const startMs = Number(began.parameters.startMs);
      const isOngoing = !next && isAnsweredLocally(current, service);
      const endMs = isOngoing ? null : eventMs(ended ?? began);
      // The two events can have the wall clocks of different nodes.
      const downtimeMs = ended
        ? (ended.clusterMs ?? eventMs(ended)) - (began.clusterMs ?? eventMs(began)) + eventMs(began) - startMs
        : null;
      const reports = ended ? [ended] : [];
      return [
        { service, causeSeq: began.seq, startMs, endMs, downtimeMs, isEstimated: false, isCertain: false, reports },
      ];
    }),
  );
}
