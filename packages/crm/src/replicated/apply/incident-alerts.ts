/** Applies the DC's updates to service incidents, and tracks the alerts that have not been delivered yet. */

import type { MessageOf, Summary } from '../messages/messages.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import {
  ALERT_MAX_AGE_MS,
  alertedElsewhere,
  findIncident,
  hasAlert,
  PENDING_ALERTS_MAX,
  type PendingAlert,
  type ServiceIncident,
} from '../state/incidents.ts';
import { entriesAfter, writeEntry } from '../state/journal.ts';
import { alertsCausedBy } from './alert-selection.ts';
import type { ApplyContext } from './context.ts';

export function applyIncidentUpdate(context: ApplyContext, update: MessageOf<'incidents'>): void {
  const { state, partitionRole, writer } = context;
  const changed = update.incidents.map((incident): ServiceIncident => {
    const before = findIncident(state.alerting.incidents, incident.subject);
    const isFirstAlert = incident.isAlerted && before?.isAlerted !== true;
    return {
      ...incident,
      isAlertedOutsidePrimary: isFirstAlert ? partitionRole !== 'primary' : (before?.isAlertedOutsidePrimary ?? false),
    };
  });
  const gone = new Set([...update.ended, ...changed.map(({ subject }) => subject)]);
  state.alerting.incidents = [...state.alerting.incidents.filter(({ subject }) => !gone.has(subject)), ...changed];
  if (update.takeoverGaps !== undefined) state.alerting.takeoverGaps = update.takeoverGaps;
  if (update.endedAcknowledgments) endAcknowledgments(context, update.endedAcknowledgments);
  if (update.successors) state.alerting.successors = update.successors;
  if (update.probeFindings) state.alerting.probeFindings = update.probeFindings;
  for (const { event, ...about } of update.entries) writeEntry(state, writer, { ...about, ...event });
}

export function applyProblems({ state, sender }: ApplyContext, { problems }: MessageOf<'problems'>): void {
  state.minorRevisions.alerts += 1;
  const others = state.alerting.nodeProblems.filter(({ node }) => node !== sender && findNode(state, node));
  state.alerting.nodeProblems = [...others, { node: sender, problems }];
}

/** Ends the acknowledgments whose problems the DC no longer finds, so that they do not cover a recurrence. */
export function endAcknowledgments({ state, writer }: ApplyContext, ids: readonly string[]): void {
  const known = state.alerting.acknowledgments;
  for (const { id, summary } of known)
    if (ids.includes(id)) writeEntry(state, writer, { code: 'acknowledgment-ended', parameters: { id, summary } });
  state.alerting.acknowledgments = known.filter(({ id }) => !ids.includes(id));
}

export function applyAlertsDelivered({ state }: ApplyContext, { deliveries }: MessageOf<'alerts-delivered'>): void {
  state.alerting.pendingAlerts = state.alerting.pendingAlerts.filter((pending) => !hasAlert(deliveries, pending));
}

/**
 * Merges the incidents for which members sent alerts while they were partitioned, so that each alert is followed by a
 * recovery alert. If the winning state has no such incident, the service is considered healthy, unless that state was
 * loaded from disk (`isLive` is false).
 */
export function mergeAlertedIncidents(context: ApplyContext, summaries: readonly Summary[], isLive: boolean): void {
  const { state, writer } = context;
  for (const subject of new Set(summaries.flatMap(({ alertedOutsidePrimary }) => alertedOutsidePrimary))) {
    const known = state.alerting.incidents.find((incident) => incident.subject === subject);
    if (known?.isAlerted) continue;
    const { epochMs } = writer;
    const unknown = {
      ...alertedElsewhere(subject, epochMs),
      ...(isLive && { lastHealthyMs: epochMs, endedMs: epochMs }),
    };
    state.alerting.incidents = [
      ...state.alerting.incidents.filter((incident) => incident !== known),
      { ...unknown, ...known, isAlerted: true, isAlertedOutsidePrimary: true },
    ];
  }
}

/**
 * Marks all alerted incidents as known to the primary partition. Members that join later receive them with the state.
 */
export function markAlertsShared(state: ClusterState): void {
  if (!state.alerting.incidents.some(({ isAlertedOutsidePrimary }) => isAlertedOutsidePrimary)) return;
  state.alerting.incidents = state.alerting.incidents.map((incident) => ({
    ...incident,
    isAlertedOutsidePrimary: false,
  }));
}

/** Queues the alerts for the events that were logged since the last call, and drops expired and excess alerts. */
export function queueAlerts({ state, configuration, writer }: ApplyContext): void {
  if (state.lastSeq === state.alerting.alertedSeq) return;
  const since = state.alerting.alertedSeq;
  state.alerting.alertedSeq = state.lastSeq;
  const alerts = configuration?.alerts ?? [];
  if (alerts.length === 0 && state.alerting.pendingAlerts.length === 0) return;
  const fresh = entriesAfter(state, since)
    .flatMap((entry) => alerts.flatMap((alert) => alertsCausedBy(state.journal, alert, entry)))
    .map(({ alert, seq }): PendingAlert => ({ alert, seq, atMs: writer.epochMs }));
  const isConfigured = ({ alert }: PendingAlert): boolean => alerts.some(({ id }) => id === alert);
  const known = state.alerting.pendingAlerts.filter(
    (pending) => isConfigured(pending) && writer.epochMs - pending.atMs <= ALERT_MAX_AGE_MS,
  );
  if (fresh.length === 0 && known.length === state.alerting.pendingAlerts.length) return;
  const counted = Map.groupBy([...known, ...fresh], ({ alert }) => alert);
  const kept = new Set([...counted.values()].flatMap((pending) => pending.slice(-PENDING_ALERTS_MAX)));
  state.alerting.pendingAlerts = [...known, ...fresh].filter((pending) => kept.has(pending));
}
