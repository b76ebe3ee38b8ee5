/**
 * On the DC, checks the services with each plan and decides, using `incidents.ts`, which alerts to raise.
 *
 * Incidents and alerts are multicast in the agreed order, so the next DC knows them. They age by cluster time,
 * because the wall clocks of two nodes may differ.
 */

import { isSupporting, namesInState, placedPrimitives, serviceLayout } from '@nyx/config';
import type { HealthProblem } from '@nyx/contract';
import type { ClusterModel, Schedule } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import { returnWaitOf } from '../../health/return-wait.ts';
import { assessResources, assessServices, type ServiceView } from '../../health/services.ts';
import { holdersIn, recordsSuccessors, successorsOf, takeoverGap } from '../../health/takeover.ts';
import type { Environment } from '../../replicated/apply/context.ts';
import type { IncidentUpdate, Successor } from '../../replicated/messages/alert-messages.ts';
import { guarded } from '../../replicated/reporting/guard.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { areAllMembersLeaving } from '../../replicated/rules/departure.ts';
import { plannedRevision } from '../../replicated/state/cluster-state.ts';
import { isAlerted, isOpen, isService } from '../../replicated/state/incidents.ts';
import { instancesOf } from '../../replicated/state/instance.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';
import { probeResultOf } from '../../replicated/state/probe-results.ts';
import { isRetried } from '../../replicated/state/retries.ts';
import type { RecordedGap } from '../../reporting/service-events.ts';
import { type MeasuringView, measured, reportsOf } from './incident-reports.ts';
import { reviewIncidents, STEADY_MS } from './incidents.ts';
import { ProbeReview } from './probe-review.ts';
import { assessProblems, endedAcknowledgments, isInFlux } from './problem-review.ts';
import { SHUTDOWN_ALERT_TIMER } from './shutdown-alert.ts';

const REVIEW_TIMER = 'alerts/review';
const PROBLEMS_TIMER = 'alerts/problems';
const TAKEOVER_TIMER = 'alerts/takeover';
/**
 * The pause before each simulation of a node failure, one node at a time. With many resources, it is
 * `PAUSE_PER_RESOURCE_MS` per resource.
 */
const TAKEOVER_PAUSE_MS = 1000;
const PAUSE_PER_RESOURCE_MS = 10;
/** A verdict is too expensive for every plan of a failover. It is computed after this many of those pauses. */
const PAUSES_PER_VERDICT = 5;
/** How long a service that may fail again must have answered its client probe before it is reported as recovered. */
const ANSWERED_MS = 30_000;
/** How long a resource that has crashed repeatedly must run before its service is reported as recovered. */
const AFTER_CRASHES_MS = 30_000;

export interface IncidentView extends ServiceView, MeasuringView {
  readonly epoch: string;
  readonly nowMs: number;
  readonly schedule: Environment['schedule'];
  /** Computes the problems of this node's verdict. Only alerts and acknowledgments may depend on them. */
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

export class IncidentReconciler {
  #probes = new ProbeReview();
  #verdict: 'idle' | 'armed' | 'due' = 'idle';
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
    this.#probes = new ProbeReview();
    this.#verdict = 'idle';
    this.#round = null;
    this.#isTakeoverDue = false;
    this.#isArmed = false;
    this.#isInTransit = false;
    this.#isReviewPending = false;
    this.#firstReviewMs = null;
    for (const id of [REVIEW_TIMER, PROBLEMS_TIMER, TAKEOVER_TIMER]) effects.timers.push({ type: 'cancel', id });
  }

  /** Handles a timer. Returns true if the DC should plan again, which causes the next review. */
  takeTimer(id: string): boolean {
    if (id === TAKEOVER_TIMER) {
      this.#isTakeoverDue = true;
      this.#isArmed = false;
    }
    if (id === PROBLEMS_TIMER) this.#verdict = 'due';
    return [TAKEOVER_TIMER, PROBLEMS_TIMER, REVIEW_TIMER, SHUTDOWN_ALERT_TIMER].includes(id);
  }

