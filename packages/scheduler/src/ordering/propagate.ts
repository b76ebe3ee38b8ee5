/**
 * Applies all orderings until the action flags reach a fixed point. An ordering can make one action required or
 * unrunnable because another action is.
 */
import { NyxError, t } from '@nyx/foundation';
import { clearFlag, has, orderActions, setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Relation, type Resource, topOf } from '../state/cluster.ts';
import { locationOf } from '../state/place.ts';
import { blockColocated } from './block-colocated.ts';
import { actionForOrdering, flagsForOrdering, originalTask, restartsAllInstances } from './collective.ts';
import { type Propagation, revisitAfter } from './propagation.ts';
import { type Changes, updateOrdered } from './update.ts';

/**
 * Propagates all orderings, starting with the last action as Pacemaker does. The starting point matters only for
 * conflicting orderings, where the one applied first wins.
 */
export function propagateOrders(cluster: Cluster): void {
  const propagation = new DepthFirst(cluster);
  const actions = [...cluster.actions].reverse();
  for (const action of actions) blockColocated(propagation, action);
  for (const action of actions) {
    propagation.revisit(action);
    propagation.finish();
  }
}

/**
 * The maximum recursion depth for propagating action changes through orderings; deeper changes are queued for later. It
 * is high enough that the reason recorded for an action is still its nearest cause.
 */
const DEPTH_MAX = 100;
/**
 * A guard against endless propagation: the number of evaluations allowed per action and per ordering. The worst known
 * clusters need two.
 */
const EVALUATIONS_MAX = 100;

/**
 * Propagates changes of action flags through the orderings depth-first, so that the first cause of a change is recorded
 * as its reason. Changes beyond the depth limit are queued, so long chains do not overflow the stack. Throws
 * `NYX_SCHEDULER_UNSETTLED` if orderings keep undoing each other's effects.
 */
class DepthFirst implements Propagation {
  readonly cluster: Cluster;
  readonly #putOff = new Set<Action>();
  #depth = 0;
  #evaluations = 0;
  #evaluationsMax = 0;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  revisit(action: Action): void {
    if (this.#depth >= DEPTH_MAX) {
      this.#putOff.add(action);
      return;
    }
    this.#evaluations += 1;
    if (this.#evaluations > this.#evaluationsMax) this.#extend(action);
    this.#depth += 1;
    update(this, action);
    this.#depth -= 1;
  }

  /** Evaluates the actions that were queued at the recursion depth limit, including any that are queued meanwhile. */
  finish(): void {
    for (const action of this.#putOff) {
      this.#putOff.delete(action);
      this.revisit(action);
    }
  }

