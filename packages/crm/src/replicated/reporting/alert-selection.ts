/** Selects the events that each recipient is alerted to. */

import type { AlertConfiguration } from '@nyx/config';
import type { StoredEntry } from '../../reporting/catalog.ts';
import type { AlertKey } from '../state/incidents.ts';

/**
 * Returns the alerts that the new event `entry` causes for one recipient. Failovers are combined into one alert after the
 * cluster has settled: the recipient wants to know that the service moved, and needs no alert for each resource.
 */
export function alertsCausedBy(
  journal: readonly StoredEntry[],
  alert: AlertConfiguration,
  entry: StoredEntry,
): readonly AlertKey[] {
  if (selects(alert, entry)) return [{ alert: alert.id, seq: entry.seq }];
  if (entry.kind !== 'settled' || !alert.events.includes('failover')) return [];
  const last = journal.findLast(({ kind, seq }) => seq < entry.seq && (kind === 'settled' || kind === 'failover'));
  return last?.kind === 'failover' ? [{ alert: alert.id, seq: last.seq }] : [];
}

/** False for the events of a kind that are routine, or that another alert reports. */
function needsAlert({ kind, code, data }: StoredEntry): boolean {
  // The failures before the first attempt have been reported.
  if (data.isRetry === true) return false;
  // A successful probe changes nothing, unless it found the resource active on another node too.
  if (kind === 'operation-finished') return data.operation !== 'monitor' || 'alsoOn' in data;
  // A witness that stays unusable is reported as a problem.
  if (kind === 'witness') return code.startsWith('record-');
  // An inconsistent state suspends failover.
  if (kind === 'divergence') return code === 'state-inconsistent';
  return kind !== 'failover';
}

/** Returns whether the recipient gets a separate alert for this event. */
export function selects({ receiver, events }: AlertConfiguration, entry: StoredEntry): boolean {
  if (!events.some((kind) => kind === entry.kind) || !needsAlert(entry)) return false;
  // To an alert agent, a failure looks like its failed operation. Only a recurring monitor has no such event.
  const isDuplicate = entry.kind === 'failure' && events.includes('operation-failed') && !('trigger' in entry.data);
  return receiver.to !== 'ocf' || !isDuplicate;
}
