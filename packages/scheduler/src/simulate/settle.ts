/**
 * Repeatedly schedules and simulates transitions until a plan is empty, to find the state that the cluster would reach
 * without further events.
 */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { Schedule } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import { type ApplyOptions, applyPlan, type Execution } from './apply-plan.ts';

/** One plan and the outcomes of its actions. */
export interface Round {
  readonly plan: Schedule;
  readonly executions: readonly Execution[];
}

export interface Settled {
  /** The cluster model after the last round. */
  readonly model: ClusterModel;
  /** Every non-empty plan, in order. */
  readonly rounds: readonly Round[];
  /**
   * True if the cluster reached a stable state. False if actions remain but the round limit was reached or further
   * rounds would change nothing.
   */
  readonly settled: boolean;
}

/** True if the plan has real actions. Pseudo-actions and notifications do not count, because they change nothing. */
export const hasWork = (plan: Schedule): boolean =>
  plan.graph.actions.some(({ kind }) => kind !== 'pseudo' && kind !== 'notify');

/** Simulates at most `roundsMax` transitions. Each injected failure occurs once, the first time its operation runs. */
export function settle(model: ClusterModel, options: ApplyOptions = {}, roundsMax = 10): Settled {
  const rounds: Round[] = [];
  let now = model;
  let left = options.failures ?? [];
  while (rounds.length < roundsMax) {
    const plan = schedule(now);
    if (!hasWork(plan)) return { model: now, rounds, settled: true };
    const applied = applyPlan(now, plan, { ...options, failures: left });
    rounds.push({ plan, executions: applied.executions });
    left = left.filter((failure) => !applied.failures.includes(failure));
    // If the plan changed nothing, for example because fencing failed, another round would give the same result.
    if (applied.model === now) break;
    now = applied.model;
  }
  return { model: now, rounds, settled: !hasWork(schedule(now)) };
}