  /**
   * Recomputes the evaluation limit, because propagation may have added actions and orderings. Throws if the limit is
   * still exceeded.
   */
  #extend(action: Action): void {
    const { actions } = this.cluster;
    this.#evaluationsMax = EVALUATIONS_MAX * actions.reduce((count, { before }) => count + 1 + before.length, 0);
    if (this.#evaluations <= this.#evaluationsMax) return;
    throw new NyxError(
      'NYX_SCHEDULER_UNSETTLED',
      t`the ordering constraints that involve ${action.key} conflict: their effects did not converge after ${this.#evaluations} evaluations`,
      { data: { action: action.key, evaluations: this.#evaluations } },
    );
  }
}

function contains(outer: Resource, inner: Resource): boolean {
  for (let parent = inner.parent; parent; parent = parent.parent) if (parent === outer) return true;
  return false;
}

/** Evaluates all orderings in which the action is `then`, and propagates any resulting changes. */
function update(propagation: Propagation, then: Action): void {
  const before = then.flags;
  const changes: Changes = { first: false, then: false };
  const counting = has(then, ACTION.minRunnable);
  if (counting) {
    then.runnableBefore = 0;
    if (then.requiredRunnableBefore === 0) then.requiredRunnableBefore = 1;
    clearFlag(then, ACTION.runnable);
  }
  for (let index = 0; index < then.before.length; index += 1) {
    changes.first = false;
    const relation = then.before[index] as Relation;
    const revision = counting ? null : revisionOf(relation, then);
    if (revision !== null && revision === relation.settledAt) continue;
    const { flags } = relation;
    const first = evaluate(propagation, then, relation, changes);
    relation.settledAt = flags === relation.flags && revision === revisionOf(relation, then) ? revision : null;
    if (changes.first && first) {
      revisitAfter(propagation, first);
      propagation.revisit(first);
    }
  }
  if (counting) changes.then = before !== then.flags;
  // A clone's pseudo-action becomes unrunnable as a side effect when no instance can be promoted any more. Propagate
  // that to its successors.
  if (before & ~then.flags & ACTION.runnable && originalTask(then) === 'promote') changes.then = true;
  // The `running` pseudo-action of a clone becomes required as a side effect when an instance restarts. Propagate that
  // to its successors.
  if (before & ~then.flags & ACTION.optional && then.task === 'running') changes.then = true;
  if (changes.then) {
    blockColocated(propagation, then);
    propagation.revisit(then);
    revisitAfter(propagation, then);
  }
}

/**
 * Returns the combined change counter of an ordering's two resources. The ordering need not be evaluated again until
 * this value changes. Returns `null` if either action has no resource.
 */
function revisionOf({ action: first }: Relation, then: Action): number | null {
  if (!first.resource || !then.resource) return null;
  return topOf(first.resource).revision + topOf(then.resource).revision;
}

const nodeOf = (action: Action): Action['node'] =>
  action.resource?.kind === 'group' && action.task === 'start' ? locationOf(action.resource, false) : action.node;

/** Evaluates one ordering. Returns the effective `first` action, or `null` if the ordering does not apply. */
function evaluate(propagation: Propagation, then: Action, relation: Relation, changes: Changes): Action | null {
  let first = relation.action;
  const firstNode = nodeOf(first);
  const thenNode = nodeOf(then);
  if (relation.flags & ORDER.ifOnSameNode && firstNode && thenNode && firstNode !== thenNode) {
    relation.flags = ORDER.none;
    return null;
  }
  if (first.resource && relation.flags & ORDER.thenCancelsFirst && !has(then, ACTION.optional)) {
    setFlag(first, ACTION.optional);
    if (first.task === 'reload-agent') first.resource.reload = false;
  }
  if (first.resource && then.resource && first.resource !== then.resource && !contains(first.resource, then.resource)) {
    first = actionForOrdering(first);
  }
  let firstFlags = flagsForOrdering(first, thenNode);
  if (thenNode && propagation.cluster.placementRules.needsSomeInstance && restartsAllInstances(first, thenNode)) {
    firstFlags &= ~ACTION.optional;
  }
  const thenFlags = flagsForOrdering(then, firstNode);
  if (first === relation.action) {
    entail(propagation, first, then, firstFlags, thenFlags, relation, changes);
  } else if (orderActions(first, then, relation.flags)) {
    changes.then = true;
    relation.flags = ORDER.none;
  }
  return first;
}

/** Applies the effect of each flag of the ordering. */
function entail(
  propagation: Propagation,
  first: Action,
  then: Action,
  firstFlags: number,
  thenFlags: number,
  relation: Relation,
  changes: Changes,
): void {
  let node = then.node;
  if (relation.flags & ORDER.firstImpliesSameNodeThen) {
    relation.flags = (relation.flags & ~ORDER.firstImpliesSameNodeThen) | ORDER.firstImpliesThen;
    node = first.node;
  }
  const flags = relation.flags;
  const onThen = (mask: number, filter: number, type: number): void => {
    if (then.resource) updateOrdered(propagation, { first, then, node, flags: mask, filter, type }, changes);
  };
  if (flags & ORDER.firstImpliesThen) {
    if (then.resource) onThen(firstFlags & ACTION.optional, ACTION.optional, ORDER.firstImpliesThen);
    else if (!(firstFlags & ACTION.optional) && has(then, ACTION.optional)) {
      clearFlag(then, ACTION.optional);
      changes.then = true;
    }
  }
  if (flags & ORDER.intermediateStop) onThen(firstFlags, ACTION.optional | ACTION.runnable, ORDER.intermediateStop);
  if (flags & ORDER.thenImpliesFirst && first.resource) {
    const step = { first, then, node, flags: firstFlags, filter: ACTION.optional, type: ORDER.thenImpliesFirst };
    updateOrdered(propagation, step, changes, first.resource);
  }
  if (flags & ORDER.thenForbidsMigration && first.resource) {
    const step = { first, then, node, flags: firstFlags, filter: ACTION.optional, type: ORDER.thenForbidsMigration };
    updateOrdered(propagation, step, changes, first.resource);
  }
  if (flags & ORDER.promotedThenImpliesFirst) {
    onThen(firstFlags & ACTION.optional, ACTION.optional, ORDER.promotedThenImpliesFirst);
  }
  if (flags & ORDER.minRunnable) countRunnable(then, firstFlags, changes, onThen);
  if (flags & ORDER.unrunnableFirstBlocks) {
    if (then.resource) onThen(firstFlags, ACTION.runnable, ORDER.unrunnableFirstBlocks);
    else if (!(firstFlags & ACTION.runnable) && has(then, ACTION.runnable)) {
      clearFlag(then, ACTION.runnable);
      changes.then = true;
    }
  }
  if (flags & ORDER.unmigratableThenBlocks) onThen(firstFlags, ACTION.optional, ORDER.unmigratableThenBlocks);
  if (flags & ORDER.firstElseThen) onThen(firstFlags, ACTION.optional, ORDER.firstElseThen);
  if (flags & ORDER.ordered) onThen(firstFlags, ACTION.runnable, ORDER.ordered);
  if (flags & ORDER.asymmetric) onThen(firstFlags, ACTION.runnable, ORDER.asymmetric);
  graphBoth(first, then, firstFlags, thenFlags, flags);
  blockAfterBlockedStop(first, then, flags, changes);
}

function countRunnable(
  then: Action,
  firstFlags: number,
  changes: Changes,
  onThen: (mask: number, filter: number, type: number) => void,
): void {
  if (then.resource) {
    onThen(firstFlags, ACTION.runnable, ORDER.minRunnable);
    return;
  }
  if (!(firstFlags & ACTION.runnable)) return;
  then.runnableBefore += 1;
  if (then.runnableBefore >= then.requiredRunnableBefore && !has(then, ACTION.runnable)) {
    setFlag(then, ACTION.runnable);
    changes.then = true;
  }
}

function graphBoth(first: Action, then: Action, firstFlags: number, thenFlags: number, flags: number): void {
  if (flags & ORDER.firstImpliesThenGraphed && has(first, ACTION.runnable) && !(firstFlags & ACTION.optional)) {
    setFlag(then, ACTION.alwaysInGraph);
  }
  if (flags & ORDER.thenImpliesFirstGraphed && !(thenFlags & ACTION.optional)) setFlag(first, ACTION.alwaysInGraph);
}

/** Makes an action unrunnable if it must wait for a blocked stop. */
function blockAfterBlockedStop(first: Action, then: Action, flags: number, changes: Changes): void {
  const binding = ORDER.firstImpliesThen | ORDER.thenImpliesFirst | ORDER.intermediateStop;
  const resource = first.resource;
  if (!(flags & binding) || !resource || resource.managed || !resource.blocked) return;
  if (has(first, ACTION.runnable) || first.task !== 'stop' || !has(then, ACTION.runnable)) return;
  clearFlag(then, ACTION.runnable);
  changes.then = true;
}
