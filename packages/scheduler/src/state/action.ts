/**
 * Low-level functions to create, find, flag and order actions. `obtain-action.ts` decides whether an action is runnable; other
 * files decide which actions exist.
 */

import { ACTION, ORDER } from './action-flags.ts';
import { type Action, type Cluster, type Node, noteChange, type Resource } from './cluster.ts';

export const has = (action: Action, flag: number): boolean => (action.flags & flag) !== 0;
export const setFlag = (action: Action, flag: number): void => setFlags(action, action.flags | flag);
export const clearFlag = (action: Action, flag: number): void => setFlags(action, action.flags & ~flag);

function setFlags(action: Action, flags: number): void {
  if (flags === action.flags) return;
  action.flags = flags;
  if (action.resource) noteChange(action.resource);
}

export const operationKey = (id: string, task: string, intervalMs = 0): string => `${id}_${task}_${intervalMs}`;
export const notifyKey = (id: string, type: string, task: string): string => `${id}_${type}_notify_${task}_0`;

/** Parses the interval from an operation key. Returns 0 if the key has none. */
function intervalOf(key: string): number {
  const match = /_(\d+)$/.exec(key);
  return match ? Number(match[1]) : 0;
}

/**
 * Creates a scheduler action. A new action is optional, so it is not executed unless a later step marks it as required.
 */
export function newAction(
  cluster: Cluster,
  resource: Resource | null,
  key: string,
  task: string,
  node: Node | null,
): Action {
  cluster.actionCount += 1;
  const action: Action = {
    index: cluster.actionCount,
    key,
    task,
    resource,
    node,
    intervalMs: resource ? intervalOf(key) : 0,
    flags: ACTION.optional | ACTION.runnable,
    before: [],
    after: [],
    successors: null,
    needs: 'nothing',
    reason: null,
    requiredRunnableBefore: 0,
    runnableBefore: 0,
    role: null,
    notify: null,
    migrateSource: null,
    migrateTarget: null,
    cancelsTask: null,
    expectedExitCode: 0,
    inGraph: false,
    inFlight: false,
  };
  cluster.actions.push(action);
  if (resource) addToResource(resource, action);
  else cluster.singletons.set(key, action);
  return action;
}

/** Returns the cluster-level action (one without a resource) with the given key, creating it if needed. */
export function obtainClusterAction(
  cluster: Cluster,
  key: string,
  task: string,
  node: Node | null,
  optional: boolean,
): Action {
  const action = cluster.singletons.get(key) ?? newAction(cluster, null, key, task, node);
  action.node ??= node;
  if (!optional) clearFlag(action, ACTION.optional);
  return action;
}

function addToResource(resource: Resource, action: Action): void {
  resource.actions.push(action);
  const alike = resource.actionsByKey.get(action.key);
  if (alike) alike.push(action);
  else resource.actionsByKey.set(action.key, [action]);
}

/** Returns the resource's actions with the given key, one per node, in creation order. */
export const actionsWithKey = (resource: Resource, key: string): readonly Action[] =>
  resource.actionsByKey.get(key) ?? [];

/**
 * Sets the role that the resource will have after the transition. If the resource is stopped before it is assigned to a
 * node, `why` is shown to operators as the reason.
 */
export function setNextRole(resource: Resource, role: Resource['nextRole'], why: string | null = null): void {
  resource.nextRole = role;
  resource.nextRoleReason = why;
}

/** Returns the last action that matches the key, task and node. A `null` argument matches anything. */
export function findAction(
  actions: readonly Action[],
  key: string | null,
  task: string | null,
  node: Node | null,
): Action | null {
  for (let place = actions.length - 1; place >= 0; place -= 1) {
    const action = actions[place] as Action;
    if (key !== null && action.key !== key) continue;
    if (task !== null && action.task !== task) continue;
    if (node === null || action.node === node) return action;
  }
  return null;
}

/** Returns the resource's actions with the given task on the node, or on any node if `node` is `null`. */
export const actionsOn = (resource: Resource, task: string, node: Node | null): readonly Action[] =>
  resource.actions.filter((action) => action.task === task && (node === null || action.node === node));

/** Once an action has this many successors, they are indexed in a set instead of searched linearly. */
const MANY = 16;

/**
 * True if `first` is already ordered before `then`. Both actions list the ordering; a pseudo-action's list can be long,
 * so the shorter list is searched.
 */
function isOrdered(first: Action, then: Action): boolean {
  if (first.after.length < Math.min(MANY, then.before.length)) return isAfter(first, then);
  if (then.before.length < MANY) return then.before.some((relation) => relation.action === first);
  first.successors ??= new Set(first.after.map((relation) => relation.action));
  return first.successors.has(then);
}

const isAfter = (first: Action, then: Action): boolean => first.after.some((relation) => relation.action === then);

/**
 * True if the existing ordering `known` makes a new one with `flags` redundant. Sharing only `ORDER.ordered` is not
 * enough, because an optional ordering does not replace a mandatory one.
 */
const covers = (known: number, flags: number): boolean =>
  (known & flags) === flags || (known & flags & ~ORDER.ordered) !== 0;

/**
 * Orders `first` before `then`. Returns false if nothing was added, for example because an equal or stronger ordering
 * exists.
 */
export function orderActions(first: Action | null, then: Action | null, flags: number): boolean {
  if (flags === 0 || !first || !then || first === then) return false;
  if (isOrdered(first, then)) {
    for (const relation of first.after) {
      if (relation.action === then && covers(relation.flags, flags)) return false;
    }
  }
  first.after.push({ action: then, flags, settledAt: null });
  first.successors?.add(then);
  then.before.push({ action: first, flags, settledAt: null });
  return true;
}
