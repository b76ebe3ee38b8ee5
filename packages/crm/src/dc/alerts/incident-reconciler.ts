/**
 * On the DC, checks the services with each plan and decides, using `incidents.ts`, which alerts to raise.
 *
 * Incidents and alerts are multicast in the agreed order, so the next DC knows them. Ages are tracked on this node's
 * own clock once it has seen a timestamp, because the wall clocks of two nodes may differ.
 */

import { placedPrimitives } from '@nyx/config';
import type { HealthProblem } from '@nyx/contract';
import type { ClusterModel, Schedule } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import { type WitnessReadiness, withoutWitness, witnessReadiness } from '../../health/readiness.ts';
import { assessServices, OUTAGE, type ServiceHealth, type ServiceView } from '../../health/services.ts';
import { holdersIn, recordsSuccessors, successorsOf, takeoverGap } from '../../health/takeover.ts';
import type { Environment } from '../../replicated/apply/context.ts';
import type { IncidentUpdate, Successor } from '../../replicated/messages/alert-messages.ts';
import { type ConfiguredState, onlineNames, plannedRevision } from '../../replicated/state/cluster-state.ts';
import { isService, type ServiceIncident, type Subject, WITNESS_SUBJECT } from '../../replicated/state/incidents.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';
import { isUncertainGap, type RecordedGap } from '../../reporting/service-events.ts';
import { AcknowledgmentReview } from './acknowledgment-review.ts';
import { backEntry, downEntry, recoveryTime, redundancyBackEntry, redundancyLostEntry } from './incident-events.ts';
import { ALERT_GRACE_PERIOD_MS, type IncidentReview, reviewIncidents } from './incidents.ts';
import { areAllMembersLeaving, SHUTDOWN_ALERT_TIMER } from './shutdown-alert.ts';

const REVIEW_TIMER = 'alerts/review';
const TAKEOVER_TIMER = 'alerts/takeover';
/**
 * The pause before each simulation of a node failure, one node at a time. With many resources, it is
 * `PAUSE_PER_RESOURCE_MS` per resource.
 */
const TAKEOVER_PAUSE_MS = 1000;
const PAUSE_PER_RESOURCE_MS = 10;
const GRACE_PERIOD_MAX_MS = Math.max(...Object.values(ALERT_GRACE_PERIOD_MS));

export interface IncidentView extends ServiceView {
  readonly epoch: string;
  readonly nowMs: number;
  readonly schedule: Environment['schedule'];
  /** Computes the problems of this node's verdict. Only acknowledgments may depend on them. */
  readonly problems: () => readonly HealthProblem[];
}

/** One pass over the nodes for a state revision: the gaps found so far, and the nodes still to be checked. */
interface Round {
  readonly revision: number;
  /** If false, resources may have been between two nodes, and their gaps are missing. */
  readonly beganSettled: boolean;
  readonly gaps: readonly RecordedGap[];
  readonly successors: readonly Successor[];
  readonly left: readonly string[];
}

/** The number of downtime measurements to keep. It is more than one incident of a flapping service produces. */
const DOWNTIMES_MAX = 100;

export class IncidentReconciler {
  /**
   * The periods in which clients got no response, as measured by this node whether or not it was the DC. `untilMs` is
   * wall-clock time.
   */
  #downtimes: readonly { readonly service: string; readonly untilMs: number; readonly silentMs: number }[] = [];
  /** Maps the wall-clock timestamps of incidents to this node's own clock. */
  #seen = new Map<number, number>();
  #acknowledgments = new AcknowledgmentReview();
  #round: Round | null = null;
  #isTakeoverDue = false;
  #isArmed = false;
  /** The time of the first review since the last membership change. */
  #firstReviewMs: number | null = null;
  /** The last update has not been delivered yet, so the replicated incidents are out of date. */
  #isInTransit = false;
  /** A review was skipped because an update was in transit. */
  #isReviewPending = false;

  reset(effects: Effects): void {
    this.#seen.clear();
    this.#acknowledgments = new AcknowledgmentReview();
    this.#round = null;
    this.#isTakeoverDue = false;
    this.#isArmed = false;
    this.#isInTransit = false;
    this.#isReviewPending = false;
    this.#firstReviewMs = null;
    for (const id of [REVIEW_TIMER, TAKEOVER_TIMER]) effects.timers.push({ type: 'cancel', id });
  }

  noteClients({ service, silentMs }: { readonly service: string; readonly silentMs: number }, epochMs: number): void {
    this.#downtimes = [...this.#downtimes, { service, silentMs, untilMs: epochMs }].slice(-DOWNTIMES_MAX);
  }

