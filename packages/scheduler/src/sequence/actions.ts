/** Turns the steps and their waits into the transition graph. */

import type { Slot } from '../compile/slot.ts';
import type { ActionKind, GraphAction, GraphEdge, TransitionGraph } from '../plan/schedule.ts';
import { digestsFor, parametersOn } from '../settings/digests.ts';
import { metaAttributes } from '../settings/meta-attributes.ts';
import { findOperation } from '../settings/operations.ts';
import type { Situation } from './situation.ts';
import { entryOf, recordedName } from './slot-state.ts';
import { isInFlight, type Step } from './step.ts';
import { type Wait, withoutCycles } from './waits.ts';

/** The operations that are not named after their kind. */
const OPERATIONS: Readonly<Partial<Record<ActionKind, string>>> = {
  probe: 'monitor',
  migrateTo: 'migrate_to',
  migrateFrom: 'migrate_from',
  clearFailCount: 'clear_failcount',
  deleteHistory: 'delete',
  shutdown: 'do_shutdown',
  pseudo: 'barrier',
};

/** The results of these actions show which parameters a copy runs with. */
const DIGESTED: readonly ActionKind[] = ['probe', 'start', 'monitor', 'promote', 'migrateFrom'];

/** The graph also gets the steps that only the waits name: barriers, and the probes that joining nodes owe. */
export function graphOf(situation: Situation, listed: readonly Step[], waits: readonly Wait[]): TransitionGraph {
  const positions = new Map<Step, number>();
  const actions: GraphAction[] = [];
  const add = (step: Step): number => {
    const known = positions.get(step);
    if (known !== undefined) return known;
    positions.set(step, actions.length);
    return actions.push(actionOf(situation, step, actions.length)) - 1;
  };
  listed.forEach(add);
  const numbered = waits.map(({ first, then, strength }) => ({ first: add(first), then: add(then), strength }));
  const idOf = (position: number): string => actions[position]?.id ?? '';
  const edgesOf = (some: readonly Wait<number>[]): readonly GraphEdge[] => {
    const successors = new Map<number, Set<number>>();
    for (const { first, then } of some) successors.set(first, (successors.get(first) ?? new Set<number>()).add(then));
    const edges: GraphEdge[] = [];
    for (const [first, thens] of successors)
      for (const then of thens) edges.push({ first: idOf(first), then: idOf(then) });
    return edges;
  };
  // Waits that follow the order of the list form no cycle.
  if (numbered.every(({ first, then }) => first < then)) return { actions, edges: edgesOf(numbered), leftOut: [] };
  const { kept, dropped } = withoutCycles(numbered);
  return { actions, edges: edgesOf(kept), leftOut: edgesOf(dropped) };
}

function actionOf(situation: Situation, step: Step, index: number): GraphAction {
  const { options } = situation.model;
  const { kind, slot, node, intervalMs = 0 } = step;
  const operation = step.operation ?? OPERATIONS[kind] ?? kind;
  const isRun = slot !== null && node !== null && step.state !== 'implied';
  const settings = isRun ? settingsFor(situation, step, operation, slot, node) : null;
  return {
    id: node === null ? `barrier_${index}` : `${nameOf(step, operation)}@${node}`,
    kind: step.state === 'implied' ? 'pseudo' : kind,
    operation,
    resource: slot?.id ?? null,
    recordedAs: settings?.recordedAs ?? null,
    node,
    intervalMs,
    timeoutMs: settings?.timeoutMs ?? options.defaultOperationTimeoutMs,
    expectedExitCode: step.expectedExitCode ?? 0,
    notify: step.notify ?? null,
    migrateSource: step.migration?.source ?? null,
    migrateTarget: step.migration?.target ?? null,
    parameters: settings?.parameters ?? {},
    meta: settings?.meta ?? {},
    digests: settings?.digests ?? null,
    inFlight: isInFlight(step),
    failureIgnored: isRun && kind === 'notify',
    reason: step.reason,
  };
}

function nameOf({ kind, slot, notify, intervalMs = 0 }: Step, operation: string): string {
  if (slot === null) return kind === 'fence' ? `fence_${operation}` : kind;
  if (notify) return `${slot.id}_${notify.type}_notify_${notify.operation}_0`;
  return `${slot.id}_${kind === 'cancel' ? `cancel-${operation}` : operation}_${intervalMs}`;
}

/** Returns what the agent gets, and how the result is recorded. */
function settingsFor(
  { model, observation }: Situation,
  { kind, intervalMs = 0 }: Step,
  operation: string,
  slot: Slot,
  node: string,
): Pick<GraphAction, 'recordedAs' | 'timeoutMs' | 'parameters' | 'meta' | 'digests'> {
  const { primitive } = slot;
  const { attributes } = entryOf(observation.nodes, node);
  const own = findOperation(primitive, operation, intervalMs);

  return {
    recordedAs: recordedName(observation, slot, node),
    timeoutMs: own?.timeoutMs ?? model.options.defaultOperationTimeoutMs,
    parameters: { ...parametersOn(model, primitive, attributes), ...own?.parameters },
    meta: own?.meta ? { ...metaAttributes(slot.settings), ...own.meta } : metaAttributes(slot.settings),
    digests: DIGESTED.includes(kind) ? digestsFor(model, primitive, attributes, operation, intervalMs) : null,
  };
}
