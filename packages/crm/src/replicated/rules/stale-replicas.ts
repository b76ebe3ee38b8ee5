/**
 * Finds the bans that are all that keeps a stale replica from being promoted.
 *
 * A replica that failures keep stopped misses the writes of its primary. While the primary runs, the replica catches up when
 * it starts. Without the primary it would be promoted instead, and the returning primary would copy its older data. So only
 * an operator's confirmation, or a `failure-timeout` that an operator has set, ends such a ban.
 */

import {
  allowsRetry,
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
  placesOf,
  primitiveOf,
  SCORE_INFINITY,
  serviceLayout,
  withoutNumber,
} from '@nyx/config';
import { memoized } from '@nyx/foundation';
import { isHardError, ON_FAIL_POLICIES } from '@nyx/scheduler/replay';
import { bansIn } from '../state/agent-attributes.ts';
import { type ClusterState, type ConfiguredState, findNode, isNodeOnline } from '../state/cluster-state.ts';
import { cleanUpInstances, hasFailedStop } from '../state/failures.ts';
import { findInstance, type Instance, instancesOf, sendEvent } from '../state/instance.ts';
import { effectiveOverrides, maintenanceOf } from '../state/overrides.ts';
import { onFailOf } from './operation-settings.ts';
import { isBanned } from './waivers.ts';

export interface StaleReplica {
  /** The promotable primitive. */
  readonly resource: string;
  readonly node: string;
  /** The node on which it was last promoted. `null` if that node has been removed, or there were several. */
  readonly lastPrimary: string | null;
  /** The primitive whose failures or ban on `node` keep the replica stopped: itself, or one that it needs. */
  readonly heldBy: string;
  /** The instance that has those failures. `null` for a ban that an agent has set. */
  readonly failed: Instance | null;
}

/** Returns the promotable primitives whose replicas can become stale. */
const replicasWithoutRetry = memoized((configuration: ClusterConfiguration) =>
  placedPrimitives(configuration).filter((placed) => placed.clone?.promotion && !allowsRetry(configuration, placed)),
);

/** Returns their instances that were promoted when their role was last known. */
export const primariesOf = ({ state, configuration }: ConfiguredState): readonly Instance[] =>
  replicasWithoutRetry(configuration).flatMap((placed) =>
    instancesOf(state, namesInState(configuration, placed)).filter(({ wasPromoted }) => wasPromoted),
  );

/** Whether the instance is monitored as promoted, and the DC's plan leaves it so. */
function isSteadyPrimary({ state, configuration }: ConfiguredState, placed: PlacedPrimitive, instance: Instance) {
  const node = findNode(state, instance.node);
  return (
    (instance.state === 'promoted' || (instance.wasPromoted && instance.isRechecked)) &&
    !instance.mayEnd &&
    node?.condition === 'online' &&
    // After a blackout, the state on disk shows the primary's node as online until its own arrival is applied.
    !node.uncertain &&
    !maintenanceOf(effectiveOverrides(state, configuration), placed, instance.node)
  );
}

/** Returns the primitive, and those that cannot run without it. */
function withDependents(configuration: ClusterConfiguration, id: string): ReadonlySet<string> {
  const found = new Set([id]);
  for (const each of found)
    for (const { dependent } of serviceLayout(configuration).neededBy.get(each) ?? []) found.add(dependent);
  return found;
}

/** The failures or the ban of a primitive on a node, with the primitives that they keep off that node. */
interface Obstacle extends Pick<StaleReplica, 'node' | 'heldBy' | 'failed'> {
  readonly stops: ReadonlySet<string> | 'all';
}

/** Returns the `on-fail` policies in effect that only a cleanup ends. */
const lastingPolicies = (configuration: ClusterConfiguration, { resource, failures, history }: Instance) =>
  failures.flatMap(({ count, latest, predatesProbe }) => {
    const isInEffect = count > 0 && (predatesProbe || history.some(({ callId }) => callId === latest.callId));
    const policy = isInEffect && onFailOf(configuration, resource, latest);
    return policy && ON_FAIL_POLICIES[policy].survivesProbe ? policy : [];
  });

function obstaclesIn({ state, configuration }: ConfiguredState): readonly Obstacle[] {
  const failures = state.instances.flatMap((failed): readonly Obstacle[] => {
    const base = { node: failed.node, heldBy: withoutNumber(failed.resource), failed };
    const policies = lastingPolicies(configuration, failed);
    if (policies.includes('standby')) return [{ ...base, stops: 'all' }];
    const isWaived = failed.failures.length > 0 && failed.failures.every((each) => each.isWaived);
    const keepsStopped = (isBanned(configuration, failed) && !isWaived) || hasFailedStop(failed) || policies.length > 0;
    return keepsStopped ? [{ ...base, stops: withDependents(configuration, base.heldBy) }] : [];
  });
  const bans = bansIn(state.agentAttributes).map(({ node, resource }) => ({
    node,
    heldBy: resource,
    failed: null,
    stops: withDependents(configuration, resource),
  }));
  return [...failures, ...bans];
}

