/**
 * The state of alerting: the open service incidents, whether each was alerted, and the alerts still to be delivered.
 *
 * It is replicated, so that a new DC continues where the previous one stopped and does not repeat an alert.
 */

import { indexBy } from '@nyx/foundation';
import type { Static } from 'typebox';
import type { OutagePeriod } from '../../reporting/service-events.ts';
import { Num, ReadonlyFields, Text } from '../../schema-parts.ts';
import type { ServiceIncident } from '../messages/alert-messages.ts';
import type { Moment } from '../messages/moment.ts';

/** The subject of an outage is the id of a top-level resource. That of a problem contains a space, which no id does. */
export const problemSubject = (name: string, nodes: readonly string[]): string =>
  ['problem', name, ...nodes.slice(0, SUBJECT_NODES_MAX)].join(' ');
export const nodesOfSubject = (subject: string): readonly string[] => subject.split(' ').slice(2);
export const isService = (subject: string): boolean => !subject.includes(' ');
const SUBJECT_NODES_MAX = 2;

/** A planned interruption that is shorter than this is not kept in the history. */
const PLANNED_OUTAGE_MIN_MS = 1000;

export const isOpen = ({ state }: ServiceIncident): boolean => state !== 'ended';
export const isAlerted = ({ alert }: ServiceIncident): boolean => alert !== 'unsent';
export const isUnplanned = ({ origin }: ServiceIncident): boolean => origin === 'unplanned';
/** Whether the incident is planned work that has caused no alert. */
export const isRoutine = (incident: ServiceIncident): boolean => !isUnplanned(incident) && !isAlerted(incident);
/** Whether the only evidence is that the service's node was unreachable. */
export const isUncertain = ({ state }: ServiceIncident): boolean => state === 'suspected' || state === 'reappeared';

/**
 * `measuredMs` is how long clients got no response. Without it, the downtime is estimated as the time from when the
 * service was last known to be up until it was seen up again.
 */
export function outagePeriodOf(incident: ServiceIncident, measuredMs: number | null = null): OutagePeriod {
  const { subject, causeSeq, lastHealthyMs, notedMs, epochOffsetMs } = incident;
  const endMs = isOpen(incident) ? null : incident.recoveredMs;
  const downtimeMs =
    measuredMs ?? (lastHealthyMs === null || endMs === null ? null : Math.max(0, endMs - lastHealthyMs));
  const startMs =
    measuredMs === null || endMs === null ? (lastHealthyMs ?? notedMs) : Math.min(notedMs, endMs - measuredMs);
  return {
    service: subject,
    causeSeq,
    startMs: startMs + epochOffsetMs,
    endMs: endMs === null ? null : endMs + epochOffsetMs,
    ...(endMs !== null && { endClusterMs: endMs }),
    downtimeMs,
    isEstimated: measuredMs === null,
  };
}

/** An unplanned incident that is noted now, and whose details are unknown. */
export const blankIncident = (subject: string, { epochMs, clusterMs }: Moment): ServiceIncident => ({
  subject,
  state: 'down',
  origin: 'unplanned',
  alert: 'unsent',
  lastHealthyMs: null,
  notedMs: clusterMs,
  recoveredMs: null,
  epochOffsetMs: epochMs - clusterMs,
  node: null,
  causeSeq: null,
  summary: null,
});

/** Whether clients lost a service. They did not if it turns out to have kept running, or is starting for the first time. */
export function isOutage(incident: ServiceIncident, period: OutagePeriod): boolean {
  if (!isService(incident.subject) || period.downtimeMs === 0) return false;
  return (
    !isRoutine(incident) ||
    (incident.lastHealthyMs !== null && (period.downtimeMs ?? Infinity) >= PLANNED_OUTAGE_MIN_MS)
  );
}

/** An event log entry for which an alert still has to be delivered. */
export const PendingAlert = ReadonlyFields({
  /** The id of the alert in the configuration. */
  alert: Text,
  seq: Num,
  /** When the entry was written, by its writer's wall clock. */
  atMs: Num,
});
export type PendingAlert = Static<typeof PendingAlert>;

export type AlertKey = Pick<PendingAlert, 'alert' | 'seq'>;

export const hasAlert = (list: readonly AlertKey[], { alert, seq }: AlertKey): boolean =>
  list.some((each) => each.alert === alert && each.seq === seq);

/** The maximum number of pending messages for each alert. Beyond it, the oldest are dropped. */
export const PENDING_ALERTS_MAX = 100;
/** Events older than this are no longer alerted. */
export const ALERT_MAX_AGE_MS = 86_400_000;

/** An operator's acknowledgment of the problem `id`. `summary` is its English text, for the event log. */
export const StoredAcknowledgment = ReadonlyFields({
  id: Text,
  summary: Text,
  by: Text,
  reason: Text,
  at: Text,
});
export type StoredAcknowledgment = Static<typeof StoredAcknowledgment>;

const incidentsAbout = indexBy(({ subject }: ServiceIncident) => subject);

/** Returns the incident of a top-level resource or a problem. Each subject has at most one. */
export const findIncident = (incidents: readonly ServiceIncident[], subject: string): ServiceIncident | undefined =>
  incidentsAbout(incidents, subject)[0];

export const findOpenIncident = (incidents: readonly ServiceIncident[], subject: string): ServiceIncident | undefined =>
  incidentsAbout(incidents, subject).find(isOpen);

/**
 * How long an alert stays pending before one more member sends it. Longer than the default timeout of a delivery, so that
 * a slow recipient gets no duplicates.
 */
export const ALERT_TURN_MS = 12_000;
