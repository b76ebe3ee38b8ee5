/** Keeps routine commands and the addition of a resource from looking like a fault. No decision may depend on this. */

import { namesInState, type PlacedPrimitive } from '@nyx/config';
import type { ClusterModel } from '@nyx/scheduler';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { activityIn, type PrimitiveActivity } from '../replicated/model/activity.ts';
import { assumingUnchanged } from '../replicated/model/instance-model.ts';
import { findEntry, reportingOf, seqAt } from '../replicated/reporting/journal.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { instancesOf } from '../replicated/state/instance.ts';
import { isSuspected } from '../replicated/state/instance-queries.ts';

/**
 * Like `activityIn`, but an instance that awaits its probe keeps its last role if it was healthy until a cleanup, or if
 * its node is offline and cannot be probed.
 */
export function reportedActivity(
  { state, configuration }: ConfiguredState,
  model: ClusterModel,
): ReadonlyMap<string, PrimitiveActivity> {
  const assumed = state.instances.filter(
    (instance) => instance.isRechecked || (isSuspected(instance) && !isNodeOnline(state, instance.node)),
  );
  return activityIn(assumed.length === 0 ? model : assumingUnchanged(model, state, assumed), configuration);
}

/**
 * Whether the primitive was just added, and has not yet failed or reached its role: on `node`, or without it, on any
 * node. This ends when the cluster settles, so a resource that cannot start is reported.
 */
export function awaitsFirstStart(
  { state, configuration }: ConfiguredState,
  placed: PlacedPrimitive,
  node?: string,
): boolean {
  if (!reportingOf(state).work.added.includes(placed.primitive.id)) return false;
  const names = namesInState(configuration, placed);
  const own = instancesOf(state, names).filter((each) => each.node === (node ?? each.node));
  if (own.some(({ failures }) => failures.length > 0)) return false;
  if (node !== undefined) return own.every(({ history }) => history.every(({ operation }) => operation !== 'start'));
  const places = placed.clone?.promotion ? state.lastPromoted : state.lastNode;
  return names.every((name) => places[name] === undefined);
}

/** Whether all members of a top-level resource were just added. It then has no clients yet. */
export const isNewResource = ({ state }: ConfiguredState, members: readonly PlacedPrimitive[]): boolean =>
  members.every(({ primitive }) => reportingOf(state).work.added.includes(primitive.id));

/** Returns the command after which the cluster is probing its resources, if it has no other work and misses no node. */
export function routineProbing(state: ClusterState): 'cleanup' | 'maintenance-off' | null {
  const { changes } = reportingOf(state).work;
  const isAwaited = state.nodes.some((node) => !isOnline(node) && node.condition !== 'fenced');
  if (state.settled || changes.length > 0 || isAwaited) return null;
  const code = findEntry(state, seqAt(state, 'trigger'))?.code;
  if (code === 'failures-cleared') return 'cleanup';
  return code === 'maintenance-ended' ? 'maintenance-off' : null;
}

/** Whether the cluster is carrying out a request to start one of these primitives. */
export function isStartRequested(state: ClusterState, primitives: readonly string[]): boolean {
  const trigger = findEntry(state, seqAt(state, 'trigger'));
  return trigger?.code === 'start-requested' && primitives.some((id) => id === trigger.parameters.resource);
}