  /** Returns how long clients got no response during an incident, or `null` if this node has not measured it. */
  #measuredDowntime({ subject, notedMs }: ServiceIncident): number | null {
    const found = this.#downtimes.filter(({ service, untilMs }) => service === subject && untilMs >= notedMs);
    return found.length === 0 ? null : found.reduce((sum, { silentMs }) => sum + silentMs, 0);
  }

  /** Handles a timer. Returns true if the DC should plan again, which causes the next review. */
  takeTimer(id: string): boolean {
    if (id === TAKEOVER_TIMER) {
      this.#isTakeoverDue = true;
      this.#isArmed = false;
    }
    return id === TAKEOVER_TIMER || id === REVIEW_TIMER || id === SHUTDOWN_ALERT_TIMER;
  }

  /** Records that this class's update was delivered. Returns true if a review was skipped in the meantime. */
  noteDelivery(): boolean {
    const isReviewPending = this.#isReviewPending;
    this.#isInTransit = false;
    this.#isReviewPending = false;
    return isReviewPending;
  }

  /** Reviews all services and the redundancy. `model` and `plan` must belong to the current state. */
  reviewServices(view: IncidentView, model: ClusterModel, plan: Schedule, effects: Effects): void {
    const { state, epochMs, epoch } = view;
    this.#firstReviewMs ??= view.nowMs;
    this.#isReviewPending = this.#isInTransit;
    if (this.#isInTransit) return;
    const found = this.#checkTakeover(view, model, plan, effects);
    const takeoverGaps = found === undefined ? state.alerting.takeoverGaps : found;
    const healthBySubject = new Map<Subject, ServiceHealth>([
      ...assessServices(view, model),
      [null, redundancyOf(takeoverGaps)],
    ]);
    const haveGapsChanged = JSON.stringify(takeoverGaps) !== JSON.stringify(state.alerting.takeoverGaps);
    if (found !== undefined && this.#round?.beganSettled) this.#acknowledgments.request();
    // The verdict reads the replicated gaps, so the review waits for their delivery.
    const endedAcknowledgments = haveGapsChanged ? [] : this.#acknowledgments.review(state, view.problems);
    this.#isReviewPending = haveGapsChanged && state.alerting.acknowledgments.length > 0;
    if (this.#acknowledgments.covers(takeoverGaps)) healthBySubject.delete(null);
    if (view.configuration.witness) healthBySubject.set(WITNESS_SUBJECT, assessWitness(view));
    this.#forgetAllBut(state.alerting.incidents);
    const ageOf = (notedMs: number): number => this.#ageOf(notedMs, view);
    const review = reviewIncidents(state.alerting.incidents, healthBySubject, epochMs, ageOf, {
      membershipAgeMs: view.nowMs - this.#firstReviewMs,
      isBusy: !state.settled,
      isFinalReview: areAllMembersLeaving(state) && !hasStopsLeft(state, plan),
    });
    if (review.nextReviewMs === null) effects.timers.push({ type: 'cancel', id: REVIEW_TIMER });
    else effects.timers.push({ type: 'arm', id: REVIEW_TIMER, delayMs: review.nextReviewMs });
    const { incidents, ended, outagesToReport, recoveriesToReport } = review;
    const changes = {
      ...(haveGapsChanged && { takeoverGaps }),
      ...this.#changedSuccessors(view),
      ...(endedAcknowledgments.length > 0 && { endedAcknowledgments }),
    };
    if (incidents.length + ended.length + Object.keys(changes).length === 0) return;
    const isOfService = ({ subject }: ServiceIncident): boolean => isService(subject);
    const entries: IncidentUpdate['entries'] = [];
    if (outagesToReport.some(isOfService))
      entries.push(downEntry(outagesToReport.filter(isOfService), healthBySubject));
    if (recoveriesToReport.some(isOfService))
      entries.push(
        backEntry(recoveriesToReport.filter(isOfService), healthBySubject, (each) => this.#measuredDowntime(each)),
      );
    if (outagesToReport.some(({ subject }) => subject === null)) entries.push(redundancyLostEntry(takeoverGaps ?? []));
    entries.push(...recoveriesToReport.filter(({ subject }) => subject === null).map(redundancyBackEntry));
    entries.push(...witnessEntries(view, review));
    this.#isInTransit = true;
    effects.send.push({
      type: 'incidents',
      epoch,
      incidents: incidents.map(({ isAlertedOutsidePrimary: _, ...incident }) => incident),
      ended,
      ...changes,
      entries,
    });
  }

  #changedSuccessors(view: IncidentView): Pick<IncidentUpdate, 'successors'> {
    if (this.#round?.left.length !== 0 || !recordsSuccessors(view)) return {};
    const { successors } = this.#round;
    return JSON.stringify(successors) === JSON.stringify(view.state.alerting.successors) ? {} : { successors };
  }

  #forgetAllBut(incidents: readonly ServiceIncident[]): void {
    const known = new Set(incidents.flatMap((incident) => [incident.notedMs, incident.endedMs]));
    for (const each of this.#seen.keys()) if (!known.has(each)) this.#seen.delete(each);
  }

  #ageOf(notedMs: number, { nowMs, epochMs }: IncidentView): number {
    const seenMs = this.#seen.get(notedMs) ?? nowMs - Math.min(GRACE_PERIOD_MAX_MS, Math.max(0, epochMs - notedMs));
    this.#seen.set(notedMs, seenMs);
    return nowMs - seenMs;
  }

  /**
   * Returns the takeover gaps, `undefined` if there is no new result, or `null` if no resource would need a takeover.
   */
  #checkTakeover(
    view: IncidentView,
    model: ClusterModel,
    plan: Schedule,
    effects: Effects,
  ): readonly RecordedGap[] | null | undefined {
    const revision = plannedRevision(view.state);
    let found: readonly RecordedGap[] | null | undefined;
    if (this.#isTakeoverDue) {
      this.#isTakeoverDue = false;
      const isBegun = this.#round !== null && this.#round.left.length > 0;
      const round =
        isBegun && this.#round
          ? this.#round
          : { revision, beganSettled: view.state.settled, gaps: [], successors: [], left: holdersIn(view, plan) };
      const [node, ...left] = round.left;
      const gap = node === undefined ? null : takeoverGap(view, model, plan, node);
      const gaps = gap === null ? round.gaps : [...round.gaps, gap];
      const more = node !== undefined && recordsSuccessors(view) ? successorsOf(view, model, plan, node) : [];
      this.#round = { ...round, gaps, successors: [...round.successors, ...more], left };
      if (left.length === 0) found = node === undefined ? null : gaps;
    }
    const isUpToDate = this.#round?.revision === revision && this.#round.left.length === 0;
    if (!isUpToDate && !this.#isArmed) {
      const pauseMs = placedPrimitives(view.configuration).length * PAUSE_PER_RESOURCE_MS;
      effects.timers.push({ type: 'arm', id: TAKEOVER_TIMER, delayMs: Math.max(TAKEOVER_PAUSE_MS, pauseMs) });
      this.#isArmed = true;
    }
    return found;
  }
}

/** A cluster shutdown is reported in one alert for all services, after the last stop. */
const hasStopsLeft = (state: IncidentView['state'], { graph }: Schedule): boolean =>
  [...operationsInFlight(state), ...graph.actions].some(({ kind }) => kind === 'stop');

const redundancyOf = (gaps: readonly RecordedGap[] | null): ServiceHealth => {
  if (gaps === null) return { is: 'unknown' };
  const first = gaps.find((gap) => !isUncertainGap(gap));
  return first ? { ...OUTAGE, node: first.node, cause: null } : { is: 'up', node: null };
};

/** The loss of the witness is an incident of its own, because with fence devices it causes no takeover gap. */
const WITNESS_HEALTH: Readonly<Record<WitnessReadiness['state'], ServiceHealth>> = {
  ready: { is: 'up', node: null },
  degraded: { is: 'up', node: null },
  // The terms change at every join. A change that is stuck is reported as a takeover gap.
  changing: { is: 'unknown' },
  disarmed: { is: 'stopped' },
  unusable: { ...OUTAGE, node: null, cause: null },
};

/** Returns the health of the witness. The nodes check it only while both are online. */
function assessWitness(view: ConfiguredState): ServiceHealth {
  const { arbitration } = view.state;
  if (!arbitration || onlineNames(view.state).length < 2) return { is: 'stopped' };
  return WITNESS_HEALTH[witnessReadiness(view, arbitration).state];
}

/** Returns the events about the witness that are due after a review. */
function witnessEntries(view: ConfiguredState, review: IncidentReview): IncidentUpdate['entries'] {
  const { arbitration } = view.state;
  const isOfWitness = ({ subject }: ServiceIncident): boolean => subject === WITNESS_SUBJECT;
  const about = { node: null, resource: null, cause: null, data: {} };
  const ended = review.recoveriesToReport.filter(isOfWitness);
  if (ended.length > 0)
    return [{ ...about, data: recoveryTime(ended), event: { code: 'witness-back', parameters: {} } }];
  if (!arbitration || !review.outagesToReport.some(isOfWitness)) return [];
  const parameters = { reason: witnessReadiness(view, arbitration).reason, consequence: withoutWitness(arbitration) };
  return [{ ...about, event: { code: 'witness-lost', parameters } }];
}
