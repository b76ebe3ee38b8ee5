/** Resolves orderings between resource operations to orderings between the actual actions. */

import { actionsWithKey, clearFlag, operationKey, orderActions } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type OrderedEnd, type Ordering, type Resource, ROLE } from '../state/cluster.ts';
import { obtainAction } from '../state/obtain-action.ts';
import { currentRoleOf } from '../state/place.ts';

export function applyOrderings(cluster: Cluster): void {
  for (const ordering of cluster.orderings) {
    const { first, then } = ordering;
    if (first.resource) applyFirst(cluster, ordering, first.resource);
    else if (then.resource) applyThen(ordering, first.action, then.resource);
    else orderActions(first.action, then.action, ordering.flags);
  }
}

/** Returns the actions that one side of an ordering refers to. */
export function actionsAt({ action, resource, task, intervalMs }: OrderedEnd): readonly Action[] {
  if (action) return [action];
  if (!resource || task === null) return [];
  return actionsWithKey(resource, operationKey(resource.id, task, intervalMs));
}

function applyFirst(cluster: Cluster, ordering: Ordering, first: Resource): void {
  let actions = actionsAt(ordering.first);
  if (actions.length === 0) {
    const { task, intervalMs } = ordering.first;
    if (first === ordering.then.resource || task === null) return;
    const role = currentRoleOf(first);
    if ((role === ROLE.stopped || role === ROLE.unknown) && task === 'stop') return;
    if (role === ROLE.unpromoted && task === 'demote') return;
    const key = operationKey(first.id, task, intervalMs);
    actions = [obtainAction(cluster, first, key, task, null, true)];
  }
  const then = ordering.then.resource;
  for (const action of actions) {
    if (then) applyThen(ordering, action, then);
    else orderActions(action, ordering.then.action, ordering.flags);
  }
}

function applyThen(ordering: Ordering, first: Action | null, then: Resource): void {
  // The resource has left the source of a live migration, so the stop there waits for nothing. The next migration and
  // its dependents may in turn wait for that stop.
  const isCleanup = ({ task, node }: Action): boolean =>
    task === 'stop' && node !== null && then.dangling.includes(node);
  const actions = actionsAt(ordering.then).filter((action) => !isCleanup(action));
  let flags = ordering.flags;
  if (first?.resource === then && first.task === 'stop' && first.node && then.dangling.includes(first.node)) {
    // The stop that cleans up the source of a live migration must not restart the resource on the target.
    flags &= ~ORDER.firstImpliesThen;
  }
  for (const action of actions) {
    if (first) orderActions(first, action, flags);
    else clearFlag(action, ACTION.runnable);
  }
}
