/** Turns the steps and their waits into the transition graph. */

import type { Slot } from '../compile/slot.ts';
import type { ActionKind, GraphAction, GraphEdge, TransitionGraph } from '../plan/schedule.ts';
import { digestsFor, parametersOn } from '../settings/digests.ts';
import { settingsOf } from '../settings/operations.ts';
import type { Situation } from './situation.ts';
import { entryOf, recordedName } from './slot-state.ts';
import { isInFlight, type Step } from './step.ts';
import { type Wait, withoutCycles } from './waits.ts';

/** The operations that are not named after their kind. */
const OPERATIONS: Readonly<Partial<Record<ActionKind, string>>> = {
  probe: 'monitor',
  migrateTo: 'migrate_to',
  migrateFrom: 'migrate_from',
  reload: 'reload-agent',
  clearFailCount: 'clear_failcount',
  deleteHistory: 'delete',
  shutdown: 'do_shutdown',
  pseudo: 'barrier',
};

/** The results of these actions show which parameters a copy runs with. */
const DIGESTED: readonly ActionKind[] = ['probe', 'start', 'monitor', 'promote', 'migrateFrom', 'reload'];

/** The graph also gets the steps that only the waits name: barriers, and the probes that joining nodes owe. */
export function graphOf(situation: Situation, listed: readonly Step[], waits: readonly Wait[]): TransitionGraph {
  const steps = new Set(listed);
  for (const { first, then } of waits) steps.add(first).add(then);
  const actions = new Map<Step, GraphAction>();
  for (const step of steps) actions.set(step, actionOf(situation, step, actions.size));
  const edgesOf = (some: readonly Wait[]): readonly GraphEdge[] => {
    const edges: GraphEdge[] = [];
    for (const [first, own] of Map.groupBy(some, (wait) => wait.first)) {
      const { id } = entryOf(actions, first);
      for (const then of new Set(own.map((wait) => wait.then)))
        edges.push({ first: id, then: entryOf(actions, then).id });
    }
    return edges;
  };
  const { kept, dropped } = withoutCycles(waits);
  return { actions: [...actions.values()], edges: edgesOf(kept), leftOut: edgesOf(dropped) };
}

function actionOf(situation: Situation, step: Step, index: number): GraphAction {
  const { options } = situation.model;
  const { kind, slot, node, intervalMs = 0 } = step;
  const operation = step.operation ?? OPERATIONS[kind] ?? kind;
  const action: GraphAction = {
    id: node === null ? `barrier_${index}` : `${nameOf(step, operation)}@${node}`,
    kind: step.state === 'implied' ? 'pseudo' : kind,
    operation,
    resource: slot?.id ?? null,
    recordedAs: null,
    node,
    intervalMs,
    timeoutMs: kind === 'fence' ? options.fencingTimeoutMs : options.defaultOperationTimeoutMs,
    expectedExitCode: step.expectedExitCode ?? 0,
    notify: step.notify ?? null,
    migrateSource: step.migration?.source ?? null,
    migrateTarget: step.migration?.target ?? null,
    parameters: {},
    meta: {},
    digests: null,
    inFlight: isInFlight(step),
    failureIgnored: false,
    reason: step.reason,
  };
  if (slot === null || node === null || step.state === 'implied') return action;
  return Object.assign(action, settingsFor(situation, action, slot, node));
}

function nameOf({ kind, slot, notify, intervalMs = 0 }: Step, operation: string): string {
  if (slot === null) return kind === 'fence' ? `fence_${operation}` : kind;
  if (notify) return `${slot.id}_${notify.type}_notify_${notify.operation}_0`;
  return `${slot.id}_${kind === 'cancel' ? `cancel-${operation}` : operation}_${intervalMs}`;
}

/** Returns what the agent gets, and how the result is recorded. */
function settingsFor(
  { model, observation }: Situation,
  action: GraphAction,
  slot: Slot,
  node: string,
): Partial<GraphAction> {
  const { kind, operation, intervalMs } = action;
  const { primitive } = slot;
  const { attributes } = entryOf(observation.nodes, node);
  const own = settingsOf(primitive, operation, intervalMs);
  const timeoutMs = own?.timeoutMs ?? model.operationDefaults?.timeoutMs;

  return {
    recordedAs: recordedName(observation, slot, node),
    timeoutMs: timeoutMs ?? model.options.defaultOperationTimeoutMs,
    parameters: { ...parametersOn(model, primitive, attributes), ...own?.parameters },
    meta: { ...slot.meta, ...own?.meta },
    digests: DIGESTED.includes(kind) ? digestsFor(model, primitive, attributes, operation, intervalMs) : null,
    failureIgnored: kind === 'notify',
  };
}
