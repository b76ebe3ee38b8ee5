/**
 * Actions and the orders between them: their flags, making and finding them. Whether each can run is decided in
 * `obtain.ts`, which actions there are elsewhere.
 */
import { type Action, type Cluster, type Node, noteChange, type Resource } from '../state/cluster.ts';
import { ACTION, ORDER } from './flags.ts';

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

/** An interval out of a key; 0 where it has none. */
function intervalOf(key: string): number {
  const match = /_(\d+)$/.exec(key);
  return match ? Number(match[1]) : 0;
}

/** A new action, which is optional until something requires it. */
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
    priority: 0,
    role: null,
    notify: null,
    migrateSource: null,
    migrateTarget: null,
    cancelsTask: null,
    expectedExitCode: 0,
    inGraph: false,
    inFlight: false,
    awaited: false,
  };
  cluster.actions.push(action);
  if (resource) addToResource(resource, action);
  else cluster.singletons.set(key, action);
  return action;
}

/** The action with that key that belongs to no resource, made where it does not exist. */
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

/** The resource's actions with that key, one a node, in the order of their making. */
export const actionsWithKey = (resource: Resource, key: string): readonly Action[] =>
  resource.actionsByKey.get(key) ?? [];

/** Sets the next role. `why`, in words for people, is the reason given for a resource that is stopped before it gets a node. */
export function setNextRole(resource: Resource, role: Resource['nextRole'], why: string | null = null): void {
  resource.nextRole = role;
  resource.nextRoleReason = why;
}

/** The latest action that matches: by key or task (any where `null`), and by node (any where `null`). */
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

/** Actions of the resource with that task on that node (of any node with `node` null). */
export const actionsOn = (resource: Resource, task: string, node: Node | null): readonly Action[] =>
  resource.actions.filter((action) => action.task === task && (node === null || action.node === node));

/** From how many orders on what stands after an action is looked up instead of searched. */
const MANY = 16;

/** Whether there is any order between the two. Either list tells; a marker's may be long, so the shorter one is read. */
function isOrdered(first: Action, then: Action): boolean {
  if (first.after.length < Math.min(MANY, then.before.length)) return isAfter(first, then);
  if (then.before.length < MANY) return then.before.some((relation) => relation.action === first);
  first.successors ??= new Set(first.after.map((relation) => relation.action));
  return first.successors.has(then);
}

const isAfter = (first: Action, then: Action): boolean => first.after.some((relation) => relation.action === then);

/** Whether an order adds nothing to a `known` one. That both have one action wait says little: an optional order is no mandatory one. */
const covers = (known: number, flags: number): boolean =>
  (known & flags) === flags || (known & flags & ~ORDER.ordered) !== 0;

/** Adds an order; false where the same (or a stronger one of the same kind) is there already. */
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
