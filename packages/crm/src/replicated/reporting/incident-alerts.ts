/** Applies the DC's updates to service incidents, and tracks the alerts that have not been delivered yet. */

import type { ClusterConfiguration } from '@nyx/config';
import type { StoredEntry } from '../../reporting/catalog.ts';
import type { PartitionRole } from '../agreement/primary-component.ts';
import type { ConfirmedFinding, ServiceIncident } from '../messages/alert-messages.ts';
import type { MessageOf, Summary } from '../messages/messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import {
  ALERT_MAX_AGE_MS,
  blankIncident,
  findIncident,
  hasAlert,
  isAlerted,
  PENDING_ALERTS_MAX,
  type PendingAlert,
} from '../state/incidents.ts';
import { isAnsweredLocally } from '../state/probe-results.ts';
import type { Writer } from '../state/writer.ts';
import { alertsCausedBy } from './alert-selection.ts';
import { guarded } from './guard.ts';
import { appendEntry, entriesAfter, reportingOf } from './journal.ts';

/** What reporting code needs of the context in which a message is applied. */
export interface ReportingContext {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration | null;
  readonly partitionRole: PartitionRole;
  readonly sender: string;
  readonly writer: Writer;
}

export function applyIncidentUpdate(context: ReportingContext, update: MessageOf<'incidents'>): void {
  const { state, partitionRole, writer } = context;
  const changed = update.incidents.map((incident): ServiceIncident => {
    const before = findIncident(reportingOf(state).incidents, incident.subject);
    if (!isAlerted(incident)) return incident;
    if (before && isAlerted(before)) return { ...incident, alert: before.alert };
    return { ...incident, alert: partitionRole === 'primary' ? 'sent' : 'sent-outside-primary' };
  });
  const gone = new Set([...update.ended, ...changed.map(({ subject }) => subject)]);
  reportingOf(state).incidents = [
    ...reportingOf(state).incidents.filter(({ subject }) => !gone.has(subject)),
    ...changed,
  ];
  if (update.probeFindings) applyProbeFindings(context, update.probeFindings);
  for (const { event, ...about } of update.entries) appendEntry(state, writer, { ...about, ...event });
}

/** Logs the beginning and the end of each period in which a service answers only its own host. */
function applyProbeFindings({ state, writer }: ReportingContext, findings: readonly ConfirmedFinding[]): void {
  const before = reportingOf(state).probeFindings;
  reportingOf(state).probeFindings = findings;
  const onlyIn = (one: readonly ConfirmedFinding[], other: readonly ConfirmedFinding[]) =>
    one.filter(({ service, finding }) => finding === 'answered-locally' && !isAnsweredLocally(other, service));
  for (const { service } of onlyIn(before, findings))
    appendEntry(state, writer, { code: 'possible-outage-ended', parameters: { service }, resource: service });
  for (const { service, sinceMs } of onlyIn(findings, before)) {
    const startMs = writer.epochMs - (state.clusterMs - sinceMs);
    appendEntry(state, writer, { code: 'possible-outage-began', parameters: { service, startMs }, resource: service });
  }
}

export function applyAlertsDelivered({ state }: ReportingContext, { deliveries }: MessageOf<'alerts-delivered'>): void {
  reportingOf(state).pendingAlerts = reportingOf(state).pendingAlerts.filter(
    (pending) => !hasAlert(deliveries, pending),
  );
}

/**
 * Merges the incidents for which members sent alerts while they were partitioned, so that each alert is followed by a
 * recovery alert. If the winning state has no such incident, the service is considered healthy, unless that state was
 * loaded from disk (`isLive` is false).
 */
