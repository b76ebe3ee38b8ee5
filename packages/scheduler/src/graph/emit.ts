/** Builds the transition graph: the actions to execute and the dependencies between them. */

import { addNotifyOperations } from '../actions/notify.ts';
import { flagsOf } from '../ordering/collective.ts';
import type { ActionKind, GraphAction, GraphEdge, TransitionGraph } from '../plan/schedule.ts';
import { has } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import type { Action, Cluster, Node, Relation, Resource } from '../state/cluster.ts';
import { digestsFor, parametersOn } from '../state/digests.ts';
import { settingsOf } from '../state/operations.ts';
import { breakLoops } from './loops.ts';
import type { Pair } from './pair.ts';
import { isInGraph, isOrderingEffective, waitsForMigrated } from './select.ts';

/** Returns all actions, resource by resource, followed by the cluster-level actions. */
function inOrder(cluster: Cluster): readonly Action[] {
  const found: Action[] = [];
  const visit = (resource: Resource): void => {
    found.push(...resource.actions);
    for (const child of resource.children) visit(child);
  };
  for (const resource of cluster.resources) visit(resource);
  found.push(...cluster.singletons.values());
  return found;
}

/** Merges an action's orderings that have the same predecessor. */
function mergeRelations(action: Action): void {
  if (action.before.length < 2) return;
  const merged = new Map<Action, Relation>();
  for (const relation of action.before) {
    const earlier = merged.get(relation.action);
    if (earlier) earlier.flags |= relation.flags;
    else merged.set(relation.action, { ...relation });
  }
  action.before = [...merged.values()].sort((left, right) => left.action.index - right.action.index);
}

/** Updates the flags of clone pseudo-actions, and creates their notify operations. */
function settle(cluster: Cluster, resource: Resource): void {
  if (resource.kind === 'clone') {
    for (const action of resource.actions) flagsOf(action, null);
  }
  addNotifyOperations(cluster, resource);
  for (const child of resource.children) settle(cluster, child);
}

export function emitGraph(cluster: Cluster): TransitionGraph {
  for (const resource of cluster.resources) settle(cluster, resource);
  const chosen = inOrder(cluster).filter((action) => {
    mergeRelations(action);
    action.inGraph = isInGraph(action);
    return action.inGraph;
  });
  const ids = uniqueIds(chosen);
  const orders = ordersAmong(chosen);
  const kept = new Set(breakLoops(chosen.length, orders));
  const edgeOf = ({ first, then }: Pair): GraphEdge => ({ first: ids[first] as string, then: ids[then] as string });
  return {
    actions: chosen.map((action, place) => describe(cluster, action, ids[place] as string)),
    edges: [...kept].map(edgeOf),
    leftOut: orders.filter((order) => !kept.has(order)).map(edgeOf),
  };
}

/** True if the ordering only makes an action wait for capacity to be freed on a node. */
const waitsForRoom = ({ flags, action }: Relation): boolean =>
  flags === ORDER.ifOnSameNodeOrTarget && action.resource === null;

/** True if the opposite order would do as well. */
const onlySerializes = ({ flags }: Relation): boolean => flags === (ORDER.ordered | ORDER.serialize);

/** Returns a unique ID for each action, by index. A duplicate ID gets a numeric suffix, such as `web_start_0@n1#1`. */
function uniqueIds(actions: readonly Action[]): readonly string[] {
  const used = new Map<string, number>();
  return actions.map((action) => {
    const base = idOf(action);
    const times = used.get(base) ?? 0;
    used.set(base, times + 1);
    return times === 0 ? base : `${base}#${times}`;
  });
}

/**
 * True if the ordering is guaranteed, or prevents a resource from becoming multiple-active: stop before start, or
 * fencing before recovery.
 */
const isVital = ({ action: first, flags }: Relation, then: Action): boolean =>
  (flags & ORDER.guaranteed) !== 0 ||
  (first.resource !== null && first.resource === then.resource) ||
  first.task === 'stonith';

/** Returns the effective orderings among the selected actions, as pairs of indexes. */
function ordersAmong(actions: readonly Action[]): readonly Pair[] {
  const places = new Map(actions.map((action, place) => [action, place] as const));
  const hasInFlight = actions.some((action) => action.inFlight);
  const pairs: Pair[] = [];
  actions.forEach((action, then) => {
    // An in-flight action has already started, so it has no prerequisites.
    if (action.inFlight) return;
    for (const relation of action.before) {
      const first = places.get(relation.action);
      if (first === undefined || !isOrderingEffective(action, relation)) continue;
      const yields = waitsForRoom(relation) || waitsForMigrated(relation) || onlySerializes(relation);
      pairs.push({ first, then, yields, vital: isVital(relation, action) });
    }
    if (!hasInFlight) return;
    for (const inFlight of inFlightPredecessors(action)) {
      const first = places.get(inFlight);
      if (first !== undefined) pairs.push({ first, then });
    }
  });
  return pairs;
}

