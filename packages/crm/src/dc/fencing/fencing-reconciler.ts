/**
 * Runs fencing operations on the DC. It feeds the replicated state to one state machine per node
 * (`fencing-machine.ts`), and turns the machines' requests into messages. It keeps no state of its own.
 */

import type { FenceDevice } from '@nyx/config';
import { assertNever } from '@nyx/foundation';
import type { SnapshotFrom } from 'xstate';
import type { Effects } from '../../effects.ts';
import type { ConsequenceOf } from '../../replicated/apply/context.ts';
import { advance, begin } from '../../replicated/machines/machine.ts';
import { isLeaving } from '../../replicated/machines/node-machine.ts';
import { type Fencing, fencingStep } from '../../replicated/messages/fencing-messages.ts';
import { isFabricDevice } from '../../replicated/rules/access.ts';
import { isAboutToExit } from '../../replicated/rules/departure.ts';
import { findNode } from '../../replicated/state/cluster-state.ts';
import { fencingOf, fencingOperations, isPending, pendingFencing } from '../../replicated/state/fencing-operation.ts';
import { usesFenceRace } from '../../replicated/state/witness-terms.ts';
import { isPhrase, phrase } from '../../reporting/phrases.ts';
import { type DelayView, firstAttempt, needsLongerTurn, QUERY_WAIT_MAX_MS, settlingMs } from './delay.ts';
import {
  backOffMs,
  type FencingContext,
  type FencingEvent,
  type FencingTiming,
  fencingMachine,
  QUERY_PAUSE_MS,
} from './fencing-machine.ts';
import { chooseLevel } from './level-choice.ts';
import { foundOffStep, type PowerStatusHandler } from './power-status-handler.ts';
import {
  actionFor,
  chooseRunner,
  type FencingNeed,
  isFencedOnlyForLoss,
  type Levels,
  levelsToTry,
  lostTargets,
  urgentTargets,
} from './targets.ts';
import { nextAttemptMs, queryWaitEndMs, windowEndMs } from './turns.ts';

export interface FencingView extends DelayView {
  readonly epoch: string;
  /** The peer has no manager, and its next one may resume the fence race; see `member/checkpoint/write-hold.ts`. */
  readonly mayPeerResume: boolean;
  /** Whether the level that begins with `device` is known not to report the target's power status. */
  readonly lacksStatus: (device: string, target: string) => boolean;
}

type Request = 'attempt' | 'queryPower' | 'powerOn' | 'settle';

const TIMER_PREFIX = 'fencing/';
/** How often the delay restarts for a target that responds to heartbeats but does not rejoin. */
const DELAY_RESTARTS_MAX = 3;
/** A device that responded too late gets this multiple of its response time in the next turn, or it could never be used. */
const LATE_RESPONSE_FACTOR = 1.5;

export class FencingReconciler {
  readonly #machines = new Map<string, SnapshotFrom<typeof fencingMachine>>();
  readonly #power: PowerStatusHandler;

  constructor(power: PowerStatusHandler) {
    this.#power = power;
  }

  noteRestart({ node, incarnation, withinMs }: ConsequenceOf<'restart-announced'>, nowMs: number): void {
    const restart = { incarnation, untilMs: nowMs + withinMs };
    const event = { type: 'RESTART_ANNOUNCED', restart } as const;
    this.#machines.set(node, advance(fencingMachine, this.#machine(node), event).snapshot);
  }

