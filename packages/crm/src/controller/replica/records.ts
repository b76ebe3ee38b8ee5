/**
 * What is on record of operations in the replicated state, as far as it tells without the configuration: what may be running
 * where. Where something is active is the scheduler's to say: `planning/activity.ts`.
 */
import { type GraphAction, hasSurelyStopped, isSurelyUnpromoted, OCF, type OperationRecord } from '@nyx/scheduler';
import { type ClusterConfiguration, namesInState, placedPrimitives } from '../../configuration/index.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { startOf } from './starts.ts';

export const recordsOf = (state: ClusterState, resource: string, node: string): readonly OperationRecord[] =>
  state.history.find((entry) => entry.resource === resource && entry.node === node)?.operations ?? [];

/** Whether an operation makes something run, or run more, where it ran less before. */
export const makesRun = (kind: GraphAction['kind']): boolean =>
  kind === 'start' || kind === 'promote' || kind === 'migrateFrom';

/** Whether a resource may be running where these are its records. Of what has no record nothing was ever begun there. */
export const mayRun = (records: readonly OperationRecord[]): boolean =>
  records.length > 0 && !hasSurelyStopped(records);

/** Whether the last that was done with it there is a live migration that has taken it away. Its stop is still to come. */
export function hasSent(records: readonly OperationRecord[]): boolean {
  const last = records.findLast(({ intervalMs }) => intervalMs === 0);
  return last?.operation === 'migrate_to' && last.status === 'done' && last.exitCode === OCF.ok;
}

/** Whether it was seen to run, and not to stop or leave since. A probe that failed has not seen that. */
export const isRunning = (records: readonly OperationRecord[]): boolean =>
  mayRun(records) &&
  !hasSent(records) &&
  records.some(
    ({ operation, status, exitCode }) =>
      operation !== 'stop' && status === 'done' && (exitCode === OCF.ok || exitCode === OCF.promoted),
  );

/** Whether a resource may be running on a node: by its records there, or because it was started and they were forgotten since. */
export function mayRunAt(state: ClusterState, resource: string, node: string): boolean {
  const records = recordsOf(state, resource, node);
  return records.length > 0 ? mayRun(records) : startOf(state, resource, node) !== undefined;
}

/** Whether a resource may be promoted on a node. Without a record it may be whatever it was started for. */
export function mayBePromotedAt(state: ClusterState, resource: string, node: string): boolean {
  const records = recordsOf(state, resource, node);
  return records.length > 0 ? !isSurelyUnpromoted(records) : startOf(state, resource, node) !== undefined;
}

/** The resources that may run on a node, by what is recorded. */
export const mayRunOn = (state: ClusterState, node: string): readonly string[] =>
  [
    ...new Set(
      [...state.history, ...state.starts].filter((entry) => entry.node === node).map(({ resource }) => resource),
    ),
  ].filter((resource) => mayRunAt(state, resource, node));

/** Whether the latest word is that it was promoted there, or is to be. */
export const isPromoted = (records: readonly OperationRecord[]): boolean =>
  !isSurelyUnpromoted(records) &&
  records.some(({ operation, exitCode }) => operation === 'promote' || exitCode === OCF.promoted);

/**
 * What each node holds in the tie-break: how much runs or is promoted there and nowhere else, so that it would end with the node. Instances
 * that others have too are no loss, and a promoted one counts for more than an unpromoted one. Both sides count the same, because the records
 * are the same when they lose each other.
 */
export function holdings(state: ClusterState): ReadonlyMap<string, number> {
  const places = new Map<string, string[]>();
  const note = (what: string, node: string): void => {
    const known = places.get(what);
    if (known) known.push(node);
    else places.set(what, [node]);
  };
  const recorded = new Set<string>();
  for (const { resource, node, operations } of state.history) {
    if (operations.length > 0) recorded.add(`${resource} ${node}`);
    if (mayRun(operations)) note(resource, node);
    if (isPromoted(operations)) note(`promoted ${resource}`, node);
  }
  for (const { resource, node } of state.starts) if (!recorded.has(`${resource} ${node}`)) note(resource, node);
  const held = new Map<string, number>();
  for (const [node, ...others] of places.values()) {
    if (node !== undefined && others.length === 0) held.set(node, (held.get(node) ?? 0) + 1);
  }
  return held;
}

/** Whether a node may run something that must run once in the cluster, as far as is recorded. */
export function mayRunSomething(
  state: ClusterState,
  configuration: ClusterConfiguration | null,
  node: string,
): boolean {
  if (state.operations.some((each) => each.node === node || each.migration?.target === node)) return true;
  if (!configuration || mayRunOn(state, node).length > 0) return true;
  const stopped = new Set(state.history.filter((entry) => entry.node === node).map((entry) => entry.resource));
  return placedPrimitives(configuration)
    .flatMap((placed) => namesInState(configuration, placed))
    .some((resource) => !stopped.has(resource));
}

/** A node that plans and status are about. */
export interface KnownNode {
  readonly name: string;
  readonly id: number;
  readonly isConfigured: boolean;
}

/**
 * The configured nodes, and whoever else is there or may run something: such a node is given nothing, but what runs there is found out, and stopped.
 */
export function knownNodes(state: ClusterState, configuration: ClusterConfiguration): readonly KnownNode[] {
  const configured = configuration.nodes.map(({ name, id }) => ({ name: name as string, id: id as number }));
  const others = state.nodes.filter(
    (node) =>
      !configured.some(({ name }) => name === node.name) &&
      (node.condition === 'member' || mayRunOn(state, node.name).length > 0),
  );
  return [
    ...configured.map((node) => ({ ...node, isConfigured: true })),
    ...others.map(({ name, id }) => ({ name, id, isConfigured: false })),
  ];
}
