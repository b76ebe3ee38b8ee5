/**
 * Records which post-notifications are due. They are part of the instance records, so they outlast the plan, the DC and
 * the recipient's manager, and a merge of two partitions keeps those of both. `dc/planning/notifications.ts` sends them.
 */

import { type ClusterConfiguration, primitiveOf } from '@nyx/config';
import { type InstanceState, isBusy } from '../machines/instance-machine.ts';
import type { DispatchedOperation, NotifiedOperation, Summary } from '../messages/messages.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import { type Instance, instanceRecord } from '../state/instance.ts';
import { startParametersOf } from '../state/instance-queries.ts';

const STATES_AFTER: Readonly<Record<NotifiedOperation, readonly InstanceState[]>> = {
  start: ['started'],
  stop: ['stopped'],
  promote: ['promoted'],
  // The recovery of a crashed instance begins with a demotion, after which a probe finds it stopped.
  demote: ['started', 'stopped'],
};

/** Whether the other instances of a clone are notified of this kind of operation. */
export const isNotifiedOperation = (kind: string): kind is NotifiedOperation => Object.hasOwn(STATES_AFTER, kind);

/** Notes the beginning of an operation whose success has to be announced. */
export function expectOutcome(instance: Instance, { kind, notify }: DispatchedOperation): void {
  if (isNotifiedOperation(kind)) instance.unannounced = notify && { operation: kind, lists: notify.lists };
}

/**
 * Makes the post-notification due on every surviving instance, once the instance's state shows that the operation has
 * succeeded. If a manager exited during the operation, that state comes from a probe instead of the operation's result.
 */
export function noteOutcome(state: ClusterState, configuration: ClusterConfiguration | null, instance: Instance): void {
  const { unannounced } = instance;
  if (unannounced === null || instance.state === 'unknown' || isBusy(instance.state)) return;
  instance.unannounced = null;
  const cloneOf = ({ resource }: Instance) => configuration && primitiveOf(configuration, resource)?.clone?.id;
  const clone = cloneOf(instance);
  if (!clone || !STATES_AFTER[unannounced.operation].includes(instance.state)) return;
  for (const recipient of state.instances) {
    if (!maySurvive(state, recipient) || cloneOf(recipient) !== clone) continue;
    recipient.dueNotifications = [...without(recipient, unannounced.operation), unannounced];
  }
}

/** A partitioned node may have started its instance without this state knowing. */
const maySurvive = (state: ClusterState, instance: Instance): boolean =>
  startParametersOf(instance) !== null ||
  (instance.state === 'unknown' && findNode(state, instance.node)?.uncertain === true);

/** Returns the open post-notifications of the node's operations, and those that its instances have yet to get. */
export const openNotificationsOf = ({ instances }: ClusterState, name: string): Summary['notifications'] =>
  instances
    .map(({ resource, node, unannounced, dueNotifications }) => ({
      resource,
      node,
      unannounced: node === name ? unannounced : null,
      due: dueNotifications.filter(
        ({ operation, lists }) => node === name || lists[operation].some((subject) => subject.node === name),
      ),
    }))
    .filter(({ unannounced, due }) => unannounced !== null || due.length > 0);

/**
 * Adds the open post-notifications of a member whose state is about to be replaced. Those of a fenced member are
 * dropped: its fencing was announced as a stop, and an older notification after that would name the wrong roles.
 */
export function mergeNotifications(state: ClusterState, { name, notifications }: Summary): void {
  if (findNode(state, name)?.condition === 'fenced') return;
  for (const { unannounced, due, ...key } of notifications) {
    const instance = instanceRecord(state, key);
    instance.unannounced = unannounced ?? instance.unannounced;
    const known = instance.dueNotifications;
    const missing = due.filter(({ operation }) => known.every((each) => each.operation !== operation));
    if (key.node === name || maySurvive(state, instance)) instance.dueNotifications = [...missing, ...known];
  }
}

/** Notes that the agent has run a notification, with any result. */
export function noteNotified(instance: Instance, { notify }: DispatchedOperation): void {
  if (notify?.event?.type === 'post') instance.dueNotifications = without(instance, notify.event.operation);
}

const without = ({ dueNotifications }: Instance, operation: NotifiedOperation): Instance['dueNotifications'] =>
  dueNotifications.filter((each) => each.operation !== operation);
