/**
 * Runs the machine of each incident (`incident-machine.ts`), and decides when to alert on its beginning and end.
 *
 * An incident is reported after a grace period, and its end once the service has stayed up for a while. Flapping in
 * between counts as one incident. So a planned move or a restart of Nyx causes no alert, and each outage is reported
 * once.
 */

import { PROBE_GAP_MS } from '../../health/client-probes.ts';
import type { ServiceHealth } from '../../health/services.ts';
import type { ServiceIncident } from '../../replicated/messages/alert-messages.ts';
import type { Moment } from '../../replicated/messages/moment.ts';
import { isAlerted, isOpen, isService, isUnplanned, outagePeriodOf } from '../../replicated/state/incidents.ts';
import type { OutagePeriod } from '../../reporting/service-events.ts';
import { endIncident, openIncident, stepIncident } from './incident-machine.ts';

/** How long an incident must last before it is reported. */
const ALERT_GRACE_PERIOD_MS = {
  /** A service went down unexpectedly. */
  unplanned: 10_000,
  /** The service may still be running on a lost node that has not been fenced yet. */
  uncertain: 30_000,
  /** The outage was planned. */
  planned: 60_000,
  /** A problem needs an operator, but no service is down because of it. The DC finds it some seconds after it began. */
  problem: 55_000,
} as const;
/** How long a recovery must last before it is reported. */
export const STEADY_MS = 10_000;
/** How much longer a recovery alert waits for other services that are still recovering. */
const CHAIN_MS = 120_000;

/** The changes to the incidents, and the alerts that are due now. */
export interface IncidentReview {
  /** New and changed incidents. */
  readonly incidents: readonly ServiceIncident[];
  /** The incidents that are removed, in the state `ended`. One of `incidents` may have the same subject. */
  readonly ended: readonly ServiceIncident[];
  readonly outagesToReport: readonly ServiceIncident[];
  /** Some of `ended`. */
  readonly recoveriesToReport: readonly ServiceIncident[];
  /** The time until the next review is due, or `null` if no timer is needed. */
  readonly nextReviewMs: number | null;
}

/** An incident whose beginning or end has yet to be reported. */
interface Wait {
  readonly incident: ServiceIncident;
  /** The time until that is due. Infinite if time alone will not make it due. */
  readonly dueMs: number;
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
  /** How long a recovery must last. Longer than {@link STEADY_MS} for a service that may be about to fail as before. */
  readonly steadyMsOf?: (subject: string) => number;
  /** The cluster time until which a service may be about to crash again. No recovery is reported before that. */
  readonly crashingUntilMs?: (subject: string) => number;
  /** Whether a resource only supports services, as a disk does. Its outages are recorded, but cause no alert. */
  readonly isSupporting?: (subject: string) => boolean;
  /** Returns the times of an outage that has ended. */
  readonly periodOf?: (incident: ServiceIncident) => OutagePeriod;
}

type Healths = ReadonlyMap<string, ServiceHealth>;

const isDue = ({ dueMs }: Wait): boolean => dueMs <= 0;
const isTimed = ({ dueMs }: Wait): boolean => dueMs > 0 && dueMs < Infinity;
const isOfService = ({ incident }: Wait): boolean => isService(incident.subject);
const incidentOf = ({ incident }: Wait): ServiceIncident => incident;

/**
 * Compares the known incidents with the current health of their subjects. An incident whose subject is no longer in
 * `healths` ends without an alert.
 */
