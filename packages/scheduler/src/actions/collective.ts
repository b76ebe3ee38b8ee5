/**
 * Creates the pseudo-actions of groups and clones (start/running, stop/stopped, promote/promoted, demote/demoted) and
 * orders them with the actions of the members.
 */

import { compareNumbers } from '../assign/instance-order.ts';
import { colocate } from '../constraints/colocation.ts';
import { orderOperations } from '../constraints/order.ts';
import { INFINITY } from '../model/score.ts';
import { has, operationKey, setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Resource, topOf } from '../state/cluster.ts';
import { metaFlag } from '../state/meta.ts';
import { obtainAction } from '../state/obtain-action.ts';
import { addNotifications } from './notify.ts';

/** A callback that is invoked for each child of a group or clone. */
export type ForPart = (cluster: Cluster, part: Resource) => void;

export function addGroupOrders(cluster: Cluster, group: Resource, addInternalOrders: ForPart): void {
  orderOperations(cluster, group, 'stopped', group, 'start', ORDER.ordered);
  orderOperations(cluster, group, 'start', group, 'running', ORDER.unrunnableFirstBlocks);
  orderOperations(cluster, group, 'stop', group, 'stopped', ORDER.unrunnableFirstBlocks);
  const promotable = topOf(group).clone?.promotable === true;
  const ordered = metaFlag(group.meta, 'ordered', true);
  const colocated = metaFlag(group.meta, 'collocated', true);
  let previous: Resource | null = null;
  let lastActive: Resource | null = null;
  for (const member of group.children) {
    addInternalOrders(cluster, member);
    if (previous && colocated) {
      colocate({
        id: '#group-members',
        score: INFINITY,
        dependent: member,
        primary: previous,
        ...(member.critical ? { influence: true } : {}),
      });
    }
    orderMember(cluster, group, member, previous === null && ordered, promotable);
    if (!ordered) orderFreely(cluster, group, member, promotable);
    else if (previous) orderAfterPrevious(cluster, previous, member, promotable);
    if (member.runningOn.length > 0) {
      if (ordered && previous && previous.runningOn.length === 0 && lastActive) {
        orderOperations(cluster, member, 'stop', lastActive, 'stop', ORDER.ordered);
      }
      lastActive = member;
    }
    previous = member;
  }
}

const UP_DONE = ORDER.unrunnableFirstBlocks | ORDER.firstImpliesThen | ORDER.firstImpliesThenGraphed;

function orderMember(cluster: Cluster, group: Resource, member: Resource, first: boolean, promotable: boolean): void {
  const down = ORDER.thenImpliesFirstGraphed | (first ? ORDER.ordered : 0);
  const downDone = first ? ORDER.firstImpliesThen : ORDER.firstImpliesThenGraphed;
  if (promotable) {
    orderOperations(cluster, group, 'demote', member, 'demote', down);
    orderOperations(cluster, member, 'demote', group, 'demoted', downDone);
    orderOperations(cluster, member, 'promote', group, 'promoted', UP_DONE);
    orderOperations(cluster, group, 'promote', member, 'promote', ORDER.thenImpliesFirstGraphed);
  }
  orderOperations(cluster, group, 'stop', member, 'stop', down);
  orderOperations(cluster, member, 'stop', group, 'stopped', downDone);
  orderOperations(cluster, group, 'start', member, 'start', ORDER.thenImpliesFirstGraphed);
  orderOperations(cluster, member, 'start', group, 'running', UP_DONE);
}

function orderFreely(cluster: Cluster, group: Resource, member: Resource, promotable: boolean): void {
  const flags = ORDER.firstImpliesThen | ORDER.unrunnableFirstBlocks | ORDER.thenImpliesFirstGraphed;
  orderOperations(cluster, group, 'start', member, 'start', flags);
  if (promotable) orderOperations(cluster, group, 'promote', member, 'promote', flags);
}

