/**
 * Adds in-flight operations (started but not finished) to the plan, so that other actions can wait for them.
 *
 * If the plan has the same action, that action is marked as in flight, and the resource's other actions on that node
 * wait for it. Otherwise the operation is added and ordered before all other actions of its resource on any node: while
 * a start is in flight on n1, the resource is not started on n2. In both cases, a `migrate_to` is ordered before all
 * actions of the resource on the migration target. An in-flight action never waits for anything.
 */

import { changesResource, judgeResult, sortRecords } from '../history/result.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { InFlightAction, OperationRecord, ResourceHistory } from '../model/history.ts';
import { actionsWithKey, clearFlag, operationKey, orderActions, setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import type { Action, Cluster, Node, Resource } from '../state/cluster.ts';
import { fenceAction } from '../state/fencing-need.ts';
import { stripInstance } from '../state/names.ts';
import { obtainAction } from '../state/obtain-action.ts';

const OPERATIONS: Readonly<Record<InFlightAction['kind'], string | null>> = {
  probe: 'monitor',
  start: 'start',
  stop: 'stop',
  monitor: 'monitor',
  promote: 'promote',
  demote: 'demote',
  notify: null,
  migrateTo: 'migrate_to',
  migrateFrom: 'migrate_from',
  reload: 'reload-agent',
  cancel: null,
  fence: null,
};

/** Returns the model's history with a pending record added for each in-flight operation. */
export function withPendingRecords(model: ClusterModel): readonly ResourceHistory[] {
  if (model.inFlight.length === 0) return model.history;
  const pending = model.inFlight.flatMap((action, index): readonly ResourceHistory[] => {
    const operation = OPERATIONS[action.kind];
    if (action.hasEnded || operation === null || action.resource === undefined || operation === 'reload-agent')
      return [];
    return [
      {
        node: action.node,
        resource: action.resource,
        operations: [
          {
            id: `in-flight-${index}`,
            operation,
            intervalMs: action.kind === 'monitor' ? (action.intervalMs ?? 0) : 0,
            callId: -1,
            status: 'pending',
            exitCode: 193,
            expectedExitCode: 0,
            ...(action.migrateSource === undefined ? {} : { migrateSource: action.migrateSource }),
            ...(action.migrateTarget === undefined ? {} : { migrateTarget: action.migrateTarget }),
          },
        ],
      },
    ];
  });
  const merged = [...model.history];
  const keyOf = ({ node, resource }: ResourceHistory): string => `${node} ${resource}`;
  // Reversed, so that the first entry of an instance wins.
  const places = new Map(merged.map((entry, place) => [keyOf(entry), place] as const).reverse());
  for (const entry of pending) {
    const place = places.get(keyOf(entry)) ?? merged.length;
    places.set(keyOf(entry), place);
    const known = merged[place];
    if (!known) merged.push(entry);
    else if (!entry.operations.some((record) => continuesMigration(known, record)))
      merged[place] = { ...known, operations: [...known.operations, ...entry.operations] };
  }
  return merged;
}

/**
 * True if the operation only continues a live migration that the history already shows: its `migrate_from` on the target,
 * or the stop on the source. Another record would look like a later change there, and the plan would recover the
 * resource and restart its dependents.
 */
function continuesMigration({ operations }: ResourceHistory, { operation }: OperationRecord): boolean {
  const latest = sortRecords(operations).findLast((record) => changesResource(record.operation));
  if (latest?.operation === 'migrate_from') return operation === 'migrate_from' && latest.status === 'pending';
  return operation === 'stop' && latest?.operation === 'migrate_to' && judgeResult(latest) === 'expected';
}

/** Marks the planned actions that are in flight, and adds the in-flight operations that the plan lacks. */
export function markInFlight(cluster: Cluster): void {
  if (cluster.model.inFlight.length === 0) return;
  const byBaseId = Map.groupBy(cluster.byId.values(), ({ baseId }) => baseId);
  for (const action of cluster.model.inFlight) {
    const node = cluster.nodeByName.get(action.node);
    if (!node) continue;
    if (action.kind === 'fence') {
      const operation =
        action.fenceOperation === 'on' || action.fenceOperation === 'off' ? action.fenceOperation : 'reboot';
      mark(fenceAction(cluster, node, operation, true, null));
      continue;
    }
    const task = OPERATIONS[action.kind];
    const resource = task === null ? null : resourceOf(cluster, action, byBaseId);
    if (!resource || task === null) continue;
    const key = operationKey(resource.id, task, action.kind === 'monitor' ? (action.intervalMs ?? 0) : 0);
    const planned = actionsWithKey(resource, key).find((each) => each.node === node);
    const own = planned ?? obtainAction(cluster, resource, key, task, node, true);
    mark(own);
    for (const other of resource.actions) {
      if (other === own || other.inFlight || other.node === null) continue;
      // On the migration target, the agent may report a half-received resource as running, and a stop would abort the
      // migration.
      const isAtTarget = task === 'migrate_to' && other.node.name === action.migrateTarget;
      // A first monitor that is still running is ended by the next operation, which therefore does not wait for it.
      const occupiesInstance = other.node === node && own.intervalMs === 0;
      if (!planned || isAtTarget || occupiesInstance) orderActions(own, other, ORDER.ordered);
    }
  }
}

/** Returns the probe that a node without a manager will run when its manager returns. It counts as in flight until then. */
export function awaitedProbe(cluster: Cluster, resource: Resource, node: Node): Action {
  const probe = obtainAction(cluster, resource, operationKey(resource.id, 'monitor'), 'monitor', node, true);
  mark(probe);
  return probe;
}

function mark(action: Action): void {
  action.inFlight = true;
  // The plan may count on fencing to imply this action, but the operation is really running until then.
  clearFlag(action, ACTION.pseudo);
  setFlag(action, ACTION.alwaysInGraph | ACTION.runnable);
}

/**
 * Returns the resource of an in-flight operation. For an anonymous clone, this is the instance that is active on or
 * assigned to the operation's node.
 */
function resourceOf(
  cluster: Cluster,
  action: InFlightAction,
  byBaseId: ReadonlyMap<string, readonly Resource[]>,
): Resource | null {
  const id = action.resource as string;
  const named = cluster.byId.get(id);
  const exact = named?.kind === 'primitive' ? named : undefined;
  const base = stripInstance(id);
  const sample = exact ?? cluster.byId.get(`${base}:0`) ?? null;
  if (!sample || sample.unique || sample.kind !== 'primitive') return exact ?? sample;
  const members = (byBaseId.get(base) ?? []).filter((each) => each.kind === 'primitive');
  const isThere = (each: Resource): boolean =>
    each.runningOn.some((node) => node.name === action.node) || each.assignedTo?.name === action.node;
  return members.find(isThere) ?? exact ?? sample;
}
