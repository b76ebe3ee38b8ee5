/**
 * When the next plan is put off, so that it does not hold up the steps of the last one.
 *
 * Plans are made in the thread that also starts agents and takes their results. Where one dispatch holds all the work of a plan, the plans between its steps
 * would add nothing but monitors, and take as long as built-in agents do. So these steps get a head start. It ends with the last of them, with any turn
 * (`state/follow-ups.ts`), and after a short time, so that a slow agent leaves the other resources without monitors no longer than that.
 */
import type { Schedule } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { operationsInFlight } from '../instances/queries.ts';
import type { Dispatch } from '../messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { isOvertaken } from '../state/follow-ups.ts';

const TIMER = 'controller/head-start';
const HEAD_START_MS = 300;
const MORE_PER_STEP_MS = 10;

const isStartOrStop = ({ kind }: { readonly kind: string }): boolean => kind === 'start' || kind === 'stop';

export class HeadStart {
  #dispatch: Dispatch | null = null;

  /** Gives the steps of `dispatch` a head start, if the plan has no other work. */
  consider(plan: Schedule, dispatch: Dispatch, effects: Effects): void {
    const work = plan.graph.actions.filter(({ kind }) => kind !== 'pseudo' && kind !== 'monitor');
    const following = (dispatch.followUps ?? []).map(({ operation }) => operation);
    const steps = [...dispatch.operations, ...following].filter(isStartOrStop);
    if (steps.length === 0 || steps.length < work.length) return;
    this.#dispatch = dispatch;
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: HEAD_START_MS + steps.length * MORE_PER_STEP_MS });
  }

  /** Whether a plan that is due has to wait. The result of a step, a turn or the timer makes it due again. */
  putsOffPlan(state: ClusterState, effects: Effects): boolean {
    if (this.#dispatch === null) return false;
    if (!isOvertaken(state, this.#dispatch) && operationsInFlight(state).some(isStartOrStop)) return true;
    this.end(effects);
    return false;
  }

  /** Takes a timer; true where it ends the head start. */
  takeTimer(id: string): boolean {
    if (id === TIMER) this.#dispatch = null;
    return id === TIMER;
  }

  end(effects: Effects): void {
    if (this.#dispatch !== null) effects.timers.push({ type: 'cancel', id: TIMER });
    this.#dispatch = null;
  }
}