/** Returns one entry for each stale replica and each primitive that holds it back. A clone that was never promoted has none. */
export const staleReplicas = (view: ConfiguredState): readonly StaleReplica[] =>
  heldReplicas(view, (placed, instance) => isSteadyPrimary(view, placed, instance));

/** Returns the replicas that are held back, of the clones in which no instance `isCurrent`. */
function heldReplicas(
  view: ConfiguredState,
  isCurrent: (placed: PlacedPrimitive, instance: Instance) => boolean,
): readonly StaleReplica[] {
  const { state, configuration } = view;
  const orphaned = replicasWithoutRetry(configuration).flatMap((placed) =>
    namesInState(configuration, placed).filter(
      (name) =>
        state.lastPromoted[name] !== undefined && !instancesOf(state, [name]).some((each) => isCurrent(placed, each)),
    ),
  );
  // Pacemaker decides on the promotions of an observer.
  if (orphaned.length === 0 || configuration.observing) return [];
  const obstacles = obstaclesIn(view);
  return orphaned.flatMap((name) => {
    const resource = withoutNumber(name);
    const last = configuration.nodes.find((node) => node.name === state.lastPromoted[name]);
    const lastPrimary = last && placesOf(configuration, name)?.promoted === 1 ? last.name : null;
    return obstacles.flatMap(({ node, heldBy, failed, stops }) => {
      const isReplicating = heldBy !== resource && findInstance(state, name, node)?.state === 'started';
      const isHeld = node !== lastPrimary && !isReplicating && (stops === 'all' || stops.has(resource));
      return isHeld ? { resource, node, lastPrimary, heldBy, failed } : [];
    });
  });
}

/** Returns the first of the replicas that a cleanup would release. `null` stands for all resources, or all nodes. */
export function releasedByCleanup(
  configuration: ClusterConfiguration,
  stale: readonly StaleReplica[],
  { resource, node }: { readonly resource: string | null; readonly node: string | null },
): StaleReplica | undefined {
  return stale.find((each) => {
    const { group, clone } = primitiveOf(configuration, each.heldBy) ?? {};
    return (node ?? each.node) === each.node && [null, each.heldBy, group, clone?.id].includes(resource);
  });
}

/** Returns the instances whose failures hold back a stale replica. */
export const holdersOfStaleReplicas = (view: ConfiguredState): ReadonlySet<Instance> =>
  new Set(staleReplicas(view).flatMap(({ failed }) => failed ?? []));

/** Cleans up as the side effect of something else. The `holders` are probed again too, but keep their failures. */
export function cleanUpInPassing(
  state: ClusterState,
  instances: readonly Instance[],
  holders: ReadonlySet<Instance>,
): void {
  cleanUpInstances(
    state,
    instances.filter((each) => !holders.has(each)),
  );
  for (const instance of instances.filter((each) => holders.has(each) && isNodeOnline(state, each.node))) {
    // The probe discards the history, and with it the ban of a hard error.
    instance.failures = instance.failures.map((each) =>
      isHardError(each.latest) ? { ...each, count: SCORE_INFINITY } : each,
    );
    sendEvent(instance, 'REPROBE');
  }
}

/**
 * Cleans up after a change that may also end a primary. Only the plans that follow show whether it does, so the failures
 * that hold back a replica stay until {@link resumeCleanups}.
 */
export function cleanUpAfterChange(view: ConfiguredState, instances: readonly Instance[]): void {
  const holders = new Set(heldReplicas(view, () => false).flatMap(({ failed }) => failed ?? []));
  cleanUpInPassing(view.state, instances, holders);
  for (const instance of instances) if (holders.has(instance)) instance.awaitsPrimary = true;
}

/** Completes the cleanups that have waited for a steady primary, when no work is left. Returns whether there were any. */
export function resumeCleanups(view: ConfiguredState): boolean {
  const waiting = view.state.instances.filter(({ awaitsPrimary }) => awaitsPrimary);
  if (waiting.length === 0) return false;
  const holders = holdersOfStaleReplicas(view);
  const released = waiting.filter((each) => !holders.has(each));
  cleanUpInstances(view.state, released);
  return released.length > 0;
}