function orderAfterPrevious(cluster: Cluster, previous: Resource, member: Resource, promotable: boolean): void {
  const up = ORDER.firstImpliesThen | ORDER.unrunnableFirstBlocks;
  orderOperations(cluster, previous, 'start', member, 'start', up);
  orderOperations(cluster, member, 'stop', previous, 'stop', ORDER.ordered | ORDER.intermediateStop);
  if (cluster.placementRules.mustStopFirst(previous, member)) {
    const flags = ORDER.unrunnableFirstBlocks;
    orderOperations(cluster, member, 'stop', previous, 'start', flags);
  }
  if (promotable) {
    orderOperations(cluster, previous, 'promote', member, 'promote', up);
    orderOperations(cluster, member, 'demote', previous, 'demote', ORDER.ordered);
  }
}

export function addGroupActions(cluster: Cluster, group: Resource, addActions: ForPart): void {
  for (const member of group.children) addActions(cluster, member);
  const tasks = ['start', 'running', 'stop', 'stopped'];
  if (topOf(group).clone?.promotable) tasks.push('demote', 'demoted', 'promote', 'promoted');
  for (const task of tasks) {
    const action = obtainAction(cluster, group, operationKey(group.id, task), task, null, true);
    setFlag(action, ACTION.pseudo | ACTION.runnable);
  }
}

export function addCloneOrders(cluster: Cluster, clone: Resource, addInternalOrders: ForPart): void {
  const state = clone.clone;
  if (!state) return;
  orderOperations(cluster, clone, 'stopped', clone, 'start', ORDER.ordered);
  orderOperations(cluster, clone, 'start', clone, 'running', ORDER.unrunnableFirstBlocks);
  orderOperations(cluster, clone, 'stop', clone, 'stopped', ORDER.unrunnableFirstBlocks);
  if (state.promotable) {
    orderOperations(cluster, clone, 'demoted', clone, 'stop', ORDER.ordered);
    orderOperations(cluster, clone, 'running', clone, 'promote', ORDER.unrunnableFirstBlocks);
  }
  if (state.ordered) clone.children.sort(compareNumbers);
  for (const instance of clone.children) {
    addInternalOrders(cluster, instance);
    const begin = ORDER.unrunnableFirstBlocks | ORDER.thenImpliesFirstGraphed;
    orderOperations(cluster, clone, 'start', instance, 'start', begin);
    orderOperations(cluster, instance, 'start', clone, 'running', ORDER.firstImpliesThenGraphed);
    orderOperations(cluster, clone, 'stop', instance, 'stop', ORDER.thenImpliesFirstGraphed);
    orderOperations(cluster, instance, 'stop', clone, 'stopped', ORDER.firstImpliesThenGraphed);
  }
  if (state.ordered) orderInstances(cluster, clone);
  if (state.promotable) addPromotableOrders(cluster, clone, state.ordered);
}

/**
 * In an ordered clone, each instance starts after all earlier instances and stops before them. Every pair is ordered,
 * in case an instance in between has no action.
 */
function orderInstances(cluster: Cluster, clone: Resource): void {
  clone.children.forEach((instance, index) => {
    for (const earlier of clone.children.slice(0, index)) {
      orderOperations(cluster, earlier, 'start', instance, 'start', ORDER.ordered);
      orderOperations(cluster, instance, 'stop', earlier, 'stop', ORDER.ordered);
    }
  });
}

function addPromotableOrders(cluster: Cluster, clone: Resource, ordered: boolean): void {
  for (const task of ['start', 'promote']) orderOperations(cluster, clone, 'stopped', clone, task, ORDER.ordered);
  for (const task of ['stop', 'start', 'promote']) {
    orderOperations(cluster, clone, 'demoted', clone, task, ORDER.ordered);
  }
  orderOperations(cluster, clone, 'running', clone, 'promote', ORDER.ordered);
  orderOperations(cluster, clone, 'demote', clone, 'demoted', ORDER.ordered);
  let previous: Resource | null = null;
  for (const instance of clone.children) {
    orderOperations(cluster, instance, 'promote', clone, 'promoted', ORDER.firstImpliesThenGraphed);
    orderOperations(cluster, clone, 'promote', instance, 'promote', ORDER.thenImpliesFirstGraphed);
    orderOperations(cluster, clone, 'demote', instance, 'demote', ORDER.thenImpliesFirstGraphed);
    orderOperations(cluster, instance, 'demote', clone, 'demoted', ORDER.firstImpliesThenGraphed);
    // Only adjacent instances are ordered against each other. If an instance is not being promoted, the promotions
    // before and after it are therefore not ordered.
    if (ordered && previous) {
      orderOperations(cluster, previous, 'promote', instance, 'promote', ORDER.ordered);
      orderOperations(cluster, instance, 'demote', previous, 'demote', ORDER.ordered);
    }
    previous = instance;
  }
}

