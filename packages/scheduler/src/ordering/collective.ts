/**
 * Derives the flags of a group's or clone's pseudo-action from the actions of its members, and selects the
 * pseudo-action that other resources are ordered against.
 */

import { clearFlag, findAction, notifyKey, operationKey } from '../state/action.ts';
import { ACTION } from '../state/action-flags.ts';
import type { Action, Node, Resource } from '../state/cluster.ts';
import { locationOf, locationsOf } from '../state/place.ts';

const DONE = new Map<string, string>(
  Object.entries({
    start: 'running',
    stop: 'stopped',
    promote: 'promoted',
    demote: 'demoted',
  }),
);
const BEGIN = new Map<string, string>(
  Object.entries({
    running: 'start',
    stopped: 'stop',
    promoted: 'promote',
    demoted: 'demote',
  }),
);

/** Returns the member operation that a pseudo-action's task represents, such as `start` for `running`. */
export const memberTask = (task: string): string => BEGIN.get(task) ?? task;

/** Returns the instance operation that a clone's pseudo-action or notification represents. */
export function originalTask(action: Action): string {
  const operation = action.notify?.operation ?? action.task;
  return memberTask(operation);
}

/**
 * Returns the effective flags of an action. For a group or clone they are derived from its members' actions.
 */
export function flagsOf(action: Action, node: Node | null): number {
  const resource = action.resource;
  switch (resource?.kind) {
    case 'group':
      return groupFlags(action, resource, node);
    case 'clone':
      return cloneFlags(action, resource, node);
    default:
      return action.flags;
  }
}

function groupFlags(action: Action, group: Resource, node: Node | null): number {
  let flags: number = ACTION.optional | ACTION.pseudo | (action.flags & ACTION.runnable);
  const task = memberTask(action.task);
  for (const member of group.children) {
    const memberAction = findAction(member.actions, null, task, node);
    if (memberAction) {
      const memberFlags = flagsOf(memberAction, node);
      if (flags & ACTION.optional && !(memberFlags & ACTION.optional)) {
        flags &= ~ACTION.optional;
        clearFlag(action, ACTION.optional);
      }
      if (task !== action.task && flags & ACTION.runnable && !(memberFlags & ACTION.runnable)) {
        flags &= ~ACTION.runnable;
        clearFlag(action, ACTION.runnable);
      }
    } else if (task !== 'stop' && task !== 'demote') flags &= ~ACTION.runnable;
  }
  return flags;
}

/** True if the action marks the completion of an operation or is a post-notification. */
const isDone = ({ task, notify }: Action): boolean => (notify ? notify.type === 'post' : BEGIN.has(task));

function cloneFlags(action: Action, clone: Resource, node: Node | null): number {
  let flags: number = ACTION.optional | ACTION.runnable | ACTION.pseudo;
  let anyRunnable = false;
  const task = originalTask(action);
  for (const instance of clone.children) {
    const instanceNode = instance.kind === 'primitive' ? node : null;
    // For a cloned group, use its completion pseudo-action: a group is started only when all its members are.
    const own = instance.kind === 'group' && isDone(action) ? (DONE.get(task) ?? task) : task;
    const instanceAction = findAction(instance.actions, null, own, instanceNode);
    if (!instanceAction) continue;
    const instanceFlags = flagsOf(instanceAction, node);
    if (flags & ACTION.optional && !(instanceFlags & ACTION.optional)) {
      flags &= ~ACTION.optional;
      clearFlag(action, ACTION.optional);
    }
    if (instanceFlags & ACTION.runnable) anyRunnable = true;
  }
  if (!anyRunnable) {
    flags &= ~ACTION.runnable;
    if (!node) clearFlag(action, ACTION.runnable);
  }
  return flags;
}

/**
 * Returns an action's flags for an ordering against an action on `node`. A clone's action counts as runnable if it is
 * runnable on any node.
 */
export function flagsForOrdering(action: Action, node: Node | null): number {
  if (!action.resource) return action.flags;
  const flags = flagsOf(action, null);
  if (!node || action.resource.kind !== 'clone') return flags;
  const onNode = flagsOf(action, node);
  return flags & ACTION.runnable ? onNode | ACTION.runnable : onNode;
}

/**
 * True if a resource on `node` will temporarily lose the clone that it is ordered after. That happens if the clone has
 * no instance on `node`, so the resource relies on instances elsewhere, and all of those are being restarted or
 * promoted again.
 */
export function restartsAllInstances(done: Action, node: Node): boolean {
  const clone = done.resource;
  if (clone?.kind !== 'clone' || !isDone(done)) return false;
  const task = originalTask(done);
  if (task !== 'start' && task !== 'promote') return false;
  let isAnyActive = false;
  for (const instance of clone.children) {
    const begin = findAction(instance.actions, null, task, null);
    const place = locationOf(instance, false);
    if (!begin || !place) continue;
    if (place === node || flagsOf(begin, null) & ACTION.optional) return false;
    if (locationsOf(instance, true).length > 0) isAnyActive = true;
  }
  return isAnyActive;
}

/**
 * Returns the action that dependents wait for. For the start of a group, that is the pseudo-action `group_running_0`.
 */
export function actionForOrdering(action: Action): Action {
  const resource = action.resource;
  if (!resource || resource.kind === 'primitive' || action.notify) return action;
  const done = DONE.get(action.task) ?? (BEGIN.get(action.task) ? action.task : null);
  if (done === null) return action;
  const notified = resource.notify && resource.kind === 'clone';
  const key = notified ? notifyKey(resource.id, 'confirmed-post', done) : operationKey(resource.id, done);
  return findAction(resource.actions, key, null, null) ?? action;
}
