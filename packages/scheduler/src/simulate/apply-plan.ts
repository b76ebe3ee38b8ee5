/**
 * Simulates the execution of a plan on the model. Every action succeeds unless the options say otherwise.
 *
 * Actions run in an order that the graph allows. Actions that depend on a failed action are skipped, and independent
 * ones continue. The model's time does not advance. The function is pure, and the plan must belong to the given model.
 */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { GraphAction, Schedule, TransitionGraph } from '../plan/schedule.ts';
import { carryOut } from './carry-out.ts';
import type { OperationOutcome } from './injection.ts';
import { endPending } from './simulated-results.ts';

export interface ApplyOptions {
  /** Operations that return the given result instead of the expected one, every time they run. */
  readonly failures?: readonly OperationOutcome[];
  /** The nodes whose fencing fails. */
  readonly fencingFails?: readonly string[];
  /**
   * Whether to also apply the effects that have no action of their own: nodes that were shut down leave, and pending operations succeed. Defaults to true. Use `false` to get the state just as
   * the last action finishes.
   */
  readonly aftermath?: boolean;
}

/** The outcome of one simulated action. */
export interface Execution {
  readonly action: GraphAction;
  /** `skipped` means that a prerequisite failed. */
  readonly outcome: 'done' | 'failed' | 'skipped';
}

export interface Applied {
  readonly model: ClusterModel;
  /** Every action of the plan, in the order of execution. */
  readonly executions: readonly Execution[];
  /** The injected failures that actually occurred. */
  readonly failures: readonly OperationOutcome[];
}

/** Returns the model after the plan is executed, or the same model object if nothing changed. Deterministic. */
export function applyPlan(model: ClusterModel, plan: Schedule, options: ApplyOptions = {}): Applied {
  const executions: Execution[] = [];
  const happened: OperationOutcome[] = [];
  const stuck = new Set<string>();
  const before = predecessors(plan.graph);
  let next: ClusterModel = model.inFlight.length === 0 ? model : { ...model, inFlight: [] };
  if (next.unfinishedWrites?.length) next = { ...next, unfinishedWrites: [] };
  for (const action of inOrder(plan.graph)) {
    if ((before.get(action.id) ?? []).some((id) => stuck.has(id))) {
      stuck.add(action.id);
      executions.push({ action, outcome: 'skipped' });
      continue;
    }
    const carried = carryOut(next, action, options);
    next = carried.model;
    if (carried.given) happened.push(carried.given);
    if (carried.failed && !action.failureIgnored) stuck.add(action.id);
    executions.push({ action, outcome: carried.failed ? 'failed' : 'done' });
  }
  if (options.aftermath !== false) next = endPending(next);
  return { model: next, executions, failures: happened };
}

function predecessors(graph: TransitionGraph): ReadonlyMap<string, readonly string[]> {
  const before = new Map<string, string[]>();
  for (const { first, then } of graph.edges) {
    const known = before.get(then);
    if (known) known.push(first);
    else before.set(then, [first]);
  }
  return before;
}

/** Returns the actions in topological order. Ties keep the order of the graph. */
function inOrder(graph: TransitionGraph): readonly GraphAction[] {
  const waiting = new Map(graph.actions.map((action) => [action.id, 0]));
  const after = new Map<string, string[]>();
  for (const { first, then } of graph.edges) {
    waiting.set(then, (waiting.get(then) ?? 0) + 1);
    const known = after.get(first);
    if (known) known.push(then);
    else after.set(first, [then]);
  }
  const byId = new Map(graph.actions.map((action) => [action.id, action]));
  const ready = graph.actions.filter((action) => waiting.get(action.id) === 0);
  for (const action of ready) {
    for (const id of after.get(action.id) ?? []) {
      const left = (waiting.get(id) ?? 0) - 1;
      waiting.set(id, left);
      const then = byId.get(id);
      if (left === 0 && then) ready.push(then);
    }
  }
  return ready;
}
