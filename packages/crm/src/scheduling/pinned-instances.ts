/**
 * Keeps healthy resources in place while an unmanaged resource on the same node depends on them.
 *
 * The scheduler skips the stop of an unmanaged resource, and goes on to stop the resources that it is ordered after. A
 * standby would then demote DRBD under a mounted file system. That fails, and a failed stop gets the node fenced.
 */

import {
  nameInState,
  type PlacedPrimitive,
  placedPrimitives,
  primitiveOf,
  stoppingBefore,
  weakRequirementOf,
} from '@nyx/config';
import { type ClusterModel, type SummaryEntry, schedule } from '@nyx/scheduler';
import type { ClusterState, ConfiguredState } from '../replicated/state/cluster-state.ts';
import type { Instance } from '../replicated/state/instance.ts';
import { mayRun, mayRunOn } from '../replicated/state/instance-queries.ts';
import { unmanagedBy } from '../replicated/state/overrides.ts';

type Pin = NonNullable<ClusterModel['pinned']>[number];

const KEEPS_RUNNING: readonly SummaryEntry['verb'][] = ['Start', 'Promote'];

/** Returns the model in which each instance is pinned that would be stopped or demoted under an unmanaged resource. */
export function withPinnedInstances(cluster: ConfiguredState, model: ClusterModel): ClusterModel {
  const { configuration } = cluster;
  // Without quorum, a resource may stay only if the other nodes must fence this one before they take it over.
  const mayStay = ({ resource }: Pin): boolean =>
    model.quorate || (configuration.fencing.enabled && weakRequirementOf(configuration, resource) === null);
  return withPins(cluster, model, neededByUnmanaged(cluster).filter(mayStay));
}

/** Pins those of `needed` that the plan would stop. A pinned instance can displace another one, so this repeats. */
function withPins(cluster: ConfiguredState, model: ClusterModel, needed: readonly Pin[]): ClusterModel {
  if (needed.length === 0) return model;
  // The summary also has the changes that the unmanaged resource blocks. They would stop the dependents after it in vain.
  const { summary } = schedule(model);
  const pinned = needed.filter((pin) =>
    summary.some(
      ({ verb, resource, fromNode }) =>
        !KEEPS_RUNNING.includes(verb) &&
        fromNode === pin.node &&
        nameInState(cluster.configuration, resource ?? '') === pin.resource,
    ),
  );
  if (pinned.length === 0) return model;
  const others = needed.filter((pin) => !pinned.includes(pin));
  return withPins(cluster, { ...model, pinned: [...(model.pinned ?? []), ...pinned] }, others);
}

function neededByUnmanaged({ state, configuration }: ConfiguredState): readonly Pin[] {
  const hasMaintenance = state.committed.overrides.some(({ kind }) => kind === 'maintenance');
  const all = placedPrimitives(configuration);
  if (!hasMaintenance && all.every(({ meta }) => meta.isManaged && !meta.maintenance)) return [];
  const unmanaged = new Set<string>(
    all
      .filter((placed) => unmanagedBy(state, configuration, placed, null) !== null)
      .map(({ primitive }) => primitive.id),
  );
  if (unmanaged.size === 0) return [];
  const constraints = configuration.constraints.filter(
    (each) => each.kind === 'order' && each.strictness === 'mandatory',
  );
  const dependentsOf = stoppingBefore({ ...configuration, constraints });
  return state.instances.flatMap((instance) => {
    const { resource, node } = instance;
    const placed = primitiveOf(configuration, resource);
    if (!placed || unmanaged.has(placed.primitive.id)) return [];
    const dependents = dependentsOf(placed.primitive.id).filter((id) => unmanaged.has(id));
    if (dependents.length === 0 || !isServing(state, placed, instance)) return [];
    const running = mayRunOn(state, node).map((name) => primitiveOf(configuration, name)?.primitive.id);
    const dependent = dependents.find((id) => running.some((each) => each === id));
    return dependent === undefined ? [] : [{ resource, node, dependent }];
  });
}

/** Whether the instance is healthy. A failed or multiple-active resource is recovered as usual. */
function isServing({ instances }: ClusterState, { clone }: PlacedPrimitive, instance: Instance): boolean {
  const all = instances.filter(({ resource }) => resource === instance.resource);
  if (clone?.promotion) {
    const promoted = all.filter(({ state }) => state === 'promoted');
    return promoted.includes(instance) && promoted.length <= clone.promotion.maximum;
  }
  return instance.state === 'started' && (clone?.unique === false || all.filter(mayRun).length === 1);
}