export function reviewIncidents(
  known: readonly ServiceIncident[],
  healths: Healths,
  now: Moment,
  members: Members = { membershipAgeMs: Infinity, isFinalReview: false, isBusy: false },
): IncidentReview {
  const { isSupporting = () => false, periodOf = outagePeriodOf, steadyMsOf = () => STEADY_MS } = members;
  const { current, closed, interrupted } = stepIncidents(known, healths, now, periodOf);

  const beginnings = current
    .filter((incident) => isOpen(incident) && incident.state !== 'stopped' && !isAlerted(incident))
    .map((incident) => ({ incident, dueMs: beginningDueMs(incident, healths.get(incident.subject), now, members) }));
  const begun = dueBeginnings(beginnings.filter(({ incident }) => !isSupporting(incident.subject)));

  // An operator would take a problem for the latest news of a service, if the recovery before it arrived later.
  const precedesProblem = [...begun].some(({ subject }) => !isService(subject));
  const ends = current
    .filter((incident) => !isOpen(incident))
    .map((incident) => {
      const steadyMs = precedesProblem ? STEADY_MS : steadyMsOf(incident.subject);
      const crashingMs = (members.crashingUntilMs?.(incident.subject) ?? -Infinity) - now.clusterMs;
      const dueMs = endDueMs(incident, healths.get(incident.subject), now, steadyMs);
      return { incident, dueMs: healths.get(incident.subject)?.is === 'up' ? Math.max(dueMs, crashingMs) : dueMs };
    });
  const over = ends.filter(isDue);
  const awaitsChain = members.isBusy && isChainRecovering(current, over);
  const upcoming = [...ends, ...beginnings.filter(({ incident }) => isUnplanned(incident))].filter(isTimed);
  const awaitsOthers = !precedesProblem && (awaitsChain || upcoming.some(isOfService));
  const settled = over.filter((each) => !isOfService(each) || !awaitsOthers).map(incidentOf);

  const rest = without(current, settled).map(
    (each): ServiceIncident => (begun.has(each) ? { ...each, alert: 'sent' } : each),
  );
  // One fault can stop services one after the other. The first alert has told the operator about it.
  const alertedCauses = causesOf(known.filter((each) => isAlerted(each) && isOpen(each)));
  const waits = [...beginnings, ...ends].filter(isTimed).map(({ dueMs }) => dueMs);
  if (awaitsChain) waits.push(STEADY_MS);
  return {
    incidents: without(rest, known),
    ended: [...closed, ...settled],
    outagesToReport: [...begun].filter(({ causeSeq }) => !alertedCauses.has(causeSeq)),
    recoveriesToReport: [...interrupted, ...settled.filter(needsRecoveryAlert)].filter(
      (each) => isAlerted(each) || !isSupporting(each.subject),
    ),
    nextReviewMs: waits.length === 0 ? null : Math.min(...waits),
  };
}

function without<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const omitted = new Set(others);
  return items.filter((item) => !omitted.has(item));
}

const causesOf = (incidents: readonly ServiceIncident[]): ReadonlySet<number | null> =>
  new Set(incidents.flatMap(({ causeSeq }) => causeSeq ?? []));

/** Services that went down together are reported in one alert, when the first of them is due. */
function dueBeginnings(waits: readonly Wait[]): ReadonlySet<ServiceIncident> {
  const outages = waits.filter((each) => isDue(each) && isOfService(each)).map(incidentOf);
  const causes = causesOf(outages);
  const isWithOthers = (each: Wait): boolean =>
    isOfService(each) && outages.length > 0 && (isUnplanned(each.incident) || causes.has(each.incident.causeSeq));
  return new Set(waits.filter((each) => isDue(each) || isWithOthers(each)).map(incidentOf));
}

/** In a dependency chain, such as a disk and the service that uses it, the last may recover long after the first. */
const isChainRecovering = (current: readonly ServiceIncident[], over: readonly Wait[]): boolean =>
  current.some((each) => isService(each.subject) && isAlerted(each) && isOpen(each)) &&
  over.some(isOfService) &&
  over.every(({ dueMs }) => dueMs > -CHAIN_MS);