  /** Follows a change of the replicated state, and begins to fence lost nodes, which needs no plan. */
  follow(view: FencingView, effects: Effects): void {
    const targets = new Set([...this.#machines.keys(), ...fencingOperations(view.state).map(({ target }) => target)]);
    for (const target of targets) this.#observe(view, target, effects);
    for (const need of urgentTargets(view)) this.#begin(view, need, effects);
    for (const { target } of lostTargets(view)) this.#conclude(view, target, effects);
  }

  /** Begins the operations that are needed, lets queued ones continue, and cancels the others. */
  reconcile(view: FencingView, needs: readonly FencingNeed[], effects: Effects): void {
    const needless = pendingFencing(view.state).filter(
      ({ target, phase }) => phase !== 'running' && !needs.some((need) => need.target === target),
    );
    for (const { target } of needless) this.#send(view, target, { step: 'cancelled' }, effects);
    // A node that is shutting down waits for the power-on, and the fenced host may be its only successor.
    const isPowerOnDue = view.state.settled || view.state.nodes.some(isLeaving);
    for (const { target } of fencingOperations(view.state)) {
      this.#observe(view, target, effects);
      this.#take(view, target, { type: 'PLANNED', isPowerOnDue }, effects);
    }
    for (const need of needs) this.#begin(view, need, effects);
  }

  /** The target's devices have answered a power status query. */
  notePower(view: FencingView, target: string, effects: Effects): void {
    if (!this.#conclude(view, target, effects)) this.#take(view, target, { type: 'POWER_KNOWN' }, effects);
  }

  /** The target responds to heartbeats again. It is probably about to rejoin, so the delay restarts. */
  noteHeard(view: FencingView, target: string, effects: Effects): void {
    const { timing } = this.#context(target);
    if (!timing || timing.delayRestarts >= DELAY_RESTARTS_MAX || !isFencedOnlyForLoss(view.state, target)) return;
    const next = { ...timing, ...this.#schedule(view, target), delayRestarts: timing.delayRestarts + 1 };
    this.#take(view, target, { type: 'HEARD', timing: next, ...waitFor(view, next, 0) }, effects);
  }

  takeTimer(view: FencingView | null, id: string, effects: Effects): void {
    if (!id.startsWith(TIMER_PREFIX)) return;
    const [, target = '', type] = id.split('/');
    // xstate names a delayed event after its timer.
    if (view) this.#take(view, target, { type } as unknown as FencingEvent, effects);
    else this.#take(null, target, { type: 'EPOCH' }, effects);
  }

  /** When this node first saw the target's current operation, on its monotonic clock. */
  sinceMs(target: string): number | null {
    return this.#context(target).timing?.sinceMs ?? null;
  }

  /** The membership has changed. The next DC, which may be this node, resumes from the replicated state. */
  reset(effects: Effects): void {
    for (const target of this.#machines.keys()) this.#take(null, target, { type: 'EPOCH' }, effects);
  }

  #machine(target: string): SnapshotFrom<typeof fencingMachine> {
    const machine = this.#machines.get(target) ?? begin(fencingMachine, undefined).snapshot;
    this.#machines.set(target, machine);
    return machine;
  }

  #context(target: string): FencingContext {
    return this.#machine(target).context;
  }

  #take(view: FencingView | null, target: string, event: FencingEvent, effects: Effects): void {
    const { snapshot, timers, requests } = advance(fencingMachine, this.#machine(target), event);
    this.#machines.set(target, snapshot);
    for (const timer of timers) effects.timers.push({ ...timer, id: `${TIMER_PREFIX}${target}/${timer.id}` });
    if (view) for (const request of requests) this.#carryOut(view, target, request as Request, effects);
  }

  #carryOut(view: FencingView, target: string, request: Request, effects: Effects): void {
    switch (request) {
      case 'attempt':
        return this.#attempt(view, target, effects);
      case 'queryPower':
        return this.#queryPower(view, target, effects);
      case 'powerOn':
        return this.#powerOn(view, target, effects);
      case 'settle':
        effects.send.push(
          stepOf(view, target, { step: 'settled', attempt: this.#context(target).order?.revision ?? 0 }),
        );
        return;
      default:
        return assertNever(request, 'unhandled request of the fencing machine');
    }
  }

  #send(view: FencingView, target: string, step: Pick<Fencing, 'step'> & Partial<Fencing>, effects: Effects): void {
    effects.send.push(stepOf(view, target, step));
    this.#take(view, target, { type: 'SENT' }, effects);
  }

  /** Sends the target's machine the changes in the replicated state that it has not seen yet. */
  #observe(view: FencingView, target: string, effects: Effects): void {
    const operation = fencingOf(view.state, target);
    const context = this.#context(target);
    const unsettled = operation?.unsettled ?? null;
    if (unsettled?.revision !== context.order?.revision) {
      const order = unsettled && {
        revision: unsettled.revision,
        settlesInMs: settlingMs(view, unsettled),
      };
      this.#take(view, target, { type: 'ORDER_OBSERVED', order }, effects);
    }
    const node = findNode(view.state, target);
    const basis = [operation?.id, node?.incarnation, node?.condition, isFencedOnlyForLoss(view.state, target)].join();
    const observed = `${basis} ${operation?.steps}`;
    if (observed === context.observed) return;
    const timing = operation && isPending(operation) ? this.#timing(view, target, basis) : null;
    const hasFailed = operation?.phase === 'retrying';
    const wait = timing ? waitFor(view, timing, hasFailed ? backOffMs(operation.attempt) : 0) : { dueMs: 0, waitMs: 0 };
    const phase = operation?.phase ?? null;
    const awaitsPlan = timing !== null && !urgentTargets(view).some((need) => need.target === target);
    this.#take(view, target, { type: 'OBSERVED', phase, observed, timing, hasFailed, awaitsPlan, ...wait }, effects);
  }

  /** The timing is computed once. Later device checks must not move the turns, which the peer could not follow. */
  #timing(view: FencingView, target: string, basis: string): FencingTiming {
    const { timing } = this.#context(target);
    if (timing?.basis === basis) return timing;
    return { basis, sinceMs: timing?.sinceMs ?? view.nowMs, delayRestarts: 0, ...this.#schedule(view, target) };
  }

  #schedule(view: FencingView, target: string): Pick<FencingTiming, 'notBeforeMs' | 'turns' | 'hasYielded'> {
    const { ms, turns } = firstAttempt(view, target, this.#restartLeftMs(view, target));
    return { notBeforeMs: view.nowMs + ms, turns, hasYielded: view.isGivingUp() };
  }

  /** How much longer the restart that the target announced may take. 0 if it announced none. */
  #restartLeftMs({ state, nowMs }: FencingView, target: string): number {
    const { restart } = this.#context(target);
    const isCurrent = restart !== null && restart.incarnation === findNode(state, target)?.incarnation;
    return isCurrent ? Math.max(0, restart.untilMs - nowMs) : 0;
  }

  #begin(view: FencingView, { target, reason, ground }: FencingNeed, effects: Effects): void {
    this.#observe(view, target, effects);
    if (this.#conclude(view, target, effects)) return;
    const operation = fencingOf(view.state, target);
    if (this.#awaitsDelivery(target) || (operation && isPending(operation))) return;
    const delay = firstAttempt(view, target, this.#restartLeftMs(view, target));
    const step = { delayMs: delay.ms, reason: delay.ms > 0 ? delay.origin : reason, ground };
    this.#send(view, target, { step: 'wanted', ...step }, effects);
  }

  #awaitsDelivery(target: string): boolean {
    return this.#machine(target).matches({ operation: 'awaitingDelivery' });
  }

  /**
   * Reports the target as fenced if it is known to be powered off, and returns whether it did. No `off` follows. It would
   * prove nothing more, and could hit a host in the middle of a power cycle.
   */
  #conclude(view: FencingView, target: string, effects: Effects): boolean {
    const proof = this.#power.proofOf(view.state, target);
    if (proof === null || this.#awaitsDelivery(target) || this.#restartLeftMs(view, target) > 0) return false;
    if (!lostTargets(view).some((need) => need.target === target)) return false;
    // The running agent may have caused the "off". Only its own result leads to the host being powered on again.
    const operation = fencingOf(view.state, target);
    if (operation?.phase === 'running' && operation.action === 'reboot') return false;
    const durationMs = view.nowMs - (this.sinceMs(target) ?? view.nowMs);
    this.#send(view, target, { ...foundOffStep(view, view.self.name, proof), durationMs }, effects);
    return true;
  }

  /** Asks whether a lost target has power, unless the query would get in the way of the next attempt. */
  #queryPower(view: FencingView, target: string, effects: Effects): void {
    const { dueMs, waitMs, hasFailed } = this.#context(target);
    const leftMs = dueMs - view.nowMs;
    const isFirst = !hasFailed && leftMs > 0 && leftMs >= waitMs;
    if (!isFirst && leftMs < (hasFailed ? QUERY_WAIT_MAX_MS : QUERY_PAUSE_MS.first)) return;
    if (isFencedOnlyForLoss(view.state, target) && this.#restartLeftMs(view, target) === 0)
      this.#power.ask(view, target, effects);
  }

  /** The level for the attempt that is due, and how much longer it waits for a pending query. It never gives up its turn for that. */
  #chooseLevel(
    view: FencingView,
    target: string,
    levels: Levels,
    effects: Effects,
  ): { readonly device: FenceDevice; readonly waitMs: number } {
    const { timing, hasFailed, dueMs } = this.#context(target);
    const contactOf = ({ id }: FenceDevice) => ({
      ...this.#power.contactOf(view.state, target, id),
      lacksStatus: view.lacksStatus(id, target),
    });
    const turnMs = timing?.turns ? queryWaitEndMs(timing.turns, dueMs) : Number.POSITIVE_INFINITY;
    const waitUntil = (endMs: number | null) => (endMs === null ? 0 : Math.floor(Math.min(endMs, turnMs) - view.nowMs));
    if (levels.length === 1) {
      const { askedMs } = contactOf(levels[0]);
      const awaitsQuery = askedMs !== null && !hasFailed && timing && timing.notBeforeMs > timing.sinceMs;
      return { device: levels[0], waitMs: waitUntil(awaitsQuery ? askedMs + QUERY_WAIT_MAX_MS : null) };
    }
    // An attempt without a delay has had no time for queries.
    const isUnasked = levels.map(contactOf).every(({ askedMs, latest }) => askedMs === null && latest === null);
    if (isUnasked && findNode(view.state, target)?.condition === 'lost') this.#power.ask(view, target, effects);
    const { device, overdueMs } = chooseLevel(view, levels, contactOf);
    return { device, waitMs: waitUntil(overdueMs) };
  }

  /** Starts the attempt that is due, or sends the machine the reason why it must wait. */
  #attempt(view: FencingView, target: string, effects: Effects): void {
    const operation = fencingOf(view.state, target);
    const { timing, awaitsPlan } = this.#context(target);
    if (!operation || !timing || this.#conclude(view, target, effects)) return;
    // A manager that resumes would not know of an order outside the turns, and could answer it with its own.
    const mayCross = view.mayPeerResume && findNode(view.state, target)?.condition !== 'lost';
    if (awaitsPlan || mayCross) return this.#take(view, target, { type: 'QUEUED' }, effects);
    const yields = usesFenceRace(view.state) && isFencedOnlyForLoss(view.state, target) && view.isGivingUp();
    // A shutdown has begun during the wait. The operation begins again, so that its new wait is announced.
    if (yields && !timing.hasYielded) return this.#send(view, target, { step: 'cancelled' }, effects);
    const attempt = operation.attempt + 1;
    const sparesSuccessor = yields && isAboutToExit(view.state, view.self.name);
    // A wait is rounded, so the attempt can be due just before its turn.
    const isOver = view.nowMs + 1 >= (timing.turns?.endMs ?? Number.POSITIVE_INFINITY);
    const hasNoTurn = isOver || (timing.turns !== null && needsLongerTurn(view, target));
    const obstacle = sparesSuccessor ? 'successor-spared' : hasNoTurn ? 'turns-used-up' : null;
    const levels = obstacle ? phrase(obstacle, { target }) : levelsToTry(view, target);
    if (isPhrase(levels)) return this.#send(view, target, { step: 'no-device', attempt, reason: levels }, effects);
    const { device, waitMs } = this.#chooseLevel(view, target, levels, effects);
    if (waitMs > 0) return this.#take(view, target, { type: 'QUERY_PENDING', waitMs }, effects);
    const by = chooseRunner(view, device, target, attempt);
    if (by === null) return this.#take(view, target, { type: 'QUEUED' }, effects);
    const wait = waitFor(view, timing, 0);
    if (wait.waitMs > 0) return this.#take(view, target, { type: 'TURN_MISSED', ...wait }, effects);
    const switchesPower = !isFabricDevice(view.configuration, device.id);
    const mayRejoin = isFencedOnlyForLoss(view.state, target) && !findNode(view.state, target)?.hasMissedDeadline;
    const step = {
      attempt,
      by,
      device: device.id,
      agent: device.agent,
      delayMs: operation.delayMs,
      action: actionFor(view, device, target),
      orderByMs: switchesPower ? orderDeadlineMs(view, timing, operation.lateResponsesMs[device.id]) : null,
      isRevocable: mayRejoin && timing.delayRestarts < DELAY_RESTARTS_MAX,
    };
    this.#send(view, target, { step: 'started', ...step }, effects);
  }

  #powerOn(view: FencingView, target: string, effects: Effects): void {
    const { device = null, agent = null, attempt = 0 } = fencingOf(view.state, target) ?? {};
    // The runner of the successful attempt is known to have the device's secret and a route to it.
    const used = view.configuration.fencing.devices.find(({ id }) => id === device);
    const by = (used && chooseRunner(view, used, target, attempt)) ?? view.self.name;
    this.#send(view, target, { step: 'started', action: 'on', by, device, agent, attempt }, effects);
  }
}

/** The wait until the first possible attempt that is at least `pauseMs` ahead. */
function waitFor(
  { nowMs }: FencingView,
  { notBeforeMs, turns }: FencingTiming,
  pauseMs: number,
): Pick<FencingContext, 'dueMs' | 'waitMs'> {
  const dueMs = nextAttemptMs(turns, Math.max(nowMs + pauseMs, notBeforeMs));
  return { dueMs, waitMs: Math.round(dueMs - nowMs) };
}

const orderDeadlineMs = ({ nowMs }: FencingView, { turns }: FencingTiming, lateResponseMs = 0) =>
  turns && Math.max(windowEndMs(turns, nowMs + 1), nowMs + LATE_RESPONSE_FACTOR * lateResponseMs);

function stepOf(
  { state, epoch }: FencingView,
  target: string,
  step: Pick<Fencing, 'step'> & Partial<Fencing>,
): Fencing {
  const node = findNode(state, target);
  const isLost = node?.condition === 'lost';
  return fencingStep({ epoch, target, isLost, incarnation: node?.incarnation ?? null, ...step });
}
