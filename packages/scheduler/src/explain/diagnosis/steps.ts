/** Lists the planned actions on a resource, each with its purpose and the actions that it waits for. */

import { listedInFull, t } from '@nyx/foundation';
import type { OrderConstraint } from '../../model/constraint.ts';
import type { GraphAction, Schedule } from '../../plan/schedule.ts';
import { purposeOf } from '../purposes.ts';
import type { ActionReason } from '../reasons.ts';
import { actionWords, operationWords } from '../words.ts';
import type { PlanIndex } from './plan-index.ts';

/** An index of the transition graph for finding the real (non-pseudo) actions that precede an action. */
class Steps {
  readonly #before = new Map<string, string[]>();
  readonly #actions: ReadonlyMap<string, GraphAction>;

  constructor({ graph }: Schedule) {
    this.#actions = new Map(graph.actions.map((action) => [action.id, action]));
    for (const { first, then } of graph.edges) {
      const known = this.#before.get(then);
      if (known) known.push(first);
      else this.#before.set(then, [first]);
    }
  }

  /**
   * Returns the real actions that must finish before the given action. With `stopAtReal`, follows edges only through
   * pseudo-actions.
   */
  #reach(id: string, stopAtReal: boolean): ReadonlySet<GraphAction> {
    const found = new Set<GraphAction>();
    const seen = new Set([id]);
    const pending = [id];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      for (const first of this.#before.get(next) ?? []) {
        const action = this.#actions.get(first);
        if (!action || seen.has(first)) continue;
        seen.add(first);
        if (action.kind !== 'pseudo') found.add(action);
        if (action.kind === 'pseudo' || !stopAtReal) pending.push(first);
      }
    }
    return found;
  }

  all(id: string): ReadonlySet<GraphAction> {
    return this.#reach(id, false);
  }

  /** Returns the real actions that the given action directly waits for, omitting those implied by transitivity. */
  direct(id: string): readonly GraphAction[] {
    const next = [...this.#reach(id, true)];
    const implied = new Set(next.flatMap((action) => [...this.all(action.id)]));
    return next.filter((action) => !implied.has(action));
  }
}

/**
 * Returns the fencing actions that the resource waits for, followed by the resource's own actions in dependency order.
 */
export function stepsOf(lookup: PlanIndex, ids: ReadonlySet<string>): readonly ActionReason[] {
  const { plan } = lookup;
  const own = plan.graph.actions.filter(
    ({ resource, kind }) => resource !== null && ids.has(resource) && kind !== 'pseudo',
  );
  if (own.length === 0) return [];
  const steps = new Steps(plan);
  const before = new Map(own.map((action) => [action, steps.all(action.id)]));
  const prerequisites = new Set([...before.values()].flatMap((actions) => [...actions]));
  const fencing = plan.graph.actions.filter((action) => action.kind === 'fence' && prerequisites.has(action));
  const inOrder = own.toSorted((left, right) => (before.get(left)?.size ?? 0) - (before.get(right)?.size ?? 0));
  return [...fencing, ...inOrder].map((action) => ({
    action: action.id,
    kind: action.kind,
    sentence: actionWords(action),
    purpose: purposeOf(plan, action),
    waitsFor: steps.direct(action.id).map(actionWords),
  }));
}

/**
 * Describes the ordering constraints that apply to the resource, such as `start a, then start b`, including their
 * reverse order.
 */
export function orderWords(lookup: PlanIndex, resource: string): readonly string[] {
  return lookup.model.constraints.orders.flatMap((order) => {
    if ('sets' in order) {
      const all = order.sets.map(({ resources }) => listedInFull(resources));
      const isNamed = order.sets.some(({ resources }) => resources.some((id) => lookup.refersTo(id, resource)));
      return isNamed ? [t`constraint ${order.id}: ${all.join(t`, then `)}`] : [];
    }
    const isNamed = lookup.refersTo(order.first, resource) || lookup.refersTo(order.then, resource);
    return isNamed ? [simpleOrder(order)] : [];
  });
}

const OPPOSITE = { start: 'stop', stop: 'start', promote: 'demote', demote: 'promote' } as const;

function simpleOrder({ id, first, firstAction, then, thenAction, kind, symmetrical }: OrderConstraint): string {
  const [before, after] = [operationWords(firstAction), operationWords(thenAction)];
  if (kind === 'serialize') {
    return t`constraint ${id}: ${before} ${first} and ${after} ${then} never run at the same time`;
  }
  const forward =
    kind === 'optional'
      ? t`constraint ${id}: ${before} ${first}, then ${after} ${then}, if both are scheduled`
      : t`constraint ${id}: ${before} ${first}, then ${after} ${then}`;
  const [undoThen, undoFirst] = [operationWords(OPPOSITE[thenAction]), operationWords(OPPOSITE[firstAction])];
  return (symmetrical ?? true)
    ? t`${forward}; in reverse, ${undoThen} ${then}, then ${undoFirst} ${first}`
    : t`${forward}; ${undoThen} ${then} and ${undoFirst} ${first} in any order`;
}
