/** Formats an incident as text, for the page and for the copied report. */
import type { JournalEntry } from '@nyx/crm/contract';
import type { Incident, OutagePhase } from '../model/incidents.ts';
import { texts } from './index.ts';
import { duration } from './times.ts';

export function labelOf({ kind, subject, operation }: OutagePhase): string {
  const { detection, fencing } = texts().incident;
  if (kind === 'detection') return detection;
  return kind === 'fencing' ? fencing : `${operation === 'start' ? '' : `${operation} `}${subject}`;
}

export const since = (entry: JournalEntry, first: JournalEntry): string =>
  `+${duration(Math.max(0, Date.parse(entry.at) - Date.parse(first.at)))}`;

/** Returns the downtime of an outage as text. */
export const downtimeText = ({ downtimeMs, isEstimated }: Incident): string =>
  downtimeMs === null ? texts().incident.awayUnknown : texts().incident.away(duration(downtimeMs), isEstimated);

/** Returns a plain-text incident report: the downtime and its phases, followed by every event. */
export function reportOf(incident: Incident): string {
  const { first, entries, isOutage, parts } = incident;
  const spent = parts.map((part) => `  ${labelOf(part)}: ${duration(part.durationMs)}`);
  const steps = entries.map((entry) => `${entry.at}  ${since(entry, first).padStart(8)}  ${entry.message}`);
  return [...(isOutage ? [downtimeText(incident), ...spent, ''] : []), ...steps].join('\n');
}
