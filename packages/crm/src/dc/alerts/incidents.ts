/**
 * Opens and ends incidents, and decides when to alert on their beginning and end.
 *
 * An incident is reported after a grace period, and its end once the service has stayed up for a while. Flapping in
 * between counts as one incident. So a planned move or a restart of Nyx causes no alert, and each outage is reported
 * once.
 */

import { PROBE_GAP_MS } from '../../health/client-probes.ts';
import type { ServiceHealth } from '../../health/services.ts';
import { isService, outagePeriodOf, type ServiceIncident } from '../../replicated/state/incidents.ts';
import type { OutagePeriod } from '../../reporting/service-events.ts';

/** How long an incident must last before it is reported. */
export const ALERT_GRACE_PERIOD_MS = {
  /** A service went down unexpectedly. */
  sudden: 10_000,
  /** The service may still be running on a lost node that has not been fenced yet. */
  uncertain: 30_000,
  /** The outage was planned. */
  planned: 60_000,
  /** A problem needs an operator, but no service is down because of it. The DC finds it some seconds after it began. */
  problem: 55_000,
} as const;
/** How long a recovery must last before it is reported. */
export const STEADY_MS = 10_000;
/** How much later than an outage its cause can seem to have begun. */
const SAME_FAULT_MS = 3000;
/** How much longer a recovery alert waits for other services that are still recovering. */
const CHAIN_MS = 120_000;

/** The changes to the incidents, and the alerts that are due now. */
export interface IncidentReview {
  /** New and changed incidents. */
  readonly incidents: readonly ServiceIncident[];
  /** The incidents that are over, with their `endedMs`. One of `incidents` may have the same subject. */
  readonly ended: readonly ServiceIncident[];
  readonly outagesToReport: readonly ServiceIncident[];
  /** Some of `ended`. */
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
  /** Whether a service that is up may be about to fail as before, so that its recovery must not be reported yet. */
  readonly isUnproven?: (subject: string) => boolean;
  /** Whether a resource only supports services, as a disk does. Its outages are recorded, but cause no alert. */
  readonly isSupporting?: (subject: string) => boolean;
  /** Returns the times of an outage that has ended. */
  readonly periodOf?: (incident: ServiceIncident) => OutagePeriod;
}

/**
 * Compares the known incidents with the current health of their subjects. `ageOf` returns the age of a wall-clock
 * timestamp. An incident whose subject is no longer in `healthBySubject` ends without an alert.
 */
export function reviewIncidents(
  known: readonly ServiceIncident[],
  healthBySubject: ReadonlyMap<string, ServiceHealth>,
  epochMs: number,
  ageOf: (notedMs: number) => number,
  members: Members = { membershipAgeMs: Number.POSITIVE_INFINITY, isFinalReview: false, isBusy: false },
): IncidentReview {
  const { isSupporting = () => false, periodOf = outagePeriodOf } = members;
  const { open, ended, interrupted } = updatedIncidents(known, healthBySubject, epochMs, periodOf, (incident, health) =>
    dueOf(incident, health, ageOf, members),
  );
  const isDue = ({ dueMs }: OpenIncident): boolean => dueMs !== null && dueMs <= 0;
  const isFirst = ({ incident, isOver }: OpenIncident): boolean =>
    !isOver && !incident.isAlerted && !incident.isStopped && !isSupporting(incident.subject);
  // Services that went down together are reported in one alert.
  const due = new Set(open.filter((each) => isFirst(each) && isDue(each)));
  const outages = [...due].map(({ incident }) => incident).filter(({ subject }) => isService(subject));
  const dueCauses = new Set(outages.map(({ causeSeq }) => causeSeq));
  const isWithOthers = ({ subject, isSudden, causeSeq }: ServiceIncident): boolean =>
    isService(subject) && outages.length > 0 && (isSudden || (causeSeq !== null && dueCauses.has(causeSeq)));
  const begun = new Set(open.filter((each) => due.has(each) || (isFirst(each) && isWithOthers(each.incident))));
  // One fault can stop services one after the other. The first alert has told the operator about it.
  const toldCauses = new Set(
    known.filter((each) => each.isAlerted && each.endedMs === null).map((each) => each.causeSeq),
  );
  const isTold = ({ causeSeq }: ServiceIncident): boolean => causeSeq !== null && toldCauses.has(causeSeq);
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
    begun.has(each) ? { ...each.incident, isAlerted: true } : each.incident;
  const rest = without(open, settled);
  const waits = rest.flatMap(({ dueMs }) => (dueMs === null || dueMs <= 0 ? [] : [dueMs]));
  if (awaitsChain) waits.push(STEADY_MS);
  return {
    incidents: without(rest.map(markReported), known),
    ended: [...ended, ...settled.map(({ incident }) => incident)],
    outagesToReport: [...begun].map(({ incident }) => incident).filter((incident) => !isTold(incident)),
    recoveriesToReport: [...interrupted, ...settled.map(({ incident }) => incident).filter(needsRecoveryAlert)].filter(
      ({ subject, isAlerted }) => isAlerted || !isSupporting(subject),
    ),
    nextReviewMs: waits.length === 0 ? null : Math.min(...waits),
  };
}

