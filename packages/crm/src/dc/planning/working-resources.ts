/** Finds the resources that a retry must not interrupt. In doubt, a service counts as working. */

import { namesInState, type PlacedPrimitive, placedPrimitives, serviceLayout } from '@nyx/config';
import type { ClusterModel } from '@nyx/scheduler';
import { activityIn } from '../../replicated/model/activity.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { instancesOf } from '../../replicated/state/instance.ts';
import { mayRun } from '../../replicated/state/instance-queries.ts';
import { effectiveOverrides, maintenanceOf, stopOf } from '../../replicated/state/overrides.ts';
import { probeResultOf } from '../../replicated/state/probe-results.ts';

/** Returns the top-level resources of the services that clients may be using. */
export function workingResources(view: ConfiguredState, model: ClusterModel): ReadonlySet<string> {
  const { state, configuration } = view;
  const { services, members } = serviceLayout(configuration);
  const activities = activityIn(model, configuration);
  const overrides = effectiveOverrides(state, configuration);
  const stopped = stoppedOnPurpose(view);
  const mayServe = (placed: PlacedPrimitive): boolean => {
    const mustBePromoted = placed.clone?.promotion != null && placed.meta.targetRole === 'Started';
    const isHealthy = activities
      .get(placed.primitive.id)
      ?.instances.some(
        ({ activeOn, role, failure }) =>
          activeOn.length > 0 && (failure === null || failure.ignored) && (!mustBePromoted || role === 'Promoted'),
      );
    const awaitsProbe = instancesOf(state, namesInState(configuration, placed)).some(
      (each) => each.state === 'unknown' && mayRun(each),
    );
    return isHealthy || awaitsProbe || Boolean(maintenanceOf(overrides, placed, null));
  };
  const isWorking = (id: string): boolean => {
    const all = members.get(id) ?? [];
    if (!all.some(({ primitive }) => activities.get(primitive.id)?.activeOn.length) && !all.some(mayServe))
      return false;
    const needed = all.filter(({ primitive, meta }) => meta.critical && !stopped.has(primitive.id));
    return needed.every(mayServe) || probeResultOf(state, id) === 'answered';
  };
  return new Set(services.flatMap(({ id, parts }) => (isWorking(id) ? parts : [])));
}

/** Returns the primitives that are kept stopped, and those that need one of them. */
function stoppedOnPurpose({ state, configuration }: ConfiguredState): ReadonlySet<string> {
  const stopped = new Set<string>(
    placedPrimitives(configuration)
      .filter((placed) => placed.meta.targetRole === 'Stopped' || stopOf(state.committed.overrides, placed))
      .map(({ primitive }) => primitive.id),
  );
  const { neededBy } = serviceLayout(configuration);
  for (const id of stopped) for (const { dependent } of neededBy.get(id) ?? []) stopped.add(dependent);
  return stopped;
}