  /** Records that this class's update was delivered. Returns true if a review was skipped in the meantime. */
  noteDelivery(): boolean {
    const isReviewPending = this.#isReviewPending;
    this.#isInTransit = false;
    this.#isReviewPending = false;
    return isReviewPending;
  }

  /** Reviews all services and, from time to time, the problems. `model` and `plan` must belong to the current state. */
  reviewServices(view: IncidentView, model: ClusterModel, plan: Schedule, effects: Effects): void {
    const { state, clusterMs, epoch, nowMs } = view;
    const alerting = reportingOf(state);
    this.#firstReviewMs ??= nowMs;
    this.#isReviewPending = this.#isInTransit;
    if (this.#isInTransit) return;
    const takeoverGaps = this.#checkTakeover(view, model, plan, effects);
    const assessments = assessResources(view, model);
    const { findings: probeFindings, waitsMs } = this.#probes.review(assessments, alerting.probeFindings, clusterMs);
    const inputs = {
      ...(takeoverGaps !== undefined && differs(takeoverGaps, state.takeoverGaps) && { takeoverGaps }),
      ...(differs(probeFindings, alerting.probeFindings) && { probeFindings }),
    };
    // The assessment and the verdict read these from the state, so another review follows their delivery.
    this.#isReviewPending = Object.keys(inputs).length > 0;
    const isRoundSettled = takeoverGaps !== undefined && this.#round?.beganSettled === true;
    if (isRoundSettled && state.acknowledgments.length > 0) this.#verdict = 'due';
    const isVerdictDue = this.#verdict === 'due' && !this.#isReviewPending;
    const problems = isVerdictDue ? problemsOrNull(view) : null;
    const { healths: ofProblems, alertable } = assessProblems(view, problems);
    const healths = new Map([...assessServices(view, assessments), ...ofProblems]);
    const review = reviewIncidents(alerting.incidents, healths, view, {
      membershipAgeMs: nowMs - this.#firstReviewMs,
      isBusy: !state.settled,
      steadyMsOf: (subject) => steadyMsOf(view, subject),
      crashingUntilMs: (subject) => crashingUntilMs(view, subject, assessments.get(subject)?.fault !== undefined),
      isSupporting: (subject) => isSupporting(view.configuration, subject),
      periodOf: (incident) => measured(view, incident).period,
      isFinalReview: areAllMembersLeaving(state) && !hasStopsLeft(state, plan),
    });
    // No message marks the moment at which a host that is booting becomes overdue.
    const returnsMs = state.nodes.flatMap((node) => returnWaitOf(view, node)?.leftMs ?? []);
    const nextMs = Math.min(review.nextReviewMs ?? Infinity, ...waitsMs, ...returnsMs);
    effects.timers.push(
      nextMs === Infinity ? { type: 'cancel', id: REVIEW_TIMER } : { type: 'arm', id: REVIEW_TIMER, delayMs: nextMs },
    );
    const { incidents, entries } = reportsOf(view, review, {
      healths,
      problems,
      alertable,
      problemsNow: () => problems ?? problemsOrNull(view) ?? [],
    });
    const isCurrent =
      this.#round?.beganSettled && this.#round.left.length === 0 && this.#round.revision === plannedRevision(state);
    const endedIds = problems && isCurrent && !isInFlux(state) ? endedAcknowledgments(state, problems) : [];
    const changes = {
      ...inputs,
      ...this.#changedSuccessors(view),
      ...(endedIds.length > 0 && { endedAcknowledgments: endedIds }),
    };
    const hasUpdate = incidents.length + review.ended.length + Object.keys(changes).length > 0;
    this.#planVerdict(view, isVerdictDue, hasUpdate, effects);
    if (!hasUpdate) return;
    this.#isInTransit = true;
    effects.send.push({
      type: 'incidents',
      epoch,
      incidents,
      ended: review.ended.map(({ subject }) => subject),
      ...changes,
      entries,
    });
  }

  /** Any plan may follow a new problem. The reviews stop once a verdict has left no alert to wait for. */
  #planVerdict(view: IncidentView, hasVerdict: boolean, hasUpdate: boolean, effects: Effects): void {
    if (hasVerdict) this.#verdict = 'idle';
    const isWaiting = reportingOf(view.state).incidents.some(
      (each) => !isService(each.subject) && (!isAlerted(each) || !isOpen(each)),
    );
    if (this.#verdict !== 'idle' || (hasVerdict && !hasUpdate && !isWaiting)) return;
    this.#verdict = 'armed';
    effects.timers.push({ type: 'arm', id: PROBLEMS_TIMER, delayMs: PAUSES_PER_VERDICT * pauseMs(view) });
  }

  #changedSuccessors(view: IncidentView): Pick<IncidentUpdate, 'successors'> {
    if (this.#round?.left.length !== 0 || !recordsSuccessors(view)) return {};
    const { successors } = this.#round;
    return differs(successors, view.state.successors) ? { successors } : {};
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
      effects.timers.push({ type: 'arm', id: TAKEOVER_TIMER, delayMs: pauseMs(view) });
      this.#isArmed = true;
    }
    return found;
  }
}