export function mergeAlertedIncidents(context: ReportingContext, summaries: readonly Summary[], isLive: boolean): void {
  const { state, writer } = context;
  for (const subject of new Set(summaries.flatMap(({ alertedOutsidePrimary }) => alertedOutsidePrimary))) {
    const known = reportingOf(state).incidents.find((incident) => incident.subject === subject);
    if (known && isAlerted(known)) continue;
    const { clusterMs } = state;
    const unknown: ServiceIncident = {
      ...blankIncident(subject, { epochMs: writer.epochMs, clusterMs }),
      ...(isLive && { state: 'ended', lastHealthyMs: clusterMs, recoveredMs: clusterMs }),
    };
    reportingOf(state).incidents = [
      ...reportingOf(state).incidents.filter((incident) => incident !== known),
      { ...unknown, ...known, alert: 'sent-outside-primary' },
    ];
  }
}

/**
 * Marks all alerted incidents as known to the primary partition. Members that join later receive them with the state.
 */
export function markAlertsShared(state: ClusterState): void {
  const reporting = reportingOf(state);
  if (!reporting.incidents.some(({ alert }) => alert === 'sent-outside-primary')) return;
  reporting.incidents = reporting.incidents.map((each) => (isAlerted(each) ? { ...each, alert: 'sent' } : each));
}

/**
 * Ages the incidents by the time for which no manager has run. Cluster time stands still meanwhile, so only the wall clock
 * shows that a cluster was shut down for a night.
 */
export function ageIncidents({ state, writer }: ReportingContext): void {
  const reporting = reportingOf(state);
  reporting.incidents = reporting.incidents.map((incident) => {
    const { lastHealthyMs, notedMs, recoveredMs, epochOffsetMs } = incident;
    const missedMs = Math.max(0, writer.epochMs - state.clusterMs - epochOffsetMs);
    return {
      ...incident,
      lastHealthyMs: lastHealthyMs === null ? null : lastHealthyMs - missedMs,
      notedMs: notedMs - missedMs,
      recoveredMs: recoveredMs === null ? null : recoveredMs - missedMs,
      epochOffsetMs: epochOffsetMs + missedMs,
    };
  });
}

/** Queues the alerts for the events that were logged since the last call, and drops expired and excess alerts. */
export function queueAlerts({ state, configuration, writer }: ReportingContext): void {
  if (reportingOf(state).lastSeq === reportingOf(state).alertedSeq) return;
  const since = reportingOf(state).alertedSeq;
  reportingOf(state).alertedSeq = reportingOf(state).lastSeq;
  // Pacemaker still runs the same alert agents, and some of them act on the hosts.
  const alerts = configuration && !configuration.observing ? configuration.alerts : [];
  if (alerts.length === 0 && reportingOf(state).pendingAlerts.length === 0) return;
  // An alert that the recipient has not asked for is better than an outage without one.
  const selected = (alert: (typeof alerts)[number], entry: StoredEntry) =>
    guarded(state, 'selecting alerts', () => alertsCausedBy(reportingOf(state).journal, alert, entry)) ??
    (['service-down', 'service-back', 'problem'].includes(entry.kind) ? [{ alert: alert.id, seq: entry.seq }] : []);
  const fresh = entriesAfter(state, since)
    .flatMap((entry) => alerts.flatMap((alert) => selected(alert, entry)))
    .map(({ alert, seq }): PendingAlert => ({ alert, seq, atMs: writer.epochMs }));
  const isConfigured = ({ alert }: PendingAlert): boolean => alerts.some(({ id }) => id === alert);
  const known = reportingOf(state).pendingAlerts.filter(
    (pending) => isConfigured(pending) && writer.epochMs - pending.atMs <= ALERT_MAX_AGE_MS,
  );
  if (fresh.length === 0 && known.length === reportingOf(state).pendingAlerts.length) return;
  const counted = Map.groupBy([...known, ...fresh], ({ alert }) => alert);
  const kept = new Set([...counted.values()].flatMap((pending) => pending.slice(-PENDING_ALERTS_MAX)));
  reportingOf(state).pendingAlerts = [...known, ...fresh].filter((pending) => kept.has(pending));
}
