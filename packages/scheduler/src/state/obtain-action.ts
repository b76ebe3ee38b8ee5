/**
 * Finds or creates actions, and decides whether each is required and runnable, based on quorum, the state of its node,
 * and whether its resource is managed.
 */

import type { PlanReason } from '../model/plan-reason.ts';
import {
  actionsWithKey,
  clearFlag,
  has,
  newAction,
  obtainClusterAction,
  operationKey,
  setFlag,
  setNextRole,
} from './action.ts';
import { ACTION } from './action-flags.ts';
import { type Action, type Cluster, type Node, type Resource, ROLE } from './cluster.ts';
import { fenceNode } from './fencing-need.ts';

function needsOf(resource: Resource, task: string): Action['needs'] {
  if (task !== 'start' && task !== 'promote') return 'nothing';
  if (resource.needsFencing) return 'fencing';
  return resource.needsQuorum ? 'quorum' : 'nothing';
}

/**
 * Returns the action with the given key on the node, creating it if needed.
 *
 * If `optional` is false, the action becomes required unless its resource is unmanaged. An action that is already
 * required stays required.
 */
export function obtainAction(
  cluster: Cluster,
  resource: Resource | null,
  key: string,
  task: string,
  node: Node | null,
  optional: boolean,
): Action {
  if (!resource) return obtainClusterAction(cluster, key, task, node, optional);
  const existing = actionsWithKey(resource, key).find(
    (action) => node === null || action.node === null || action.node === node,
  );
  const action = existing ?? newAction(cluster, resource, key, task, node);
  action.node ??= node;
  if (!existing) action.needs = needsOf(resource, task);
  updateOptional(action, resource, optional);
  updateRunnable(cluster, action, resource);
  return action;
}

/** Returns a pseudo-action, which executes nothing and only orders other actions. */
export function pseudoAction(cluster: Cluster, key: string, resource: Resource | null = null, task = key): Action {
  const action = obtainAction(cluster, resource, key, task, null, true);
  setFlag(action, ACTION.pseudo | ACTION.runnable);
  return action;
}

function updateOptional(action: Action, resource: Resource, optional: boolean): void {
  const recurring = action.intervalMs !== 0;
  if (action.node && !has(action, ACTION.pseudo) && !resource.managed && !recurring) setFlag(action, ACTION.optional);
  else if (!optional) clearFlag(action, ACTION.optional);
}

/** Returns the no-quorum policy that currently applies to the resource. */
function effectiveQuorumPolicy(cluster: Cluster, resource: Resource): string {
  const policy = cluster.model.options.noQuorumPolicy;
  if (cluster.quorate) return 'ignore';
  if (policy !== 'demote') return policy;
  if (resource.role !== ROLE.promoted && resource.role !== ROLE.unpromoted) return 'stop';
  if (resource.nextRole > ROLE.unpromoted) setNextRole(resource, ROLE.unpromoted);
  return 'ignore';
}

/** True if any primitive of the resource is active or, with `all`, if every primitive is. */
export function isActive(resource: Resource, all: boolean): boolean {
  if (resource.children.length > 0) {
    const states = resource.children.map((child) => isActive(child, all));
    return all ? states.every(Boolean) : states.some(Boolean);
  }
  if (resource.role === ROLE.unknown || resource.role === ROLE.stopped) return resource.runningOn.some(isAlive);
  return resource.runningOn.length > 0;
}

const isAlive = (node: Node): boolean => node.online || node.unclean;

function updateRunnable(cluster: Cluster, action: Action, resource: Resource): void {
  const node = action.node;
  if (has(action, ACTION.pseudo)) return;
  if (!node) {
    clearFlag(action, ACTION.runnable);
  } else if (!has(action, ACTION.onDc) && !node.online) {
    clearFlag(action, ACTION.runnable);
    if (resource.managed && action.task === 'stop' && !node.unclean) fenceNode(cluster, node, { code: 'cannot-stop' });
  } else if (!has(action, ACTION.onDc) && node.pending) {
    clearFlag(action, ACTION.runnable);
  } else if (action.needs === 'nothing') {
    setFlag(action, ACTION.runnable);
  } else {
    switch (effectiveQuorumPolicy(cluster, resource)) {
      case 'stop':
      case 'fence':
        clearFlag(action, ACTION.runnable);
        action.reason = { code: 'no-quorum' };
        break;
      case 'freeze':
        if (!isActive(resource, true) || resource.nextRole > resource.role) {
          clearFlag(action, ACTION.runnable);
          action.reason = { code: 'quorum-freeze' };
        }
        break;
      default:
        setFlag(action, ACTION.runnable);
    }
  }
}

export const startAction = (cluster: Cluster, resource: Resource, node: Node | null, optional: boolean): Action =>
  obtainAction(cluster, resource, operationKey(resource.id, 'start'), 'start', node, optional);
export const stopAction = (cluster: Cluster, resource: Resource, node: Node | null, optional: boolean): Action =>
  obtainAction(cluster, resource, operationKey(resource.id, 'stop'), 'stop', node, optional);
export const promoteAction = (cluster: Cluster, resource: Resource, node: Node | null, optional: boolean): Action =>
  obtainAction(cluster, resource, operationKey(resource.id, 'promote'), 'promote', node, optional);
export const demoteAction = (cluster: Cluster, resource: Resource, node: Node | null, optional: boolean): Action =>
  obtainAction(cluster, resource, operationKey(resource.id, 'demote'), 'demote', node, optional);

/**
 * Schedules the deletion of the resource's history on the node, which clears its shutdown lock. The node may be
 * offline.
 */
export function forgetShutdownLock(cluster: Cluster, resource: Resource, node: Node): void {
  const key = operationKey(resource.id, 'lrm_delete');
  setFlag(obtainAction(cluster, resource, key, 'lrm_delete', node, false), ACTION.onDc | ACTION.runnable);
}

/** Schedules the clearing of the resource's fail count on the node. */
export function clearFailCount(cluster: Cluster, resource: Resource, node: Node, reason: PlanReason): Action {
  const key = operationKey(resource.id, 'clear_failcount');
  const action = obtainAction(cluster, resource, key, 'clear_failcount', node, false);
  setFlag(action, ACTION.onDc);
  clearFlag(action, ACTION.optional);
  setFlag(action, ACTION.runnable);
  action.reason = reason;
  return action;
}