function stepIncidents(
  known: readonly ServiceIncident[],
  healths: Healths,
  now: Moment,
  periodOf: (incident: ServiceIncident) => OutagePeriod,
) {
  const closed = known.filter(({ subject }) => !healths.has(subject)).map((each) => endIncident(each, now));
  const bySubject = new Map(known.map((incident) => [incident.subject, incident]));
  const current: ServiceIncident[] = [];
  /** The recoveries that are reported early, because planned work follows them. */
  const interrupted: ServiceIncident[] = [];
  for (const [subject, health] of healths) {
    const before = bySubject.get(subject);
    const step = before && stepIncident(before, health, now);
    if (step) (step.isClosed ? closed : current).push(step.incident);
    if (step?.isClosed === false) continue;
    let next = openIncident(subject, health, now);
    if (before?.state === 'ended') {
      next &&= beginningAfter(next, before);
      if (needsRecoveryAlert(before) && next?.origin === 'unplanned') next = asRelapse(next, before, periodOf(before));
      else if (needsRecoveryAlert(before)) interrupted.push(before);
    }
    if (next) current.push(next);
  }
  return { current, closed, interrupted };
}

/** An estimate reaches back to the last monitor. It must not include the previous outage, which a probe sees end a little later. */
function beginningAfter(incident: ServiceIncident, { recoveredMs }: ServiceIncident): ServiceIncident {
  const { lastHealthyMs, notedMs } = incident;
  const earliestMs = Math.min(notedMs, (recoveredMs ?? notedMs) + PROBE_GAP_MS);
  return lastHealthyMs !== null && lastHealthyMs < earliestMs ? { ...incident, lastHealthyMs: earliestMs } : incident;
}

const firstNotedMs = ({ notedMs, earlier }: ServiceIncident): number => notedMs - (earlier?.leadMs ?? 0);

/** After a relapse, the outages have separate records but share their alerts. */
function asRelapse(incident: ServiceIncident, before: ServiceIncident, period: OutagePeriod): ServiceIncident {
  const earlier = { ...outagesUpTo(before, period), leadMs: incident.notedMs - firstNotedMs(before) };
  return { ...incident, alert: before.alert, summary: before.summary, earlier };
}

/** Sums up an outage and those that share its alerts. */
export function outagesUpTo({ earlier }: ServiceIncident, { downtimeMs, isEstimated }: OutagePeriod) {
  if (!earlier) return { count: 1, downtimeMs, isEstimated };
  return {
    count: earlier.count + 1,
    downtimeMs: downtimeMs === null || earlier.downtimeMs === null ? null : downtimeMs + earlier.downtimeMs,
    isEstimated: isEstimated || earlier.isEstimated,
  };
}

/** A short unplanned outage is reported only when it has ended. */
const needsRecoveryAlert = (incident: ServiceIncident): boolean =>
  isAlerted(incident) || (isUnplanned(incident) && isService(incident.subject));

function beginningDueMs(
  incident: ServiceIncident,
  health: ServiceHealth | undefined,
  now: Moment,
  { membershipAgeMs, isFinalReview }: Members,
): number {
  if (health?.is !== 'down') return health?.is === 'stopped' ? 0 : Infinity;
  const ageMs = now.clusterMs - firstNotedMs(incident);
  if (!isService(incident.subject)) return ALERT_GRACE_PERIOD_MS.problem - ageMs;
  if (!health.isUncertain) return isFinalReview ? 0 : ALERT_GRACE_PERIOD_MS[incident.origin] - ageMs;
  // With a slow timing profile, the node has been silent for a long time before it counts as lost.
  const silentMs = incident.notedMs - (incident.lastHealthyMs ?? incident.notedMs);
  const graceMs = Math.max(ALERT_GRACE_PERIOD_MS.unplanned, ALERT_GRACE_PERIOD_MS.uncertain - silentMs);
  return graceMs - Math.min(ageMs, membershipAgeMs);
}

function endDueMs(
  { subject, recoveredMs }: ServiceIncident,
  health: ServiceHealth | undefined,
  { clusterMs }: Moment,
  steadyMs: number,
): number {
  if (health?.is === 'up') return (recoveredMs ?? clusterMs) + steadyMs - clusterMs;
  // A stop soon after a recovery must neither erase the outage nor count as part of it.
  return health?.is === 'stopped' && isService(subject) ? 0 : Infinity;
}
