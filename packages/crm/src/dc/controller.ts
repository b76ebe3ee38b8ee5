import { createMachine } from 'xstate';
import { type Effects, noEffects } from '../effects.ts';
import { markConfirmedOff } from '../replicated/apply/nodes/presence.ts';
import { type Harmless, transitionTable } from '../replicated/machines/machine.ts';
import { isFencingDecision } from '../replicated/messages/fencing-messages.ts';
import type { Dispatch, MessageBody } from '../replicated/messages/messages.ts';
import { may } from '../replicated/rules/authority.ts';
import { withLatestEvents } from '../replicated/state/reporting-data.ts';
import { runCycle } from './cycle.ts';
import { type ControllerView, CycleMemory } from './cycle-memory.ts';
import type { MissedHeartbeatView } from './fencing/missed-heartbeat-handler.ts';
import type { PowerStatusReply } from './fencing/power-status-handler.ts';

export type PlanningState = 'idle' | 'due' | 'inTransit';
export type PlanningEvent = 'CHANGED' | 'DISPATCHED' | 'DELIVERED' | 'NOTHING_READY' | 'EPOCH';

/**
 * The DC plans only after all its earlier decisions have been applied, so no plan uses a state that is about to change.
 * It does not wait for operations in flight.
 */
const transitionMachine = createMachine({
  id: 'transition',
  types: {} as { events: { type: PlanningEvent } },
  initial: 'idle',
  meta: {
    CHANGED: 'A plan is due already, or follows the delivery.',
    EPOCH: 'Nothing is due or in transit.',
  } satisfies Harmless<PlanningEvent>,
  states: {
    idle: { id: 'idle', on: { CHANGED: 'due' } },
    due: { id: 'due', on: { DISPATCHED: 'inTransit', NOTHING_READY: 'idle', EPOCH: 'idle' } },
    inTransit: {
      id: 'inTransit',
      on: { DELIVERED: 'due', EPOCH: 'idle' },
      meta: { DISPATCHED: 'The last of the deliveries ends the wait.' } satisfies Harmless<PlanningEvent>,
    },
  },
});

/** Returns the state after an event. An event without a transition leaves it unchanged. */
const nextPlanningState = transitionTable<PlanningState, PlanningEvent>(transitionMachine);

/** Runs the cycle while this member is the DC. Its methods get `null` instead of a view on any other member. */
export class Controller {
  #planning: PlanningState = 'idle';
  #inTransit = 0;
  readonly #memory = new CycleMemory();
  readonly power = this.#memory.power;
  readonly absences = this.#memory.absences;
  readonly takeover = this.#memory.takeover;
  readonly fencing = this.#memory.fencing;
  readonly silence = this.#memory.silence;
  readonly unfit = this.#memory.unfit;

  /** Requests a new plan after a change to its input. */
  noteChange(view: ControllerView | null, effects: Effects): void {
    this.#take('CHANGED', effects);
    const before = effects.send.length;
    if (view && may(view, 'fence')) this.fencing.follow(view, effects);
    this.#noteSent(before, effects);
  }

