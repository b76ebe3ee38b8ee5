/** Decides which recurring operations are started, kept or canceled, based on a resource's next role and node. */
import { order } from '../constraints/order.ts';
import type { OperationModel } from '../model/resource.ts';
import { actionsWithKey, clearFlag, has, operationKey } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Node, type Resource, ROLE, type RoleRank } from '../state/cluster.ts';
import { rankOf } from '../state/meta.ts';
import { obtainAction, startAction } from '../state/obtain-action.ts';
import { isDiscoveryAllowed } from './probes.ts';

const NEVER_RECURRING = new Set([
  'start',
  'stop',
  'promote',
  'demote',
  'migrate_to',
  'migrate_from',
  'notify',
  'delete',
]);

function recurringOperations(resource: Resource): readonly OperationModel[] {
  const all = resource.model?.operations ?? [];
  // Two operations with the same name and interval are indistinguishable in the history, so neither is run.
  const isAmbiguous = (operation: OperationModel): boolean =>
    all.some(
      (other) => other !== operation && other.name === operation.name && other.intervalMs === operation.intervalMs,
    );
  return all.filter(
    (operation) =>
      operation.intervalMs > 0 &&
      operation.enabled !== false &&
      !NEVER_RECURRING.has(operation.name) &&
      !isAmbiguous(operation),
  );
}

export function addRecurringActions(cluster: Cluster, resource: Resource): void {
  if (resource.blocked || resource.maintenance) return;
  const node = resource.assignedTo;
  const operations = recurringOperations(resource);
  if (!node && resource.managed) endWithStop(resource);
  if (node && !node.maintenance && (resource.nextRole !== ROLE.stopped || !resource.managed)) {
    const start = startAction(cluster, resource, node, true);
    for (const operation of operations) {
      if (operation.role !== 'Stopped') addForActive(cluster, resource, start, node, operation);
    }
  }
  for (const operation of operations) {
    if (operation.role === 'Stopped') addForInactive(cluster, resource, node, operation);
  }
}

/**
 * Makes the recurring operations of a resource that is assigned to no node unrunnable. The resource is being stopped,
 * so rescheduling them would only produce failures.
 */
function endWithStop(resource: Resource): void {
  for (const action of resource.actions) {
    if (action.intervalMs > 0 && action.task !== 'cancel') clearFlag(action, ACTION.runnable);
  }
}

/** Returns the recurring actions with this key that are running on the node according to the history. */
const runningOf = (resource: Resource, key: string, node: Node): readonly Action[] =>
  actionsWithKey(resource, key).filter((action) => action.node === node);

const hasResult = (action: Action): boolean => !has(action, ACTION.expired);

function addForActive(
  cluster: Cluster,
  resource: Resource,
  start: Action,
  node: Node,
  operation: OperationModel,
): void {
  const key = operationKey(resource.id, operation.name, operation.intervalMs);
  const running = runningOf(resource, key, node);
  const role = rankOf(operation.role);
  const wrongRole = role === ROLE.unknown ? resource.nextRole === ROLE.promoted : role !== resource.nextRole;
  const rescheduled = running.some((action) => has(action, ACTION.reschedule));
  // Never treat an unmanaged resource as restarting, even if its start is a required pseudo-action. Otherwise every
  // plan would reschedule its recurring monitor.
  const restarts = resource.managed && !has(start, ACTION.optional);
  const goesOn = running.length > 0 && !restarts && !rescheduled;
  if (wrongRole) {
    // Cancel a monitor for the wrong role only if it would keep running. A restart ends the monitor anyway, and
    // `config-changes.ts` handles one whose parameters changed.
    // A cancellation also erases the monitor's failure, which the next plan needs to continue the recovery.
    const isRecovered = resource.managed && resource.failed && resource.stopIfFailed;
    if (goesOn && !isRecovered) cancelForRole(cluster, resource, node, operation, role);
    return;
  }
  const action = obtainAction(cluster, resource, key, operation.name, node, goesOn && running.some(hasResult));
  if (!has(start, ACTION.runnable) || !node.online || node.unclean) clearFlag(action, ACTION.runnable);
  action.role = operation.role ?? null;
  action.expectedExitCode = resource.nextRole === ROLE.promoted ? 8 : 0;
  if (!resource.managed) return;
  const after = ORDER.firstImpliesThen | ORDER.unrunnableFirstBlocks;
  order(cluster, { resource, task: 'start' }, { action }, after);
  order(cluster, { resource, task: 'reload-agent' }, { action }, after);
  const changed = ORDER.ordered | ORDER.unrunnableFirstBlocks;
  if (resource.nextRole === ROLE.promoted) order(cluster, { resource, task: 'promote' }, { action }, changed);
  else if (resource.role === ROLE.promoted) order(cluster, { resource, task: 'demote' }, { action }, changed);
}

