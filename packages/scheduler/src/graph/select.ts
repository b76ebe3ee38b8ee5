/** Decides which actions and which orderings are included in the transition graph. */

import { has } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import type { Action, Relation } from '../state/cluster.ts';

/** True if the action belongs in the transition graph. */
export function isInGraph(action: Action): boolean {
  if (action.inFlight) return true;
  if (!has(action, ACTION.runnable)) return false;
  if (has(action, ACTION.optional) && !has(action, ACTION.alwaysInGraph)) return false;
  if (action.resource && !action.resource.managed && action.task !== 'monitor' && action.intervalMs === 0) return false;
  if (has(action, ACTION.pseudo) || action.task === 'stonith' || action.task === 'do_shutdown') return true;
  const node = action.node;
  if (!node) return false;
  // History is deleted even for an offline node, so that a shutdown lock can end without the node coming back.
  if (action.task === 'lrm_delete') return true;
  // Fencing a node clears its fail counts, so no separate action is needed for an unclean node.
  if (has(action, ACTION.onDc)) return !node.unclean;
  return node.online && !node.unclean;
}

const ENTAILS_NOTHING =
  ORDER.ordered | ORDER.firstImpliesThenGraphed | ORDER.thenImpliesFirstGraphed | ORDER.guaranteed;

/** True if `then` must wait for the other action of this ordering in the transition graph. */
export function isOrderingEffective(then: Action, relation: Relation): boolean {
  const first = relation.action;
  const flags = relation.flags;
  if (flags === ORDER.none) return false;
  // An operation in flight is running, even if this plan could not begin it.
  const runnable = first.inFlight || has(first, ACTION.runnable);
  if (!runnable && (flags & ~ENTAILS_NOTHING) === 0) return false;
  if (!runnable && flags & ORDER.minRunnable) return false;
  if (flags & ORDER.unmigratableThenBlocks && !runnable) return false;
  if (flags & ORDER.ifFirstUnmigratable && has(first, ACTION.migratable)) return false;
  if (flags === ORDER.ifOnSameNodeOrTarget) return countsForCapacity(then, first);
  if (flags === ORDER.ifRequiredOnSameNode) {
    if (first.node && then.node && first.node !== then.node) return false;
    if (has(first, ACTION.optional)) return false;
  }
  const stuck = first.resource;
  if (
    stuck &&
    stuck !== then.resource &&
    stuck.failed &&
    !stuck.managed &&
    first.key.endsWith('_stop_0') &&
    then.resource?.kind === 'clone'
  ) {
    return false;
  }
  return first.inGraph || isInGraph(first);
}

/**
 * True if the ordering only waits for the stop of a resource that is being live-migrated. The migration may itself wait
 * for the other action, so this ordering is dropped first if it is part of a cycle.
 */
export const waitsForMigrated = ({ flags, action }: Relation): boolean =>
  flags === ORDER.ordered && action.task === 'stop' && has(action, ACTION.migratable);

function countsForCapacity(then: Action, first: Action): boolean {
  if (then.resource && then.task === 'migrate_to') {
    if (first.node !== then.resource.assignedTo) return false;
  } else if (first.node !== then.node || has(first, ACTION.optional)) return false;
  return first.inGraph || isInGraph(first);
}
