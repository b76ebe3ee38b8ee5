/**
 * Lists the outage records. The DC keeps a record in the replicated state while the outage lasts, and writes it to the
 * event log when it has ended.
 */

import type { ServiceIncident } from '../replicated/messages/alert-messages.ts';
import { isOutage, isUncertain, outagePeriodOf } from '../replicated/state/incidents.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { OutagePeriod } from '../reporting/service-events.ts';
import { namedIn } from './event-subjects.ts';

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
