/** Blocks the dependents of a mandatory colocation when its primary cannot start or be promoted. */

import { INFINITY } from '../model/score.ts';
import { clearFlag, findAction, has } from '../state/action.ts';
import { ACTION } from '../state/action-flags.ts';
import { type Action, type Resource, ROLE, topOf } from '../state/cluster.ts';

import { type Propagation, revisitAfter } from './propagation.ts';

export function blockColocated(propagation: Propagation, action: Action): void {
  const { resource, task } = action;
  const starting = task === 'start';
  if (!resource || (!starting && task !== 'promote') || has(action, ACTION.runnable)) return;
  // An active unmanaged resource stays on its node. Its start action has no node and is only a placeholder for
  // orderings, so being unrunnable must not block colocated resources.
  if (resource.kind === 'primitive' && !resource.managed && resource.runningOn.length > 0 && !action.node) return;
  // The dependents of a group or clone are blocked only if the action is unrunnable for all its children.
  const primary = topOf(resource);
  for (const child of primary.children) {
    const own = findAction(child.actions, null, task, null);
    if (!own || has(own, ACTION.runnable)) return;
  }
  for (const colocation of propagation.cluster.placementRules.blockingColocations(resource)) {
    if (colocation.score < INFINITY) continue;
    if (!starting && colocation.primaryRole !== ROLE.promoted) continue;
    const blocks = colocation.dependentRole === ROLE.promoted ? 'promote' : 'start';
    markBlocked(propagation, colocation.dependent, blocks, resource);
  }
}

/**
 * Makes the operation unrunnable for the resource and its children, and propagates that to later actions. Otherwise a
 * monitor could run despite the blocked start and fail, and every following plan would stop the resource and start the
 * same monitor again.
 */
function markBlocked(propagation: Propagation, resource: Resource, task: string, cause: Resource): void {
  for (const action of [...resource.actions]) {
    if (action.task !== task || !has(action, ACTION.runnable)) continue;
    clearFlag(action, ACTION.runnable);
    action.reason = { code: 'primary-blocked', resource: cause.id };
    blockColocated(propagation, action);
    propagation.revisit(action);
    revisitAfter(propagation, action);
  }
  for (const child of resource.children) markBlocked(propagation, child, task, cause);
}
