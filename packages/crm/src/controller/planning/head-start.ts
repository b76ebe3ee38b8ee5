/**
 * Postpones the next plan, so that planning does not delay the starts and stops of the previous one.
 *
 * Plans are computed on the thread that also launches agents and handles their results. If one dispatch contains all
 * the work of a plan, further plans between its steps would add only monitors, and would take as long as built-in
 * agents do. The delay ends with the last step, with an abort (`state/follow-ups.ts`), or after a short timeout, which
 * limits how long a slow agent leaves other resources unmonitored.
 */
import type { Schedule } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { operationsInFlight } from '../instances/queries.ts';
import type { Dispatch } from '../messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { isAbortedSince } from '../state/follow-ups.ts';

const TIMER = 'controller/head-start';
const HEAD_START_MS = 300;
const MORE_PER_STEP_MS = 10;

const isStartOrStop = ({ kind }: { readonly kind: string }): boolean => kind === 'start' || kind === 'stop';

export class HeadStart {
  #dispatch: Dispatch | null = null;

  /** Begins the delay if the starts and stops of `dispatch` are all the work of the plan. */
  consider(plan: Schedule, dispatch: Dispatch, effects: Effects): void {
    const work = plan.graph.actions.filter(({ kind }) => kind !== 'pseudo' && kind !== 'monitor');
    const following = (dispatch.followUps ?? []).map(({ operation }) => operation);
    const steps = [...dispatch.operations, ...following].filter(isStartOrStop);
    if (steps.length === 0 || steps.length < work.length) return;
    this.#dispatch = dispatch;
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: HEAD_START_MS + steps.length * MORE_PER_STEP_MS });
  }

  /** Whether a due plan has to wait. The result of a step, an abort or the timer makes it due again. */
  postponesPlan(state: ClusterState, effects: Effects): boolean {
    if (this.#dispatch === null) return false;
    if (!isAbortedSince(state, this.#dispatch) && operationsInFlight(state).some(isStartOrStop)) return true;
    this.end(effects);
    return false;
  }

  /** Handles a timer, and returns true if it ends the delay. */
  takeTimer(id: string): boolean {
    if (id === TIMER) this.#dispatch = null;
    return id === TIMER;
  }

  end(effects: Effects): void {
    if (this.#dispatch !== null) effects.timers.push({ type: 'cancel', id: TIMER });
    this.#dispatch = null;
  }
}