function idOf(action: Action): string {
  if (action.task === 'stonith' && !has(action, ACTION.pseudo)) return `fence_${action.role}@${action.node?.name}`;
  if (action.task === 'cancel')
    return `${action.resource?.id}_cancel-${action.cancelsTask}_${action.intervalMs}@${action.node?.name}`;
  if (action.task === 'do_shutdown') return `shutdown@${action.node?.name}`;
  return action.node ? `${action.key}@${action.node.name}` : action.key;
}

const KINDS = new Map<string, ActionKind>(
  Object.entries({
    start: 'start',
    stop: 'stop',
    promote: 'promote',
    demote: 'demote',
    notify: 'notify',
    migrate_to: 'migrateTo',
    migrate_from: 'migrateFrom',
    'reload-agent': 'reload',
    cancel: 'cancel',
    stonith: 'fence',
    clear_failcount: 'clearFailCount',
    lrm_delete: 'deleteHistory',
    delete: 'deleteHistory',
    do_shutdown: 'shutdown',
  }),
);

function kindOf(action: Action): ActionKind {
  if (has(action, ACTION.pseudo)) return 'pseudo';
  if (action.task === 'monitor') return action.intervalMs === 0 ? 'probe' : 'monitor';
  return KINDS.get(action.task) ?? 'monitor';
}

function timeoutOf(cluster: Cluster, action: Action): number {
  const { options, operationDefaults } = cluster.model;
  if (action.task === 'stonith') return options.fencingTimeoutMs;
  const resource = action.resource;
  if (!resource) return options.defaultOperationTimeoutMs;
  const settings = settingsOf(resource, action.cancelsTask ?? action.task, action.intervalMs);
  return settings?.timeoutMs ?? operationDefaults?.timeoutMs ?? options.defaultOperationTimeoutMs;
}

/**
 * Returns the name under which the node's history records the resource or, if there is none, the ID without an instance
 * number.
 */
function recordedName(cluster: Cluster, resource: Resource, node: Node | null): string {
  if (resource.unique || resource.kind !== 'primitive') return resource.id;
  const onRecord = node ? cluster.history.get(node.name) : undefined;
  const names = [resource.historyName, resource.id].filter((name) => name !== null && onRecord?.has(name) === true);
  return names[0] ?? resource.baseId;
}

function describe(cluster: Cluster, action: Action, id: string): GraphAction {
  const kind = kindOf(action);
  const { resource, node } = action;
  const isOperation = resource !== null && node !== null && kind !== 'pseudo';
  const settings = resource ? settingsOf(resource, action.cancelsTask ?? action.task, action.intervalMs) : null;
  const operation = kind === 'fence' ? (action.role ?? 'reboot') : (action.cancelsTask ?? action.task);
  const carriesDigest = isOperation && ['start', 'monitor', 'promote', 'probe', 'migrateFrom', 'reload'].includes(kind);
  return {
    id,
    kind,
    operation,
    resource: resource?.id ?? null,
    recordedAs: resource ? recordedName(cluster, resource, node) : null,
    node: node?.name ?? null,
    intervalMs: action.intervalMs,
    timeoutMs: timeoutOf(cluster, action),
    expectedExitCode: action.expectedExitCode,
    notify: action.notify ? { type: action.notify.type, operation: action.notify.operation } : null,
    migrateSource: action.migrateSource?.name ?? null,
    migrateTarget: action.migrateTarget?.name ?? null,
    parameters: isOperation ? { ...parametersOn(cluster, resource, node), ...settings?.parameters } : {},
    meta: isOperation ? { ...resource.meta, ...settings?.meta } : {},
    digests: carriesDigest ? digestsFor(cluster, resource, node, action.task, action.intervalMs) : null,
    inFlight: action.inFlight,
    failureIgnored: kind === 'notify',
    reason: action.reason,
  };
}

/**
 * Returns the in-flight operations that precede `then` through pseudo-actions that are not in the graph.
 *
 * An action ordered after a group or clone waits for its pseudo-action (`group_running_0`), which waits for each
 * member. If all members are running except one whose start is in flight, the group needs no further actions. The
 * pseudo-action is then omitted, which would lose the dependency on that start.
 */
function inFlightPredecessors(then: Action): readonly Action[] {
  const found = new Set<Action>();
  const seen = new Set<Action>();
  const open: Action[] = omittedPseudoActionsBefore(then);
  for (let marker = open.pop(); marker; marker = open.pop()) {
    if (seen.has(marker)) continue;
    seen.add(marker);
    for (const { action, flags } of marker.before) {
      if (flags !== ORDER.none && action.inFlight && action !== then) found.add(action);
    }
    open.push(...omittedPseudoActionsBefore(marker));
  }
  return [...found].sort((left, right) => left.index - right.index);
}

const omittedPseudoActionsBefore = (then: Action): Action[] =>
  then.before
    .filter(({ action, flags }) => flags !== ORDER.none && has(action, ACTION.pseudo) && !action.inGraph)
    .map(({ action }) => action);
