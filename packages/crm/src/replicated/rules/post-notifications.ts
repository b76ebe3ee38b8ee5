/**
 * Records which post-notifications are due. They are part of the instance records, so they outlast the plan, the DC and
 * the recipient's manager. `dc/planning/notifications.ts` sends them.
 */

import { type ClusterConfiguration, primitiveOf } from '@nyx/config';
import { type InstanceState, isBusy } from '../machines/instance-machine.ts';
import type { DispatchedOperation, NotifiedOperation } from '../messages/messages.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { Instance } from '../state/instance.ts';
import { startParametersOf } from '../state/instance-queries.ts';

const STATE_AFTER: Readonly<Record<NotifiedOperation, InstanceState>> = {
  start: 'started',
  stop: 'stopped',
  promote: 'promoted',
  demote: 'started',
};

/** Whether the other instances of a clone are notified of this kind of operation. */
export const isNotifiedOperation = (kind: string): kind is NotifiedOperation => Object.hasOwn(STATE_AFTER, kind);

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
  if (!clone || instance.state !== STATE_AFTER[unannounced.operation]) return;
  for (const recipient of state.instances) {
    if (startParametersOf(recipient) === null || cloneOf(recipient) !== clone) continue;
    recipient.dueNotifications = [...without(recipient, unannounced.operation), unannounced];
  }
}

/** Notes that the agent has run a notification, with any result. */
export function noteNotified(instance: Instance, { notify }: DispatchedOperation): void {
  if (notify?.event?.type === 'post') instance.dueNotifications = without(instance, notify.event.operation);
}

const without = ({ dueNotifications }: Instance, operation: NotifiedOperation): Instance['dueNotifications'] =>
  dueNotifications.filter((each) => each.operation !== operation);
