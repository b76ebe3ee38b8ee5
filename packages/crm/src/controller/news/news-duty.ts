/**
 * On the DC, checks the services with each plan and decides, using `troubles.ts`, which alerts to raise.
 *
 * Incidents and alerts are multicast in the agreed order, so the next DC knows them. Ages are tracked on this node's
 * own clock once it has seen a timestamp, because the wall clocks of two nodes may differ.
 */

import type { ClusterModel, Schedule } from '@nyx/scheduler';
import { placedPrimitives } from '../../configuration/index.ts';
import type { TakeoverGap } from '../../contract/status-view.ts';
import type { Effects } from '../effects.ts';
import { operationsInFlight } from '../instances/queries.ts';
import type { Environment } from '../replica/context.ts';
import { plannedRevision } from '../state/cluster-state.ts';
import type { Subject, Trouble } from '../state/troubles.ts';
import { isEverybodyLeaving, LAST_WORD_TIMER } from './last-word.ts';
import { backEntry, downEntry, redundancyBackEntry, redundancyLostEntry } from './news-entries.ts';
import type { News } from './news-messages.ts';
import { type ServiceView, type Sight, seeServices } from './services.ts';
import { holdersIn, takeoverGap } from './takeover.ts';
import { PATIENCE_MS, reviewTroubles } from './troubles.ts';

const REVIEW_TIMER = 'news/review';
const TAKEOVER_TIMER = 'news/takeover';
/**
 * The pause before each simulation of a node failure, one node at a time. With many resources, it is
 * `PAUSE_PER_RESOURCE_MS` per resource.
 */
const TAKEOVER_PAUSE_MS = 1000;
const PAUSE_PER_RESOURCE_MS = 10;
const PATIENCE_MAX_MS = Math.max(...Object.values(PATIENCE_MS));

export interface NewsView extends ServiceView {
  readonly epoch: string;
  readonly nowMs: number;
  readonly schedule: Environment['schedule'];
}

/** One pass over the nodes for a state revision: the gaps found so far, and the nodes still to be checked. */
interface Round {
  readonly revision: number;
  readonly gaps: readonly TakeoverGap[];
  readonly left: readonly string[];
}

/** The number of downtime measurements to keep. It is more than one incident of a flapping service produces. */
const SILENCES_MAX = 100;

export class NewsDuty {
  /**
   * The periods in which clients got no response, as measured by this node whether or not it was the DC. `untilMs` is
   * wall-clock time.
   */
  #silences: readonly { readonly service: string; readonly untilMs: number; readonly silentMs: number }[] = [];
  /** Maps the wall-clock timestamps of incidents to this node's own clock. */
  #seen = new Map<number, number>();
  #round: Round | null = null;
  #isTakeoverDue = false;
  #isArmed = false;
  /** The time of the first review since the last membership change. */
  #firstLookMs: number | null = null;
  /** The last update has not been delivered yet, so the replicated incidents are out of date. */
  #isInTransit = false;
  /** A review was skipped because an update was in transit. */
  #isLookOwed = false;

  reset(effects: Effects): void {
    this.#seen.clear();
    this.#round = null;
    this.#isTakeoverDue = false;
    this.#isArmed = false;
    this.#isInTransit = false;
    this.#isLookOwed = false;
    this.#firstLookMs = null;
    for (const id of [REVIEW_TIMER, TAKEOVER_TIMER]) effects.timers.push({ type: 'cancel', id });
  }

  noteClients({ service, silentMs }: { readonly service: string; readonly silentMs: number }, epochMs: number): void {
    this.#silences = [...this.#silences, { service, silentMs, untilMs: epochMs }].slice(-SILENCES_MAX);
  }

