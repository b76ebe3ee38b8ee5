/**
 * Determines where resources are active. It uses the scheduler's interpretation of the replicated state, so that
 * `status`, moves and commands agree with plans.
 */

import { type ClusterConfiguration, primitiveOf } from '@nyx/config';
import type { ClusterModel, ResourceActivity } from '@nyx/scheduler';
import { resourceActivity } from '@nyx/scheduler/replay';
import type { ClusterState } from '../state/cluster-state.ts';
import type { WallClock } from '../state/writer.ts';
import { withoutDrainingNodes } from './draining.ts';
import { wholeModel } from './whole-model.ts';

/** The current activity of a configured primitive and all its instances. */
export interface PrimitiveActivity {
  readonly id: string;
  /** Never empty. A primitive outside a clone has one instance. */
  readonly instances: readonly ResourceActivity[];
  /** The nodes where an instance is active, even if it has failed. */
  readonly activeOn: readonly string[];
  readonly promotedOn: readonly string[];
}

/**
 * Returns the activity of every configured primitive, by id. The time decides failure expiry and time-based settings. It
 * computes no plan, so an instance that only a plan would pin or block counts as managed.
 */
export function activityOf(
  state: ClusterState,
  configuration: ClusterConfiguration,
  { epochMs, utcOffsetMs = 0 }: WallClock,
): ReadonlyMap<string, PrimitiveActivity> {
  // Members can have different time zone data, so the offset from the message replaces the name of the zone.
  const model = { ...wholeModel({ state, configuration, epochMs, quorate: true }), timeZone: utcOffsetMs };
  return activityIn(withoutDrainingNodes(state, model), configuration);
}

/** Like `activityOf`, but reads an existing model of the configuration. */
export function activityIn(
  model: ClusterModel,
  configuration: ClusterConfiguration,
): ReadonlyMap<string, PrimitiveActivity> {
  const instances = Map.groupBy(
    resourceActivity(model),
    ({ resource }) => primitiveOf(configuration, resource)?.primitive.id ?? resource,
  );
  return new Map(
    [...instances].map(([id, all]) => {
      const activeOn = [...new Set(all.flatMap((each) => each.activeOn))];
      const promotedOn = all.flatMap((each) => (each.role === 'Promoted' ? each.activeOn : []));
      return [id, { id, instances: all, activeOn, promotedOn }];
    }),
  );
}

/** Returns the ids of the managed, or the unmanaged, primitives that are active on any of `nodes`. */
export const primitivesActiveOn = (
  activities: ReadonlyMap<string, PrimitiveActivity>,
  nodes: readonly string[],
  kind: 'managed' | 'unmanaged',
): readonly string[] =>
  [...activities.values()]
    .filter(({ instances }) =>
      instances.some(
        (each) => each.managed === (kind === 'managed') && each.activeOn.some((name) => nodes.includes(name)),
      ),
    )
    .map(({ id }) => id);
