/**
 * Schedules clone notifications, which are sent to every active instance before and after each start, stop, promotion
 * and demotion.
 *
 * The pseudo-actions (pre, confirmed-pre, post, confirmed-post) are created with the clone's actions and take part in
 * ordering. The notify operations themselves are created later, when the actions of each instance are final.
 */
import { findAction, has, notifyKey, orderActions, setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Node, type Resource, ROLE, topOf } from '../state/cluster.ts';
import { obtainAction } from '../state/obtain-action.ts';

/** The notification pseudo-actions around one operation of a clone. */
interface Notification {
  readonly operation: string;
  readonly pre: Action | null;
  readonly preDone: Action | null;
  /** The action that completes the operation for the whole clone. */
  readonly done: Action;
  readonly post: Action;
  readonly postDone: Action;
}

const notifications = new WeakMap<Resource, Map<string, Notification>>();

function notifyPseudoAction(
  cluster: Cluster,
  resource: Resource,
  about: Action,
  type: string,
  operation: string,
): Action {
  const key = notifyKey(resource.id, type, about.task);
  const task = type.startsWith('confirmed') ? 'notified' : 'notify';
  const action = obtainAction(cluster, resource, key, task, null, has(about, ACTION.optional));
  setFlag(action, ACTION.pseudo);
  action.notify = { type: type.endsWith('pre') ? 'pre' : 'post', operation };
  return action;
}

function around(
  cluster: Cluster,
  resource: Resource,
  operation: string,
  begin: Action | null,
  done: Action,
): Notification {
  let pre: Action | null = null;
  let preDone: Action | null = null;
  if (begin) {
    pre = notifyPseudoAction(cluster, resource, begin, 'pre', operation);
    preDone = notifyPseudoAction(cluster, resource, begin, 'confirmed-pre', operation);
    setFlag(pre, ACTION.runnable);
    setFlag(preDone, ACTION.runnable);
    orderActions(pre, preDone, ORDER.ordered);
    orderActions(preDone, begin, ORDER.ordered);
  }
  const post = notifyPseudoAction(cluster, resource, done, 'post', operation);
  const postDone = notifyPseudoAction(cluster, resource, done, 'confirmed-post', operation);
  if (has(done, ACTION.runnable)) {
    setFlag(post, ACTION.runnable);
    setFlag(postDone, ACTION.runnable);
  } else {
    post.flags &= ~ACTION.runnable;
    postDone.flags &= ~ACTION.runnable;
  }
  orderActions(done, post, ORDER.firstImpliesThen);
  orderActions(post, postDone, ORDER.firstImpliesThen);
  if (preDone) orderActions(preDone, post, ORDER.ordered);
  return { operation, pre, preDone, done, post, postDone };
}

const PAIRS = [
  ['start', 'running'],
  ['stop', 'stopped'],
  ['promote', 'promoted'],
  ['demote', 'demoted'],
] as const;

/** Pairs of operations: all notifications for the first are finished before those for the second begin. */
const SEQUENCE = [
  ['stop', 'start'],
  ['stop', 'promote'],
  ['start', 'promote'],
  ['demote', 'promote'],
  ['demote', 'start'],
  ['demote', 'stop'],
] as const;

/** Creates the notification pseudo-actions of a clone. */
export function addNotifications(cluster: Cluster, clone: Resource): void {
  const made = new Map<string, Notification>();
  for (const [begin, done] of PAIRS) {
    const first = findAction(clone.actions, null, begin, null);
    const last = findAction(clone.actions, null, done, null);
    if (first && last) made.set(begin, around(cluster, clone, begin, first, last));
  }
  for (const [first, then] of SEQUENCE) {
    orderActions(made.get(first)?.postDone ?? null, made.get(then)?.pre ?? null, ORDER.ordered);
  }
  notifications.set(clone, made);
}

/** Creates the notify operations of a clone. Call it only after the actions of all instances are final. */
export function addNotifyOperations(cluster: Cluster, resource: Resource): void {
  for (const notification of notifications.get(resource)?.values() ?? []) {
    if (happens(resource, notification.operation)) notifyAll(cluster, resource, notification);
  }
}

/**
 * True if any clone instance will execute the operation. Always true for a stop, because fencing can stop an instance
 * without a stop action.
 */
function happens(resource: Resource, operation: string): boolean {
  if (operation === 'stop') return true;
  if (resource.children.length > 0) return resource.children.some((child) => happens(child, operation));
  return resource.actions.some(
    (action) =>
      action.task === operation &&
      action.node !== null &&
      !has(action, ACTION.optional) &&
      has(action, ACTION.runnable),
  );
}

function notifyAll(cluster: Cluster, resource: Resource, notification: Notification): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) notifyAll(cluster, child, notification);
    return;
  }
  const { operation } = notification;
  if (operation === 'stop' || operation === 'demote') {
    if (resource.role !== ROLE.stopped) notifyBeforeDown(cluster, resource, notification);
  } else if (resource.nextRole !== ROLE.stopped && resource.assignedTo) {
    const start = findAction(resource.actions, null, 'start', null);
    if (operation !== 'start' || !start || has(start, ACTION.optional)) {
      notifyOne(cluster, resource, resource.assignedTo, notification, 'pre');
    }
    notifyOne(cluster, resource, resource.assignedTo, notification, 'post');
  }
}

function notifyBeforeDown(cluster: Cluster, resource: Resource, notification: Notification): void {
  const stop = findAction(resource.actions, null, 'stop', null);
  for (const node of resource.runningOn) {
    if (stop && has(stop, ACTION.pseudo) && node.unclean) continue;
    notifyOne(cluster, resource, node, notification, 'pre');
    if (notification.operation === 'demote' || !stop || has(stop, ACTION.optional)) {
      notifyOne(cluster, resource, node, notification, 'post');
    }
  }
}

function notifyOne(
  cluster: Cluster,
  resource: Resource,
  node: Node,
  notification: Notification,
  type: 'pre' | 'post',
): void {
  const before = type === 'pre' ? notification.pre : notification.post;
  const after = type === 'pre' ? notification.preDone : notification.postDone;
  // Skip the post-notification if the operation cannot complete, for example when a member of a cloned group cannot
  // start.
  const takesPlace = type === 'pre' || has(notification.done, ACTION.runnable);
  if (before && after && takesPlace && node.online && has(before, ACTION.runnable)) {
    const key = notifyKey(resource.id, type, notification.operation);
    const action = obtainAction(cluster, resource, key, 'notify', node, has(before, ACTION.optional));
    action.notify = { type, operation: notification.operation };
    orderActions(before, action, ORDER.ordered);
    orderActions(action, after, ORDER.ordered);
  }
  if (type !== 'post') return;
  for (const monitor of resource.actions) {
    if (monitor.intervalMs > 0 && monitor.task !== 'cancel')
      orderActions(notification.postDone, monitor, ORDER.ordered);
  }
}

/** After a node is fenced, notifies the surviving clone instances that the instances on that node have stopped. */
export function notifyAfterFencing(cluster: Cluster, resource: Resource, fencing: Action): void {
  const notification = around(cluster, resource, 'stop', null, fencing);
  notifyAll(cluster, topOf(resource), notification);
}