function without<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const omitted = new Set(others);
  return items.filter((item) => !omitted.has(item));
}

function updatedIncidents(
  known: readonly ServiceIncident[],
  healthBySubject: ReadonlyMap<string, ServiceHealth>,
  epochMs: number,
  periodOf: (incident: ServiceIncident) => OutagePeriod,
  due: (incident: ServiceIncident, health: ServiceHealth) => Omit<OpenIncident, 'incident'>,
) {
  const ended: ServiceIncident[] = known
    .filter(({ subject }) => !healthBySubject.has(subject))
    .map((each) => ({ ...each, endedMs: each.endedMs ?? epochMs }));
  const bySubject = new Map(known.map((incident) => [incident.subject, incident]));
  const open: OpenIncident[] = [];
  /** The recoveries that are reported early, because planned work follows them. */
  const interrupted: ServiceIncident[] = [];
  for (const [subject, health] of healthBySubject) {
    const before = bySubject.get(subject);
    const isOver = before !== undefined && isSuperseded(before, health);
    let incident = before && !isOver ? updatedIncident(before, health, epochMs) : newIncident(subject, health, epochMs);
    if (isOver) ended.push(endOf(before, health, epochMs));
    if (incident && isOver && before.endedMs !== null) incident = beginningAfter(incident, before.endedMs);
    // After a relapse, the outages have separate records but share their alerts.
    if (isOver && before.endedMs !== null && needsRecoveryAlert(before)) {
      if (incident?.isSudden) incident = asRelapse(incident, before, periodOf(before));
      else interrupted.push(before);
    }
    if (incident !== null) open.push({ incident, ...due(incident, health) });
  }
  return { open, ended, interrupted };
}

/** An estimate reaches back to the last monitor. It must not include the previous outage, which a probe sees end a little later. */
function beginningAfter(incident: ServiceIncident, endedMs: number): ServiceIncident {
  const { lastHealthyMs, notedMs } = incident;
  const earliestMs = Math.min(notedMs, endedMs + PROBE_GAP_MS);
  return lastHealthyMs !== null && lastHealthyMs < earliestMs ? { ...incident, lastHealthyMs: earliestMs } : incident;
}

function asRelapse(incident: ServiceIncident, before: ServiceIncident, period: OutagePeriod): ServiceIncident {
  const { isAlerted, summary } = before;
  return { ...incident, isAlerted, summary, earlier: outagesUpTo(before, period) };
}

/** Sums up an outage and those that share its alerts. */
export function outagesUpTo({ earlier, notedMs }: ServiceIncident, { downtimeMs, isEstimated }: OutagePeriod) {
  if (!earlier) return { notedMs, count: 1, downtimeMs, isEstimated };
  return {
    notedMs: earlier.notedMs,
    count: earlier.count + 1,
    downtimeMs: downtimeMs === null || earlier.downtimeMs === null ? null : downtimeMs + earlier.downtimeMs,
    isEstimated: isEstimated || earlier.isEstimated,
  };
}

/** A short unplanned outage is reported only when it has ended. */
const needsRecoveryAlert = ({ subject, isSudden, isAlerted }: ServiceIncident): boolean =>
  isAlerted || (isSudden && isService(subject));

/** Whether an incident ends at once, so that a later outage gets a record of its own. */
function isSuperseded(before: ServiceIncident, health: ServiceHealth): boolean {
  const { subject, isAlerted, isSudden, isUncertain, endedMs, node } = before;
  const hasOtherCause =
    health.is === 'down' &&
    (health.causeSeq === null
      ? health.isSudden && health.cause?.type === 'unanswered'
      : health.causeSeq !== before.causeSeq);
  if (endedMs !== null && hasOtherCause) return true;
  if (isAlerted || health.is === 'unknown' || health.is === 'up') return false;
  if (!isService(subject)) return health.is !== 'down';
  if (endedMs !== null) return !isSudden;
  if (health.is !== 'maintenance') return health.is === 'stopped' && isUncertain;
  // An interruption that stayed open would count the whole maintenance window as downtime.
  const { lastSeenOn = [] } = health;
  return isSudden ? isUncertain && lastSeenOn.includes(node ?? '') : lastSeenOn.length > 0;
}

/** A service that is found where it was, or is stopped in order, has kept running while its node was unreachable. */
function endOf(before: ServiceIncident, health: ServiceHealth, epochMs: number): ServiceIncident {
  if (before.endedMs !== null) return before;
  const hasKeptRunning = before.isUncertain && (health.is !== 'up' || before.node === health.node);
  return { ...before, endedMs: epochMs, ...(hasKeptRunning && { lastHealthyMs: epochMs, isSudden: false }) };
}

