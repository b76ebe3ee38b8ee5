/**
 * Creates the stop, start, promote and demote actions that take a primitive from its current role and nodes to its
 * assigned ones, including moves, restarts and recoveries.
 */

import { sortNodes } from '../assign/node-order.ts';
import { usesCapacity } from '../assign/utilization.ts';
import { colocate } from '../constraints/colocation.ts';
import { order, orderOperations } from '../constraints/order.ts';
import { INFINITY } from '../model/score.ts';
import { clearFlag, has, operationKey, setFlag, setNextRole } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { isAvailable } from '../state/availability.ts';
import { type Action, type Cluster, type Node, type Resource, ROLE, type RoleRank, topOf } from '../state/cluster.ts';
import {
  demoteAction,
  obtainAction,
  promoteAction,
  pseudoAction,
  startAction,
  stopAction,
} from '../state/obtain-action.ts';
import { activeNodes, currentNode } from '../state/place.ts';
import { scheduleCleanup } from './cleanup.ts';
import { addRecurringActions } from './recurring.ts';
import { orderAfterUnfencing, requireUnfencingOrders } from './unfencing.ts';

/** `STEP[from][to]` is the next role on the way from role `from` to role `to`. */
const STEP: Readonly<Record<RoleRank, readonly RoleRank[]>> = {
  [ROLE.unknown]: [ROLE.unknown, ROLE.stopped, ROLE.stopped, ROLE.stopped, ROLE.stopped],
  [ROLE.stopped]: [ROLE.stopped, ROLE.stopped, ROLE.started, ROLE.unpromoted, ROLE.unpromoted],
  [ROLE.started]: [ROLE.stopped, ROLE.stopped, ROLE.started, ROLE.unpromoted, ROLE.promoted],
  [ROLE.unpromoted]: [ROLE.stopped, ROLE.stopped, ROLE.stopped, ROLE.unpromoted, ROLE.promoted],
  [ROLE.promoted]: [ROLE.stopped, ROLE.unpromoted, ROLE.unpromoted, ROLE.unpromoted, ROLE.promoted],
};

const step = (from: RoleRank, to: RoleRank): RoleRank => STEP[from][to] ?? ROLE.stopped;

/** Adds the implicit orderings among a primitive's own operations, and between the primitive and its container. */
export function addPrimitiveOrders(cluster: Cluster, resource: Resource): void {
  if (!resource.managed) return;
  const restart = ORDER.ordered | ORDER.firstImpliesThen | ORDER.intermediateStop;
  orderOperations(cluster, resource, 'stop', resource, 'start', restart);
  if (topOf(resource).clone?.promotable || resource.role > ROLE.unpromoted) {
    orderOperations(cluster, resource, 'demote', resource, 'stop', ORDER.promotedThenImpliesFirst);
    orderOperations(cluster, resource, 'start', resource, 'promote', ORDER.unrunnableFirstBlocks);
  }
  const sameNode = ORDER.ifOnSameNode | ORDER.thenCancelsFirst;
  orderOperations(cluster, resource, 'delete', resource, 'monitor', sameNode);
  requireUnfencingOrders(cluster, resource);
  addCapacityOrders(cluster, resource);
  if (resource.container) tieToContainer(cluster, resource, resource.container);
}

function tieToContainer(cluster: Cluster, resource: Resource, container: Resource): void {
  const up = ORDER.firstImpliesThen | ORDER.unrunnableFirstBlocks;
  orderOperations(cluster, container, 'start', resource, 'start', up);
  orderOperations(cluster, resource, 'stop', container, 'stop', ORDER.thenImpliesFirst);
  colocate({
    id: '#resource-with-container',
    score: INFINITY,
    dependent: resource,
    primary: container,
    influence: true,
  });
}