function steadyMsOf(view: IncidentView, top: string): number {
  if (!isUnproven(view, top)) return STEADY_MS;
  return probeResultOf(view.state, top) === 'answered' ? ANSWERED_MS : Infinity;
}

/** A site can answer its client probe while a critical member keeps crashing. `lacksMember`: it is doing so now. */
function crashingUntilMs(view: IncidentView, top: string, lacksMember: boolean): number {
  const { state, configuration } = view;
  const crashes = (serviceLayout(configuration).members.get(top) ?? [])
    .flatMap((placed) => (placed.meta.critical ? instancesOf(state, namesInState(configuration, placed)) : []))
    .flatMap(({ failures }) => failures.filter(({ count, latest }) => count > 0 && latest.intervalMs > 0));
  if (crashes.length === 0) return -Infinity;
  if (lacksMember || isUnproven(view, top)) return Infinity;
  const isRepeated = crashes.reduce((sum, { count }) => sum + count, 0) > 1;
  const latestMs = Math.max(...crashes.map(({ latest }) => latest.lastChangeMs ?? 0));
  return latestMs + (isRepeated ? AFTER_CRASHES_MS : STEADY_MS);
}

/** Whether a critical member of the resource is being retried, or has failed and not passed a monitor since its start. */
function isUnproven({ state, configuration }: IncidentView, top: string): boolean {
  const members = serviceLayout(configuration).members.get(top) ?? [];
  return members.some((placed) => {
    if (!placed.meta.critical) return false;
    const instances = instancesOf(state, namesInState(configuration, placed));
    // The first result of a monitor with its own timing can be hours away.
    const awaitsMonitor = instances
      .flatMap(({ pending }) => pending)
      .some(
        ({ kind, options }) => kind === 'monitor' && (options?.startDelayMs ?? options?.intervalOriginMs) === undefined,
      );
    return (
      isRetried(state, placed.primitive.id) || (awaitsMonitor && instances.some(({ failures }) => failures.length > 0))
    );
  });
}

/** A cluster shutdown is reported in one alert for all services, after the last stop. */
const hasStopsLeft = (state: IncidentView['state'], { graph }: Schedule): boolean =>
  [...operationsInFlight(state), ...graph.actions].some(({ kind }) => kind === 'stop');

const pauseMs = ({ configuration }: IncidentView): number =>
  Math.max(TAKEOVER_PAUSE_MS, placedPrimitives(configuration).length * PAUSE_PER_RESOURCE_MS);

const differs = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);

/** A bug in the verdict must not keep the alerts about outages from being sent. */
const problemsOrNull = ({ state, problems }: IncidentView): readonly HealthProblem[] | null =>
  guarded(state, 'listing the problems', problems);