  takeTimer(view: ControllerView | null, id: string, effects: Effects): void {
    if (this.#memory.takeTimer(id)) return this.noteChange(view, effects);
    const before = effects.send.length;
    const fencingView = view && may(view, 'fence') ? view : null;
    this.fencing.takeTimer(fencingView, id, effects);
    this.#memory.watch.takeTimer(view?.isFrozen === false, id, effects);
    this.absences.takeTimer(id, fencingView, effects);
    if (this.#memory.departures.takeTimer(fencingView, id, effects)) this.#take('CHANGED', effects);
    this.#noteSent(before, effects);
  }

  /** A node responds to heartbeats again. `view` is `null` if this member is not the DC. */
  noteHeard(view: ControllerView | null, name: string, effects: Effects): void {
    const before = effects.send.length;
    if (view && may(view, 'fence')) this.fencing.noteHeard(view, name, effects);
    this.#noteSent(before, effects);
  }

  /**
   * Handles the power status that the fence devices report for an unreachable node. `member` is `null` if this
   * member may not make decisions, and `view` is `null` if it is not the DC.
   */
  notePower(
    member: MissedHeartbeatView | null,
    view: ControllerView | null,
    answer: PowerStatusReply,
    effects: Effects,
  ): void {
    // The query has ended even if its answer cannot be used. Otherwise the target would never be queried again.
    if (!member) return this.power.forget(answer.target);
    const finding = this.power.take(answer, member.nowMs);
    if (!finding) return;
    this.silence.notePower(member, answer.target, effects);
    if (!view || !may(view, 'fence')) return;
    const before = effects.send.length;
    this.fencing.notePower(view, answer.target, effects);
    if (this.#memory.departures.notePower(view, answer.target, finding, effects)) this.#take('CHANGED', effects);
    this.#noteSent(before, effects);
  }

  /** Handles a group change, which invalidates undelivered decisions and may change the DC. */
  noteEpoch(effects: Effects): void {
    this.#inTransit = 0;
    this.#memory.reset(effects);
    this.#take('EPOCH', effects);
  }

  #take(event: PlanningEvent, effects: Effects): void {
    const next = nextPlanningState(this.#planning, event);
    if (next === 'due' && this.#planning !== 'due') effects.planWanted = true;
    this.#planning = next;
  }

  /** Plans if a plan is due. `view` is `null` if this member is not the DC or has no state to plan from yet. */
  plan(view: ControllerView | null, effects: Effects): void {
    if (this.#planning !== 'due') return;
    if (!view) return this.#take('NOTHING_READY', effects);
    const before = effects.send.length;
    runCycle(view, this.#memory, effects);
    this.#inTransit = effects.send.slice(before).filter(isDecision).length;
    this.#take(this.#inTransit > 0 ? 'DISPATCHED' : 'NOTHING_READY', effects);
  }

  /** Counts decisions that were sent outside `plan`. The next plan waits until they are delivered. */
  #noteSent(before: number, effects: Effects): void {
    const sent = effects.send.slice(before).filter(isDecision).length;
    if (sent === 0) return;
    this.#inTransit += sent;
    this.#take('CHANGED', effects);
    this.#take('DISPATCHED', effects);
  }

  /** Handles the delivery of a message that this DC sent. */
  noteDelivery(body: MessageBody, effects: Effects): void {
    // Plans do not wait for alert messages. The next plan picks up the changes since this one was sent.
    if (body.type === 'incidents' && this.#memory.alerts.noteDelivery()) this.#take('CHANGED', effects);
    if (!isDecision(body) || this.#inTransit === 0) return;
    this.#inTransit -= 1;
    if (this.#inTransit === 0) this.#take('DELIVERED', effects);
  }

  /** Sends `parts` in place of one dispatch that could not be sent. */
  sendInParts(parts: readonly Dispatch[], effects: Effects): void {
    this.#inTransit += parts.length - 1;
    effects.send.push(...parts);
  }

  /** Stops waiting for a message that could not be sent. The next plan makes its decision again. */
  noteUnsent(body: MessageBody, effects: Effects): void {
    if (body.type === 'fencing') this.fencing.reset(effects);
    if (body.type === 'dispatch')
      this.#memory.shutdownsSent = this.#memory.shutdownsSent.filter((node) => !body.shutdowns.includes(node));
    if (body.type === 'incidents') this.#take('CHANGED', effects);
    this.noteDelivery(body, effects);
  }
}

/** Whether the message is sent only by the DC and changes the input of the next plan. */
const isDecision = (body: MessageBody): boolean =>
  body.type === 'dispatch' ||
  body.type === 'settled' ||
  body.type === 'retry' ||
  body.type === 'fallback' ||
  body.type === 'ending-primaries' ||
  (body.type === 'unfencing' && body.step === 'started') ||
  (body.type === 'fencing' && isFencingDecision(body));

/**
 * Computes and discards a plan, as if all other nodes had just been fenced, to keep the planning code compiled. The
 * first plan of a process takes more than ten times as long as later ones, and a new DC would otherwise make it during
 * a failover. Each member repeats this periodically, because the runtime discards compiled code that stays unused.
 */
export function warmUpPlanner(view: ControllerView): void {
  const state = structuredClone(withLatestEvents(view.state, 0));
  const others = state.nodes.filter(({ name }) => name !== view.self.name).map(({ name }) => name);
  markConfirmedOff(state, others);
  const controller = new Controller();
  const effects = noEffects();
  const alone: ControllerView = { ...view, state, partitionRole: 'primary', quorate: true };
  controller.noteChange(alone, effects);
  controller.plan(alone, effects);
}
