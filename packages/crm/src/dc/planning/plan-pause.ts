/**
 * Skips the plans that would follow a dispatch before any of its operations has ended.
 *
 * Such a plan rarely has new work, but it runs on the thread that launches the agents, and takes as long as a built-in
 * agent does. A pause only ever delays a plan, so no guarantee depends on it.
 */
import type { Effects } from '../../effects.ts';
import type { Dispatch, DispatchedOperation } from '../../replicated/messages/messages.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';

const TIMER = 'controller/plan-pause';
const PAUSE_MAX_MS = 100;

const isStartOrStop = ({ kind }: DispatchedOperation): boolean => kind === 'start' || kind === 'stop';

export class PlanPause {
  #pause: { readonly operationIds: readonly string[]; readonly triggers: number } | null = null;

  /** Begins a pause if the dispatch starts or stops a resource. */
  begin(state: ClusterState, { operations }: Dispatch, effects: Effects): void {
    if (!operations.some(isStartOrStop)) return;
    const awaited = [...operationsInFlight(state), ...operations].filter(({ kind }) => kind !== 'monitor');
    const { triggers } = state.transition;
    this.#pause = { operationIds: awaited.map(({ operationId }) => operationId), triggers };
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: PAUSE_MAX_MS });
  }

  get isActive(): boolean {
    return this.#pause !== null;
  }

  /** Whether a due plan has to wait. The pause ends with a result, with a new trigger such as a failure, or with its timer. */
  holdsPlan(state: ClusterState, effects: Effects): boolean {
    if (this.#pause === null) return false;
    const { operationIds, triggers } = this.#pause;
    const inFlight = new Set(operationsInFlight(state).map(({ operationId }) => operationId));
    if (triggers === state.transition.triggers && operationIds.every((id) => inFlight.has(id))) return true;
    this.end(effects);
    return false;
  }

  /** Handles a timer, and returns true if it ends the pause. */
  takeTimer(id: string): boolean {
    if (id === TIMER) this.#pause = null;
    return id === TIMER;
  }

  end(effects: Effects): void {
    if (this.#pause !== null) effects.timers.push({ type: 'cancel', id: TIMER });
    this.#pause = null;
  }
}