function newIncident(subject: string, health: ServiceHealth, epochMs: number): ServiceIncident | null {
  const blank = {
    subject,
    notedMs: epochMs,
    isAlerted: false,
    isAlertedOutsidePrimary: false,
    summary: null,
    endedMs: null,
  };
  if (health.is === 'stopped' && health.stop)
    return {
      ...blank,
      ...health.stop,
      lastHealthyMs: epochMs,
      node: null,
      isSudden: false,
      isUncertain: false,
      isStopped: true,
    };
  if (health.is !== 'down') return null;
  const { node, causeSeq, isSudden, isUncertain, lastUpAgoMs } = health;
  const lastHealthyMs = lastUpAgoMs === null ? null : epochMs - lastUpAgoMs;
  return { ...blank, lastHealthyMs, node, causeSeq, isSudden, isUncertain, isStopped: false };
}

/** Returns the incident updated for the current health. Returns `before` itself if it is unchanged. */
function updatedIncident(before: ServiceIncident, health: ServiceHealth, epochMs: number): ServiceIncident {
  const { recoveredMs, ...unrecovered } = before;
  if (health.is === 'unknown' && health.isRecovering)
    return recoveredMs === undefined ? { ...before, recoveredMs: epochMs } : before;
  if (recoveredMs !== undefined)
    return updatedIncident(unrecovered, health, health.is === 'up' ? recoveredMs : epochMs);
  if (health.is === 'unknown') return before;
  if (health.is === 'up') return endOf(before, health, epochMs);
  // Stopping a failed service does not bring it back for its clients, so that outage is still alerted.
  if (health.is !== 'down')
    return before.isSudden || before.isAlerted || before.isStopped ? before : { ...before, isStopped: true };
  // A silent probe is only a symptom, and a service may take a while to answer after a planned start.
  const isFault = health.isSudden && health.cause?.type !== 'unanswered';
  // A node that is lost during a hang did not cause it. A failed monitor is taken for the same fault, however late.
  const beganMs = epochMs - (health.lastUpAgoMs ?? epochMs);
  const isSameFault = isFault && (health.cause?.type === 'failed' || beganMs <= before.notedMs + SAME_FAULT_MS);
  const changes = {
    endedMs: null,
    isSudden: before.isSudden || isFault,
    isUncertain: health.isUncertain && before.isUncertain,
    isStopped: false,
    notedMs: before.isStopped ? epochMs : before.notedMs,
    // A probe can notice a failure before the monitor, and the loss of a node is detected before its event is logged.
    causeSeq: before.causeSeq ?? (isSameFault ? health.causeSeq : null),
  };
  const isKnown = Object.entries(changes).every(([key, value]) => Reflect.get(before, key) === value);
  return isKnown ? before : { ...before, ...changes };
}

function dueOf(
  incident: ServiceIncident,
  health: ServiceHealth,
  ageOf: (notedMs: number) => number,
  { membershipAgeMs, isFinalReview, isUnproven }: Members,
): Pick<OpenIncident, 'dueMs' | 'isOver'> {
  const { endedMs } = incident;
  if (endedMs !== null && health.is === 'up')
    return { isOver: true, dueMs: isUnproven?.(incident.subject) ? null : STEADY_MS - ageOf(endedMs) };
  // A stop soon after a recovery must neither erase the outage nor count as part of it.
  if (endedMs !== null && health.is === 'stopped' && isService(incident.subject)) return { isOver: true, dueMs: 0 };
  if (incident.isStopped) return { isOver: false, dueMs: null };
  if (!incident.isAlerted && health.is === 'stopped') return { isOver: false, dueMs: 0 };
  if (incident.isAlerted || health.is !== 'down') return { isOver: false, dueMs: null };
  const { isSudden, subject } = incident;
  if (isFinalReview && isService(subject) && !health.isUncertain) return { isOver: false, dueMs: 0 };
  const kind = !isService(subject) ? 'problem' : health.isUncertain ? 'uncertain' : isSudden ? 'sudden' : 'planned';
  const ageMs = ageOf((incident.earlier ?? incident).notedMs);
  if (kind !== 'uncertain') return { isOver: false, dueMs: ALERT_GRACE_PERIOD_MS[kind] - ageMs };
  // With a slow timing profile, the node has been silent for a long time before it counts as lost.
  const silentMs = incident.notedMs - (incident.lastHealthyMs ?? incident.notedMs);
  const graceMs = Math.max(ALERT_GRACE_PERIOD_MS.sudden, ALERT_GRACE_PERIOD_MS.uncertain - silentMs);
  return { isOver: false, dueMs: graceMs - Math.min(ageMs, membershipAgeMs) };
}