/** Summarizes the current state and required actions of a clone's instances. */
interface InstanceActivity {
  starting: boolean;
  stopping: boolean;
  active: boolean;
  restarting: boolean;
}

function observe(instance: Resource, activity: InstanceActivity): void {
  if (instance.children.length > 0) {
    const own = { starting: false, stopping: false, active: false, restarting: false };
    for (const child of instance.children) observe(child, own);
    activity.starting ||= own.starting;
    activity.stopping ||= own.stopping;
    activity.active ||= own.active;
    activity.restarting ||= own.restarting;
    return;
  }
  if (instance.runningOn.length > 0) activity.active = true;
  let starting = false;
  let stopping = false;
  for (const action of instance.actions) {
    if (has(action, ACTION.optional)) continue;
    if (action.task === 'start' && has(action, ACTION.runnable)) starting = true;
    else if (action.task === 'stop' && has(action, ACTION.pseudo | ACTION.runnable)) stopping = true;
  }
  activity.starting ||= starting;
  activity.stopping ||= stopping;
  activity.restarting ||= starting && stopping;
}

/** Returns the pseudo-action of a clone for the given task, creating it if needed. */
function clonePseudoAction(
  cluster: Cluster,
  clone: Resource,
  task: string,
  optional: boolean,
  runnable: boolean,
): Action {
  const key = operationKey(clone.id, task);
  const action = obtainAction(cluster, clone, key, task, null, optional);
  setFlag(action, ACTION.pseudo);
  if (runnable) setFlag(action, ACTION.runnable);
  return action;
}

/** Creates the actions of all instances, and the start and stop pseudo-actions that enclose them. */
function addInstanceActions(cluster: Cluster, clone: Resource, addActions: ForPart): void {
  const activity: InstanceActivity = { starting: false, stopping: false, active: false, restarting: false };
  for (const instance of clone.children) {
    addActions(cluster, instance);
    observe(instance, activity);
  }
  clonePseudoAction(cluster, clone, 'start', !activity.starting, true);
  const running = clonePseudoAction(cluster, clone, 'running', !activity.starting, false);
  if (activity.active || activity.starting) setFlag(running, ACTION.runnable);
  const stop = clonePseudoAction(cluster, clone, 'stop', !activity.stopping, true);
  clonePseudoAction(cluster, clone, 'stopped', !activity.stopping, true);
  if (!activity.restarting) setFlag(stop, ACTION.migratable);
}

export function addCloneActions(cluster: Cluster, clone: Resource, addActions: ForPart): void {
  addInstanceActions(cluster, clone, addActions);
  if (clone.clone?.promotable) {
    let promoting = false;
    let demoting = false;
    for (const instance of clone.children) {
      for (const action of actionsBelow(instance)) {
        if (has(action, ACTION.optional) || !has(action, ACTION.runnable)) continue;
        if (action.task === 'promote') promoting = true;
        if (action.task === 'demote') demoting = true;
      }
    }
    clonePseudoAction(cluster, clone, 'promote', !promoting, true);
    clonePseudoAction(cluster, clone, 'promoted', !promoting, true);
    clonePseudoAction(cluster, clone, 'demote', !demoting, true);
    clonePseudoAction(cluster, clone, 'demoted', !demoting, true);
  }
  if (clone.notify) addNotifications(cluster, clone);
}

const actionsBelow = (resource: Resource): readonly Action[] =>
  resource.children.length > 0 ? resource.children.flatMap(actionsBelow) : resource.actions;
