/** Selects the events that each recipient is alerted to. */

import type { AlertConfiguration, AlertEvent } from '@nyx/config';
import { isKnownKind, type JournalKind } from '@nyx/contract/event-kinds';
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

/**
 * A successful probe changes nothing, so it causes an alert only if it found the resource active on another node too.
 */
const isProbe = ({ kind, data }: StoredEntry): boolean => kind === 'operation-finished' && data.operation === 'monitor';

/** The subject under which recipients subscribe to each kind of event. `null`: no alert of its own. */
const ALERT_EVENTS: Readonly<Record<JournalKind, AlertEvent | null>> = {
  'node-joined': 'node',
  'node-lost': 'node',
  'node-left': 'node',
  'shutdown-failed': null,
  'node-unfit': null,
  'node-fit': null,
  'link-down': null,
  'link-up': null,
  network: null,
  quorum: null,
  dc: null,
  'fencing-delayed': 'fencing',
  'fencing-started': 'fencing',
  'fencing-succeeded': 'fencing',
  'fencing-failed': 'fencing',
  'powered-on': 'fencing',
  'power-on-failed': 'fencing',
  'unfencing-succeeded': null,
  'unfencing-failed': 'fencing',
  'transition-started': null,
  'operation-started': null,
  'operation-finished': 'operation',
  'operation-failed': 'operation',
  failure: 'failure',
  retry: null,
  'launch-failed': null,
  'launch-recovered': null,
  'multiply-active': 'service',
  failover: null,
  'service-down': 'service',
  'service-back': 'service',
  outage: null,
  problem: 'redundancy',
  'problem-resolved': 'redundancy',
  'witness-record': 'redundancy',
  settled: null,
  configuration: null,
  command: null,
  attribute: null,
  data: null,
  divergence: null,
};

/** Returns the subject of the event's alert, or `null` if it causes none, as with every unknown kind. */
export function eventOf(entry: StoredEntry): AlertEvent | null {
  const { kind, data } = entry;
  if (isProbe(entry) && !('alsoOn' in data)) return null;
  // The failures before the first attempt have been reported.
  if (data.isRetry === true) return null;
  // An inconsistent state suspends failover.
  if (kind === 'divergence' && data.code === 'NYX_CLUSTER_STATE_INCONSISTENT') return 'redundancy';
  return isKnownKind(kind) ? ALERT_EVENTS[kind] : null;
}

/** Returns whether the recipient gets a separate alert for this event. */
function selects({ receiver, events }: AlertConfiguration, entry: StoredEntry): boolean {
  const event = eventOf(entry);
  if (event === null) return false;
  if (receiver.to !== 'ocf') return events.includes(event);
  // Alert agents get only the outcome of fencing, and get failures as failed operations. A failed recurring monitor is
  // the exception, because `failure` is its only event.
  if (event === 'fencing' && !OUTCOMES.includes(entry.kind)) return false;
  if (event !== 'failure' || !events.includes('operation')) return events.includes(event);
  return 'trigger' in entry.data;
}

const OUTCOMES: readonly StoredEntry['kind'][] = ['fencing-succeeded', 'fencing-failed'];