/** Creates all actions of a primitive. Actions that it needs only if an ordering forces a restart are optional. */
export function addPrimitiveActions(cluster: Cluster, resource: Resource): void {
  if (resource.nextRole === ROLE.unknown) {
    setNextRole(resource, resource.assignedTo ? ROLE.started : ROLE.stopped);
  }
  for (const node of resource.dangling) {
    const cleanup = stopAction(cluster, resource, node, false);
    // This stop completes a live migration, so the dependents that follow the resource may still migrate too.
    setFlag(cleanup, ACTION.migratable);
  }
  const active = activeNodes(resource);
  const current = active.chosen;
  const migrationEnded = checkPartialMigration(resource, active.all, active.clean, current);
  let needStop = migrationEnded || checkMultiplyActive(resource, active.all, active.clean);
  if (resource.startPending) {
    setFlag(startAction(cluster, resource, resource.assignedTo, true), ACTION.alwaysInGraph);
  }
  let migrate = false;
  if (current && resource.assignedTo && current !== resource.assignedTo && resource.nextRole >= ROLE.started) {
    // If a partial live migration cannot continue, stop and start the resource instead of migrating it again.
    migrate = !migrationEnded && canMigrate(resource, current, resource.assignedTo);
    needStop = true;
  }
  let needPromote = false;
  if (resource.failed) {
    if (resource.stopIfFailed) needStop = true;
    if (resource.nextRole === ROLE.promoted) needPromote = true;
  } else if (resource.blocked) needStop = true;
  else if (resource.role > ROLE.started && current && resource.assignedTo) {
    if (!has(startAction(cluster, resource, resource.assignedTo, true), ACTION.optional)) needStop = true;
  }
  addRestart(cluster, resource, current, needStop, needPromote);
  for (let role = resource.role; role !== resource.nextRole; ) {
    const next = step(role, resource.nextRole);
    change(cluster, resource, role, next, resource.assignedTo, false);
    role = next;
  }
  addRecurringActions(cluster, resource);
  if (migrate && current) addMigrationActions(cluster, resource, current);
}

/**
 * Abandons a partial live migration that cannot continue, and returns true in that case: the resource must be stopped.
 */
function checkPartialMigration(resource: Resource, all: number, clean: number, current: Node | null): boolean {
  const { partialSource, partialTarget, assignedTo } = resource;
  if (!partialSource && !partialTarget) return false;
  const isOnItsWay =
    all === 2 && clean === 2 && assignedTo && current === partialSource && assignedTo === partialTarget;
  if (isOnItsWay && resource.migratable && !resource.failed) return false;
  resource.partialSource = null;
  resource.partialTarget = null;
  return true;
}

function checkMultiplyActive(resource: Resource, all: number, clean: number): boolean {
  if (resource.partialSource) return false;
  const multiple = resource.needsFencing ? all > 1 : clean > 1;
  if (!multiple) return false;
  if (resource.multipleActive === 'stop_unexpected') {
    // With `stop_unexpected`, keep the resource running on its assigned node only if it is active and healthy there.
    // Otherwise its start would be skipped, and its dependents would start without it.
    const { assignedTo, runningOn, failedOperations } = resource;
    resource.stopUnexpected =
      runningOn.some((node) => node === assignedTo) && failedOperations.every(({ node }) => node !== assignedTo);
    return true;
  }
  return resource.multipleActive === 'stop_start';
}

const canMigrate = (resource: Resource, current: Node, target: Node): boolean =>
  resource.migratable && !resource.failed && !resource.startPending && !current.unclean && isAvailable(target);

/**
 * Creates the stop and start (and any demote and promote) that restart the resource in its current role. They stay
 * optional unless a restart is needed.
 */
function addRestart(
  cluster: Cluster,
  resource: Resource,
  current: Node | null,
  needStop: boolean,
  needPromote: boolean,
): void {
  resource.restarting = true;
  let role = resource.role;
  while (role !== ROLE.stopped) {
    const next = step(role, ROLE.stopped);
    change(cluster, resource, role, next, current, !needStop);
    role = next;
  }
  while (resource.role <= resource.nextRole && role !== resource.role && !resource.blocked) {
    const next = step(role, resource.role);
    const required = needStop || (next === ROLE.promoted && needPromote);
    change(cluster, resource, role, next, resource.assignedTo, !required);
    role = next;
  }
  resource.restarting = false;
}

function change(
  cluster: Cluster,
  resource: Resource,
  from: RoleRank,
  to: RoleRank,
  node: Node | null,
  optional: boolean,
): void {
  if (from === ROLE.promoted) {
    if (to !== ROLE.promoted) demote(cluster, resource, optional);
  } else if (to === ROLE.promoted) promote(cluster, resource, node, optional);
  else if (from <= ROLE.stopped) {
    if (to >= ROLE.started) start(cluster, resource, node, optional);
  } else if (to <= ROLE.stopped) stop(cluster, resource, optional);
}

/**
 * True if `multiple-active=stop_unexpected` keeps the resource running on `node`, its assigned node, while it is
 * stopped on the others.
 */
const isExpected = (resource: Resource, node: Node | null): boolean =>
  resource.stopUnexpected &&
  resource.restarting &&
  resource.nextRole > ROLE.stopped &&
  node !== null &&
  resource.assignedTo === node;

function start(cluster: Cluster, resource: Resource, node: Node | null, optional: boolean): void {
  const action = startAction(cluster, resource, node, true);
  if (node) orderAfterUnfencing(cluster, resource, node, action, ORDER.firstImpliesThen);
  if (has(action, ACTION.runnable) && !optional) clearFlag(action, ACTION.optional);
  if (isExpected(resource, node)) setFlag(action, ACTION.pseudo);
}