  /** Returns how long clients got no response during an incident, or `null` if this node has not measured it. */
  #silenceIn({ subject, notedMs }: Trouble): number | null {
    const found = this.#silences.filter(({ service, untilMs }) => service === subject && untilMs >= notedMs);
    return found.length === 0 ? null : found.reduce((sum, { silentMs }) => sum + silentMs, 0);
  }

  /** Handles a timer. Returns true if the DC should plan again, which causes the next review. */
  takeTimer(id: string): boolean {
    if (id === TAKEOVER_TIMER) {
      this.#isTakeoverDue = true;
      this.#isArmed = false;
    }
    return id === TAKEOVER_TIMER || id === REVIEW_TIMER || id === LAST_WORD_TIMER;
  }

  /** Records that this class's update was delivered. Returns true if a review was skipped in the meantime. */
  noteDelivery(): boolean {
    const isLookOwed = this.#isLookOwed;
    this.#isInTransit = false;
    this.#isLookOwed = false;
    return isLookOwed;
  }

  /** Reviews all services and the redundancy. `model` and `plan` must belong to the current state. */
  look(view: NewsView, model: ClusterModel, plan: Schedule, effects: Effects): void {
    const { state, epochMs, epoch } = view;
    this.#firstLookMs ??= view.nowMs;
    this.#isLookOwed = this.#isInTransit;
    if (this.#isInTransit) return;
    const found = this.#lookForTakeover(view, model, plan, effects);
    const takeoverGaps = found === undefined ? state.takeoverGaps : found;
    const sights = new Map<Subject, Sight>([...seeServices(view, model), [null, redundancyOf(takeoverGaps)]]);
    this.#forgetAllBut(state.troubles);
    const review = reviewTroubles(state.troubles, sights, epochMs, (notedMs) => this.#ageOf(notedMs, view), {
      togetherMs: view.nowMs - this.#firstLookMs,
      isBusy: !state.settled,
      isLastLook: isEverybodyLeaving(state) && !hasStopsLeft(state, plan),
    });
    if (review.againMs === null) effects.timers.push({ type: 'cancel', id: REVIEW_TIMER });
    else effects.timers.push({ type: 'arm', id: REVIEW_TIMER, delayMs: review.againMs });
    const isNewsOfTakeover = JSON.stringify(takeoverGaps) !== JSON.stringify(state.takeoverGaps);
    const { troubles, ended, begunToldOf, endToldOf } = review;
    if (troubles.length + ended.length === 0 && !isNewsOfTakeover) return;
    const isService = ({ subject }: { readonly subject: Subject }): boolean => subject !== null;
    const entries: News['entries'] = [];
    if (begunToldOf.some(isService)) entries.push(downEntry(begunToldOf.filter(isService), sights));
    if (endToldOf.some(isService))
      entries.push(backEntry(endToldOf.filter(isService), sights, (each) => this.#silenceIn(each)));
    if (!begunToldOf.every(isService)) entries.push(redundancyLostEntry(takeoverGaps ?? []));
    if (!endToldOf.every(isService)) entries.push(redundancyBackEntry());
    this.#isInTransit = true;
    effects.send.push({
      type: 'news',
      epoch,
      troubles: troubles.map(({ isToldApart: _, ...trouble }) => trouble),
      ended: [...ended],
      ...(isNewsOfTakeover ? { takeoverGaps: copied(takeoverGaps) } : {}),
      entries,
    });
  }

  #forgetAllBut(troubles: readonly Trouble[]): void {
    const known = new Set(troubles.flatMap((trouble) => [trouble.notedMs, trouble.overMs]));
    for (const each of this.#seen.keys()) if (!known.has(each)) this.#seen.delete(each);
  }

  #ageOf(notedMs: number, { nowMs, epochMs }: NewsView): number {
    const seenMs = this.#seen.get(notedMs) ?? nowMs - Math.min(PATIENCE_MAX_MS, Math.max(0, epochMs - notedMs));
    this.#seen.set(notedMs, seenMs);
    return nowMs - seenMs;
  }

  /**
   * Returns the takeover gaps, `undefined` if there is no new result, or `null` if no resource would need a takeover.
   */
  #lookForTakeover(
    view: NewsView,
    model: ClusterModel,
    plan: Schedule,
    effects: Effects,
  ): readonly TakeoverGap[] | null | undefined {
    const revision = plannedRevision(view.state);
    let found: readonly TakeoverGap[] | null | undefined;
    if (this.#isTakeoverDue) {
      this.#isTakeoverDue = false;
      const isBegun = this.#round !== null && this.#round.left.length > 0;
      const round = isBegun && this.#round ? this.#round : { revision, gaps: [], left: holdersIn(view, plan) };
      const [node, ...left] = round.left;
      const gap = node === undefined ? null : takeoverGap(view, model, plan, node);
      const gaps = gap === null ? round.gaps : [...round.gaps, gap];
      this.#round = { ...round, gaps, left };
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
const hasStopsLeft = (state: NewsView['state'], { graph }: Schedule): boolean =>
  [...operationsInFlight(state), ...graph.actions].some(({ kind }) => kind === 'stop');

const copied = (gaps: readonly TakeoverGap[] | null) =>
  gaps?.map(({ node, resources, why }) => ({ node, resources: [...resources], why })) ?? null;

const redundancyOf = (gaps: readonly TakeoverGap[] | null): Sight => {
  if (gaps === null) return { is: 'unknown' };
  const [first] = gaps;
  if (!first) return { is: 'there', node: null };
  return {
    is: 'away',
    node: first.node,
    causeSeq: null,
    isSudden: true,
    isUncertain: false,
    wellAgoMs: 0,
    cause: null,
  };
};
