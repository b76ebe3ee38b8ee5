/**
 * Computes the resource locations that are reported to the requester of a command. They are computed before the command
 * takes effect, and again after the resulting actions have finished.
 *
 * A resource's state may be reset to unknown so that it is probed again. Until the probe finishes, the resource counts
 * as running where it was started, because it has not been stopped.
 */

import { type ClusterConfiguration, namesInState, type PlacedPrimitive, placedPrimitives } from '@nyx/config';
import { activityOf, type PrimitiveActivity } from '../../model/activity.ts';
import { type ClusterState, findBlocked, onlineNames } from '../../state/cluster-state.ts';
import { instancesOf } from '../../state/instance.ts';
import { mayRunAt, stateOf } from '../../state/instance-queries.ts';
import { isKeptStopped, unmanagedBy } from '../../state/overrides.ts';
import type { WallClock } from '../../state/writer.ts';
import type { ApplyContext, IdleReason, ResourceLocation, ResourceLocations } from '../context.ts';

/** Returns the resource locations before a command takes effect, or `null` if there is no configuration. */
export const locationsBeforeCommand = ({ state, configuration, writer }: ApplyContext): ResourceLocations | null =>
  configuration && locationsIn(state, configuration, writer);

/** Returns the location of every configured primitive. `clock` is as for {@link activityOf}. */
export function locationsIn(
  state: ClusterState,
  configuration: ClusterConfiguration,
  clock: WallClock,
): ResourceLocations {
  const activities = activityOf(state, configuration, clock);
  const of = new Map(
    placedPrimitives(configuration).map((placed): [string, ResourceLocation] => {
      const { id } = placed.primitive;
      return [id, resourceLocationOf(state, configuration, placed, activities.get(id))];
    }),
  );
  return { configuration, of };
}

function resourceLocationOf(
  state: ClusterState,
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
  { activeOn = [], promotedOn = [] }: Partial<PrimitiveActivity> = {},
): ResourceLocation {
  const names = namesInState(configuration, placed);
  const isForgotten = (name: string, node: string): boolean =>
    stateOf(state, name, node) === 'unknown' && mayRunAt(state, name, node);
  const present = onlineNames(state);
  const running = present.filter((node) => activeOn.includes(node) || names.some((name) => isForgotten(name, node)));
  const promoted = present.filter(
    (node) =>
      promotedOn.includes(node) || names.some((name) => isForgotten(name, node) && state.lastPromoted[name] === node),
  );
  const isPromotable = placed.clone?.promotion != null;
  const unreachableOn = (isPromotable ? promotedOn : activeOn).filter((node) => !present.includes(node));
  const isUp = (isPromotable ? promoted : running).length > 0;
  return {
    running,
    promoted,
    unreachableOn,
    idle: isUp ? null : unreachableOn.length > 0 ? 'unreachable' : idleReasonOf(state, configuration, placed),
    isBlocked: findBlocked(state, placed.primitive.id) !== undefined,
    hasFailed: hasFailed(state, names),
  };
}

function idleReasonOf(state: ClusterState, configuration: ClusterConfiguration, placed: PlacedPrimitive): IdleReason {
  if (isKeptStopped(state, placed)) return 'stopped';
  return unmanagedBy(state, configuration, placed, null) === null ? 'blocked' : 'unmanaged';
}

const hasFailed = (state: ClusterState, names: readonly string[]): boolean =>
  instancesOf(state, names).some(({ failures }) => failures.length > 0);

/** Returns the online nodes on which a resource that was removed from the configuration may still be running. */
export const nodesStillRunning = (
  state: ClusterState,
  before: ClusterConfiguration,
  placed: PlacedPrimitive,
): readonly string[] =>
  onlineNames(state).filter((node) => namesInState(before, placed).some((name) => mayRunAt(state, name, node)));

/**
 * Adjusts the locations from before a command: resources whose failures the command cleared no longer count as idle or
 * blocked. If they still cannot run, the requester then sees that as a result. `state` includes the command's effect.
 */
export function withoutRetried(before: ResourceLocations, state: ClusterState): ResourceLocations {
  const { configuration } = before;
  const of = placedPrimitives(configuration).flatMap((placed): [string, ResourceLocation][] => {
    const { id } = placed.primitive;
    const found = before.of.get(id);
    if (!found) return [];
    const isRetried = found.hasFailed && !hasFailed(state, namesInState(configuration, placed));
    return [[id, isRetried ? { ...found, idle: null, isBlocked: false } : found]];
  });
  return { configuration, of: new Map(of) };
}