function stop(cluster: Cluster, resource: Resource, optional: boolean): void {
  let isOptional = optional;
  for (const node of resource.runningOn) {
    if (isExpected(resource, node)) continue;
    if (resource.partialTarget) {
      if (node === resource.partialTarget && node === resource.assignedTo) continue;
      isOptional = false;
    }
    const action = stopAction(cluster, resource, node, isOptional);
    action.reason ??= resource.assignedTo === null ? { code: 'no-node' } : null;
    if (!resource.managed) clearFlag(action, ACTION.runnable);
    if (cluster.model.options.removeAfterStop) scheduleCleanup(cluster, resource, node, isOptional);
  }
}

function demote(cluster: Cluster, resource: Resource, optional: boolean): void {
  for (const node of resource.runningOn) {
    if (!isExpected(resource, node)) demoteAction(cluster, resource, node, optional);
  }
}

function promote(cluster: Cluster, resource: Resource, node: Node | null, optional: boolean): void {
  const starts = resource.actions.filter((action) => action.task === 'start' && action.node === node);
  if (starts.every((action) => has(action, ACTION.runnable))) {
    const action = promoteAction(cluster, resource, node, optional);
    if (isExpected(resource, node)) setFlag(action, ACTION.pseudo);
    return;
  }
  for (const action of resource.actions) {
    if (action.task === 'promote' && action.node === node) clearFlag(action, ACTION.runnable);
  }
}

/**
 * Schedules a live migration: `migrate_to` on the source, `migrate_from` on the target, then a stop on the source. The
 * start on the target becomes a pseudo-action.
 */
function addMigrationActions(cluster: Cluster, resource: Resource, source: Node): void {
  const target = resource.assignedTo;
  const start = startAction(cluster, resource, target, true);
  const stop = stopAction(cluster, resource, source, true);
  const resumed = resource.partialTarget !== null;
  const of = (task: string) => ({ resource, task });
  const from = obtainAction(cluster, resource, operationKey(resource.id, 'migrate_from'), 'migrate_from', target, true);
  setFlag(start, ACTION.migratable | ACTION.pseudo);
  setFlag(stop, ACTION.migratable);
  setFlag(from, ACTION.migratable);
  from.migrateSource = source;
  from.migrateTarget = target;
  if (resumed) {
    from.needs = start.needs;
    order(cluster, of('monitor'), of('migrate_from'), ORDER.ordered);
  } else {
    const to = obtainAction(cluster, resource, operationKey(resource.id, 'migrate_to'), 'migrate_to', source, true);
    setFlag(to, ACTION.migratable);
    to.needs = start.needs;
    to.migrateSource = source;
    to.migrateTarget = target;
    order(cluster, of('monitor'), of('migrate_to'), ORDER.ordered);
    order(cluster, of('migrate_to'), of('migrate_from'), ORDER.ordered | ORDER.unmigratableThenBlocks);
  }
  order(cluster, of('migrate_from'), of('stop'), ORDER.ordered | ORDER.unmigratableThenBlocks);
  const toStart = ORDER.ordered | ORDER.unmigratableThenBlocks | ORDER.firstElseThen;
  order(cluster, of('migrate_from'), of('start'), toStart);
}

/**
 * Creates the orderings for utilization-based placement: a start waits for the stops that free capacity on its node.
 */
function addCapacityOrders(cluster: Cluster, resource: Resource): void {
  if (!usesCapacity(cluster) || resource.utilization.size === 0) return;
  for (const node of resource.runningOn) {
    const emptied = loadStoppedAction(cluster, node);
    order(cluster, { resource, task: 'stop' }, { action: emptied }, ORDER.ifOnSameNodeOrTarget);
  }
  for (const [node] of sortNodes(cluster, resource.scores, currentNode(resource))) {
    const emptied = loadStoppedAction(cluster, node);
    order(cluster, { action: emptied }, { resource, task: 'start' }, ORDER.ifOnSameNodeOrTarget);
    order(cluster, { action: emptied }, { resource, task: 'migrate_to' }, ORDER.ifOnSameNodeOrTarget);
  }
}

/** Returns the pseudo-action that follows all stops on the node. */
function loadStoppedAction(cluster: Cluster, node: Node): Action {
  const emptied = pseudoAction(cluster, `load_stopped_${node.name}`);
  if (!emptied.node) {
    emptied.node = node;
    clearFlag(emptied, ACTION.optional);
  }
  return emptied;
}
