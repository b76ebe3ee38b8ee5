/**
 * Decides when to alert on the beginning and the end of an incident.
 *
 * An incident is reported after a grace period, and its end once the service has stayed up for a while. Flapping in
 * between counts as one incident. So a planned move or a restart of Nyx causes no alert, and each outage is reported
 * once.
 */

import type { ServiceHealth } from '../../health/services.ts';
import { isService, type ServiceIncident, type Subject } from '../../replicated/state/incidents.ts';

/** How long an incident must last before it is reported. */
export const ALERT_GRACE_PERIOD_MS = {
  /** A service went down unexpectedly. */
  sudden: 10_000,
  /** The service may still be running on a lost node that has not been fenced yet. */
  uncertain: 30_000,
  /** The outage was planned. */
  planned: 60_000,
  /** Failover is not possible or the witness is unusable, but no service is down because of that. */
  redundancy: 60_000,
} as const;
/** How long a recovery must last before it is reported. */
export const STEADY_MS = 10_000;
/** How much longer a recovery alert waits for other services that are still recovering. */
const CHAIN_MS = 120_000;

/** The changes to the incidents, and the alerts that are due now. */
export interface IncidentReview {
  /** New and changed incidents. */
  readonly incidents: readonly ServiceIncident[];
  readonly ended: readonly Subject[];
  readonly outagesToReport: readonly ServiceIncident[];
  readonly recoveriesToReport: readonly ServiceIncident[];
  /** The time until the next review is due, or `null` if no timer is needed. */
  readonly nextReviewMs: number | null;
}

interface OpenIncident {
  readonly incident: ServiceIncident;
  /** The time until the beginning or the end is due to be reported, or `null` if time alone will not make it due. */
  readonly dueMs: number | null;
  readonly isOver: boolean;
}

interface Members {
  /**
   * The time since the last membership change. The grace period of an uncertain outage restarts with each change,
   * because a partitioned member would be fenced within that period.
   */
  readonly membershipAgeMs: number;
  /** All members are shutting down, so this is the last chance to report an outage. */
  readonly isFinalReview: boolean;
  /** The cluster has not settled, so services that are down may still recover. */
  readonly isBusy: boolean;
}

/**
 * Compares the known incidents with the current health of their subjects. `ageOf` returns the age of a wall-clock
 * timestamp. An incident whose subject is no longer in `healthBySubject` ends without an alert.
 */
export function reviewIncidents(
  known: readonly ServiceIncident[],
  healthBySubject: ReadonlyMap<Subject, ServiceHealth>,
  epochMs: number,
  ageOf: (notedMs: number) => number,
  members: Members = { membershipAgeMs: Number.POSITIVE_INFINITY, isFinalReview: false, isBusy: false },
): IncidentReview {
  const ended: Subject[] = known.filter(({ subject }) => !healthBySubject.has(subject)).map(({ subject }) => subject);
  const open: OpenIncident[] = [];
  for (const [subject, health] of healthBySubject) {
    const before = known.find((incident) => incident.subject === subject);
    const incident = updatedIncident(before, subject, health, epochMs);
    if (incident !== null) open.push({ incident, ...dueOf(incident, health, ageOf, members) });
    else if (before) ended.push(subject);
  }
  const isDue = ({ dueMs }: OpenIncident): boolean => dueMs !== null && dueMs <= 0;
  const isFirst = ({ incident, isOver }: OpenIncident): boolean => !isOver && !incident.isAlerted;
  // Services that went down together are reported in one alert.
  const begins = open.some((each) => isFirst(each) && isDue(each) && isService(each.incident.subject));
  const begun = open.filter(
    (each) => isFirst(each) && (isDue(each) || (begins && isService(each.incident.subject) && each.incident.isSudden)),
  );
  const over = open.filter((each) => each.isOver && isDue(each));
  const isNearEnd = ({ incident, dueMs, isOver }: OpenIncident): boolean =>
    isService(incident.subject) && dueMs !== null && dueMs > 0 && (isOver || incident.isSudden);
  // In a dependency chain, such as a disk and the service that uses it, the last may recover long after the first.
  const awaitsChain =
    members.isBusy &&
    open.some(({ incident, isOver }) => isService(incident.subject) && incident.isAlerted && !isOver) &&
    over.some(({ incident }) => isService(incident.subject)) &&
    over.every(({ dueMs }) => (dueMs ?? 0) > -CHAIN_MS);
  const awaitsOthers = awaitsChain || open.some(isNearEnd);
  const settled = over.filter(({ incident }) => !isService(incident.subject) || !awaitsOthers);
  const markReported = (each: OpenIncident): ServiceIncident =>
    begun.includes(each) ? { ...each.incident, isAlerted: true } : each.incident;
  const rest = open.filter((each) => !settled.includes(each));
  const waits = rest.flatMap(({ dueMs }) => (dueMs === null || dueMs <= 0 ? [] : [dueMs]));
  if (awaitsChain) waits.push(STEADY_MS);
  return {
    incidents: rest.map(markReported).filter((incident) => !known.includes(incident)),
    ended: [...ended, ...settled.map(({ incident }) => incident.subject)],
    outagesToReport: begun.map(({ incident }) => incident),
    recoveriesToReport: settled.map(({ incident }) => incident).filter(needsRecoveryAlert),
    nextReviewMs: waits.length === 0 ? null : Math.min(...waits),
  };
}

