/**
 * Applies an ordering to its two actions, depending on the kind of resource that `then` belongs to: directly for
 * primitives, also to the members for groups and clones, and pairwise for interleaved clones.
 */

import { findCompatibleInstance } from '../assign/interleave.ts';
import { clearFlag, findAction, has, orderActions } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Node, type Resource, ROLE } from '../state/cluster.ts';
import { currentRoleOf, nextRoleOf } from '../state/place.ts';
import { flagsOf, originalTask } from './collective.ts';
import { type Propagation, revisitAfter } from './propagation.ts';

/** Which of an ordering's two actions, `first` and `then`, had its flags changed. */
export interface Changes {
  first: boolean;
  then: boolean;
}

export interface OrderStep {
  readonly first: Action;
  readonly then: Action;
  /** If set, the ordering is applied only to the clone instances on this node. */
  readonly node: Node | null;
  /**
   * The flags, such as optional and runnable, that the `first` action is taken to have while this ordering is applied.
   */
  readonly flags: number;
  /** A mask of the action flags that applying this ordering may change. */
  readonly filter: number;
  readonly type: number;
}

export function updateOrdered(
  propagation: Propagation,
  step: OrderStep,
  changes: Changes,
  resource: Resource | null = step.then.resource,
): void {
  switch (resource?.kind) {
    case 'group':
      updateOne(propagation, step, changes);
      if (step.then.resource !== resource) return;
      for (const member of resource.children) {
        const action = findAction(member.actions, null, step.then.task, step.node);
        if (action) updateOrdered(propagation, { ...step, then: action }, changes);
      }
      break;
    case 'clone':
      updateClone(propagation, step, changes);
      break;
    default:
      updateOne(propagation, step, changes);
  }
}

function updateClone(propagation: Propagation, step: OrderStep, changes: Changes): void {
  const collective = step.then.resource;
  if (!collective) return;
  if (isInterleaved(step.first, step.then)) {
    updateInterleaved(propagation, step, changes, collective);
    return;
  }
  updateOne(propagation, step, changes);
  if (collective.kind !== 'clone') return;
  for (const instance of collective.children) updateInstance(propagation, step, changes, instance);
}

function updateInstance(propagation: Propagation, step: OrderStep, changes: Changes, instance: Resource): void {
  const action = findAction(instance.actions, null, step.then.task, step.node);
  if (!action || !(flagsOf(action, step.node) & ACTION.runnable)) return;
  const own: Changes = { first: false, then: false };
  updateOrdered(propagation, { ...step, then: action }, own);
  if (own.first) changes.first = true;
  if (own.then) {
    changes.then = true;
    revisitAfter(propagation, action);
  }
}

function isInterleaved(first: Action, then: Action): boolean {
  if (first.resource?.kind !== 'clone' || then.resource?.kind !== 'clone' || first.resource === then.resource)
    return false;
  const down = then.key.endsWith('_stop_0') || then.key.endsWith('_demote_0');
  const deciding = down ? first.resource : then.resource;
  const word = deciding.meta.interleave?.toLowerCase();
  return word === 'true' || word === 'on' || word === 'yes' || word === '1' || word === 'y';
}

function updateInterleaved(propagation: Propagation, step: OrderStep, changes: Changes, collective: Resource): void {
  const { first, then, node, type } = step;
  const firstClone = first.resource as Resource;
  const current = first.key.endsWith('_stopped_0') || first.key.endsWith('_demoted_0');
  const firstTask = originalTask(first);
  for (const thenInstance of collective.children) {
    const firstInstance = findCompatibleInstance(propagation.cluster, thenInstance, firstClone, ROLE.unknown, current);
    // The order with an instance that has no partner in the required role is left to `keep-order.ts`.
    const isPartner = firstInstance && (firstTask !== 'promote' || nextRoleOf(firstInstance) === ROLE.promoted);
    if (!isPartner) continue;
    const firstAction = findAction(firstInstance.actions, null, firstTask, node);
    const thenAction = findAction(thenInstance.actions, null, then.task, node);
    if (!firstAction || !thenAction) continue;
    if (orderActions(firstAction, thenAction, type)) {
      changes.first = true;
      changes.then = true;
    }
    const flags = flagsOf(firstAction, node);
    updateOrdered(propagation, { ...step, first: firstAction, then: thenAction, flags }, changes);
  }
}