/** Returns the operation that changes the resource from its current role to its next role. */
function changeOf(resource: Resource, role: RoleRank): string | null {
  if (role === ROLE.stopped) return resource.nextRole === ROLE.promoted ? 'promote' : 'start';
  switch (resource.role) {
    case ROLE.unpromoted:
    case ROLE.started:
      if (resource.nextRole === ROLE.promoted) return 'promote';
      return resource.nextRole === ROLE.stopped ? 'stop' : null;
    case ROLE.promoted:
      return 'demote';
    default:
      return null;
  }
}

function cancelForRole(
  cluster: Cluster,
  resource: Resource,
  node: Node,
  operation: OperationModel,
  role: RoleRank,
): void {
  const cancel = cancelAction(cluster, resource, operation.name, operation.intervalMs, node);
  const change = changeOf(resource, role);
  if (change) order(cluster, { action: cancel }, { resource, task: change }, ORDER.unrunnableFirstBlocks);
}

/** Schedules the cancellation of a recurring operation by turning its action into a cancel action. */
export function cancelAction(
  cluster: Cluster,
  resource: Resource,
  task: string,
  intervalMs: number,
  node: Node,
): Action {
  const key = operationKey(resource.id, task, intervalMs);
  const action = obtainAction(cluster, resource, key, 'cancel', node, false);
  action.task = 'cancel';
  action.cancelsTask = task;
  return action;
}

/** Schedules a monitor with `role=Stopped` on every node where the resource is not assigned and may be probed. */
function addForInactive(cluster: Cluster, resource: Resource, place: Node | null, operation: OperationModel): void {
  if (!resource.unique) return;
  const key = operationKey(resource.id, operation.name, operation.intervalMs);
  for (const node of cluster.nodes) {
    const running = runningOf(resource, key, node);
    if (node === place) {
      // Cancel the `role=Stopped` monitor on this node before the resource starts here.
      if (running.length > 0) cancelForRole(cluster, resource, node, operation, ROLE.stopped);
      continue;
    }
    const optional = running.some(hasResult);
    if (!optional && !isDiscoveryAllowed(resource, node)) continue;
    const action = obtainAction(cluster, resource, key, operation.name, node, optional);
    action.expectedExitCode = 7;
    action.role = 'Stopped';
    // The `role=Stopped` monitor must wait for the probe, even for an unmanaged resource. The resource may be running
    // on the node, which the monitor would report as a failure.
    for (const probe of resource.actions) {
      if (probe.task === 'monitor' && probe.intervalMs === 0 && probe.node === node) {
        order(cluster, { action: probe }, { action }, ORDER.unrunnableFirstBlocks);
      }
    }
    for (const stop of resource.actions) {
      if (stop.task !== 'stop' || stop.node !== node) continue;
      if (!has(stop, ACTION.runnable)) clearFlag(action, ACTION.runnable);
      if (resource.managed) {
        order(cluster, { action: stop }, { action }, ORDER.firstImpliesThen | ORDER.unrunnableFirstBlocks);
      }
    }
    if (!node.online || node.unclean) clearFlag(action, ACTION.runnable);
  }
}