/** A short unplanned outage is reported only when it has ended. */
const needsRecoveryAlert = ({ subject, isSudden, isAlerted }: ServiceIncident): boolean =>
  isAlerted || (isSudden && isService(subject));

/** Stopping a failed service does not bring it back for its clients, so the outage lasts until it runs again. */
const outlastsStop = ({ subject, isAlerted, endedMs, isSudden, isUncertain }: ServiceIncident): boolean =>
  isAlerted || endedMs !== null || (isService(subject) && isSudden && !isUncertain);

/**
 * Returns the incident updated for the current health, or `null` if there is none. Returns `before` itself if
 * unchanged.
 */
function updatedIncident(
  before: ServiceIncident | undefined,
  subject: Subject,
  health: ServiceHealth,
  epochMs: number,
): ServiceIncident | null {
  switch (health.is) {
    case 'maintenance': {
      const wasOnlyUnreachable = before?.isUncertain && health.lastSeenOn?.includes(before.node ?? '');
      // A planned interruption that stayed open would count the whole maintenance window as downtime.
      return before && (before.isAlerted || (before.isSudden && !wasOnlyUnreachable)) ? before : null;
    }
    case 'unknown':
      return before ?? null;
    case 'stopped':
      return before && outlastsStop(before) ? before : null;
    case 'up':
      if (before === undefined || before.endedMs !== null) return before ?? null;
      // If the service is up on the same node, that node was only unreachable and there was no outage.
      return before.isUncertain && before.node === health.node
        ? { ...before, lastHealthyMs: epochMs, endedMs: epochMs, isSudden: false }
        : { ...before, endedMs: epochMs };
    case 'down': {
      // An unplanned outage shortly after a planned move is a new incident.
      const wasPlanned = before !== undefined && before.endedMs !== null && !before.isSudden && !before.isAlerted;
      if (wasPlanned && health.isSudden) return updatedIncident(undefined, subject, health, epochMs);
      const isSudden = health.isSudden || (before?.isSudden ?? false);
      const isUncertain = health.isUncertain && (before?.isUncertain ?? true);
      if (before) {
        // The loss of a node is detected shortly before its event is logged.
        const causeSeq = before.causeSeq ?? health.causeSeq;
        const now = { ...before, endedMs: null, isSudden, isUncertain, causeSeq };
        const isKnown =
          before.endedMs === null &&
          before.isSudden === isSudden &&
          before.isUncertain === isUncertain &&
          before.causeSeq === causeSeq;
        return isKnown ? before : now;
      }
      const lastHealthyMs = health.lastUpAgoMs === null ? null : epochMs - health.lastUpAgoMs;
      const { node, causeSeq } = health;
      return {
        subject,
        lastHealthyMs,
        notedMs: epochMs,
        node,
        causeSeq,
        isSudden,
        isUncertain,
        isAlerted: false,
        isAlertedOutsidePrimary: false,
        endedMs: null,
      };
    }
  }
}

function dueOf(
  incident: ServiceIncident,
  health: ServiceHealth,
  ageOf: (notedMs: number) => number,
  { membershipAgeMs, isFinalReview }: Members,
): Pick<OpenIncident, 'dueMs' | 'isOver'> {
  const { endedMs } = incident;
  if (endedMs !== null && health.is === 'up') return { isOver: true, dueMs: STEADY_MS - ageOf(endedMs) };
  // A stop soon after a recovery must neither erase the outage nor count as part of it.
  if (endedMs !== null && health.is === 'stopped') return { isOver: true, dueMs: 0 };
  if (!incident.isAlerted && health.is === 'stopped') return { isOver: false, dueMs: 0 };
  if (incident.isAlerted || health.is !== 'down') return { isOver: false, dueMs: null };
  const { isSudden, subject } = incident;
  if (isFinalReview && isService(subject) && !health.isUncertain) return { isOver: false, dueMs: 0 };
  const kind = !isService(subject) ? 'redundancy' : health.isUncertain ? 'uncertain' : isSudden ? 'sudden' : 'planned';
  const ageMs = ageOf(incident.notedMs);
  return {
    isOver: false,
    dueMs: ALERT_GRACE_PERIOD_MS[kind] - (kind === 'uncertain' ? Math.min(ageMs, membershipAgeMs) : ageMs),
  };
}