/** Applies the ordering to the two actions themselves, without descending into members. */
function updateOne(propagation: Propagation, step: OrderStep, changes: Changes): void {
  const { first, then } = step;
  const firstBefore = first.flags;
  const thenBefore = then.flags;
  applyUp(step);
  applyDown(propagation.cluster, step);
  if (thenBefore !== then.flags) {
    changes.then = true;
    if (then.resource?.parent) {
      propagation.revisit(then);
      revisitAfter(propagation, then);
    }
  }
  if (firstBefore !== first.flags) changes.first = true;
}

function applyUp({ first, then, filter, type }: OrderStep): void {
  if (type & ORDER.asymmetric) applyAsymmetric(first, then);
  const stopsFirst = ORDER.thenImpliesFirst | ORDER.thenForbidsMigration;
  if (type & stopsFirst && !has(then, ACTION.optional) && !has(then, ACTION.migratable)) {
    clearFlag(first, ACTION.migratable);
  }
  if (
    type & ORDER.promotedThenImpliesFirst &&
    then.resource?.role === ROLE.promoted &&
    filter & ACTION.optional &&
    !has(then, ACTION.optional)
  ) {
    clearFlag(first, ACTION.optional);
    if (has(first, ACTION.migratable) && !has(then, ACTION.migratable)) clearFlag(first, ACTION.migratable);
  }
  if (type & ORDER.unmigratableThenBlocks && filter & ACTION.optional) {
    if (!has(then, ACTION.migratable) || !has(then, ACTION.runnable)) clearFlag(first, ACTION.runnable);
    if (!has(then, ACTION.optional)) clearFlag(first, ACTION.optional);
  }
}

function applyDown(cluster: Cluster, step: OrderStep): void {
  const { first, then, flags, filter, type } = step;
  if (type & ORDER.firstElseThen && filter & ACTION.optional && !has(first, ACTION.runnable)) {
    clearFlag(then, ACTION.migratable);
    clearFlag(then, ACTION.pseudo);
  }
  if (
    type & ORDER.unrunnableFirstBlocks &&
    filter & ACTION.runnable &&
    has(then, ACTION.runnable) &&
    !(flags & ACTION.runnable)
  ) {
    clearFlag(then, ACTION.runnable | ACTION.migratable);
    then.reason ??= { code: 'unrunnable', resource: first.resource?.id ?? first.key, task: first.task };
  }
  if (
    type & ORDER.firstImpliesThen &&
    filter & ACTION.optional &&
    has(then, ACTION.optional) &&
    !(flags & ACTION.optional) &&
    !has(first, ACTION.migratable)
  ) {
    clearFlag(then, ACTION.optional);
    then.reason ??= { code: 'required', resource: first.resource?.id ?? first.task, task: first.task };
  }
  if (type & ORDER.intermediateStop) applyRestart(cluster, first, then, filter);
}

/**
 * Applies an asymmetric ordering. Groups are skipped because their members are handled individually: those already
 * running must stay running.
 */
function applyAsymmetric(first: Action, then: Action): void {
  const resource = then.resource;
  if (!resource || resource.kind === 'group' || has(first, ACTION.runnable)) return;
  if (has(then, ACTION.optional)) {
    const role = currentRoleOf(resource);
    if (role === ROLE.stopped && then.task === 'stop') return;
    const stays =
      role >= ROLE.started &&
      then.task === 'start' &&
      resource.assignedTo !== null &&
      resource.runningOn.length === 1 &&
      resource.runningOn[0] === resource.assignedTo;
    if (stays) return;
  }
  clearFlag(then, ACTION.optional | ACTION.runnable);
}

function applyRestart(cluster: Cluster, first: Action, then: Action, filter: number): void {
  const resource = then.resource as Resource;
  const required = (filter & ACTION.optional) !== 0 && !has(then, ACTION.optional);
  const cannotStart =
    (filter & ACTION.runnable) !== 0 && !has(then, ACTION.runnable) && resource.managed && first.resource === resource;
  if (!required && !cannotStart) return;
  if (has(first, ACTION.runnable)) clearFlag(first, ACTION.optional);
  if (!has(then, ACTION.optional)) clearFlag(first, ACTION.optional);
  if (!has(then, ACTION.migratable)) clearFlag(first, ACTION.migratable);
  if (!has(first, ACTION.optional | ACTION.runnable) && !stopsDespiteLostNode(cluster, first, then))
    clearFlag(then, ACTION.runnable);
}

/** A partition without quorum cannot fence, so its group would never stop if a later member may also run on a lost node. */
const stopsDespiteLostNode = ({ quorate, model }: Cluster, first: Action, then: Action): boolean =>
  !quorate &&
  ['stop', 'demote'].includes(model.options.noQuorumPolicy) &&
  then.task === 'stop' &&
  first.node?.online === false;
