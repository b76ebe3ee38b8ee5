/** Maps a configured resource ID to the primitives and instances that represent it in a plan. */
import type { ClusterModel } from '../model/cluster-model.ts';
import { configuredTree } from '../model/resource-tree.ts';
import type { Schedule } from '../plan/schedule.ts';
import { stripInstance } from '../state/names.ts';

/** Returns the plan's IDs for the primitives and instances that make up a resource. Empty if there are none. */
export type Members = (plan: Schedule, resource: string) => ReadonlySet<string>;

/**
 * Returns a function that maps a resource ID to the primitives and clone instances that make it up. An instance ID such
 * as `web:1` maps to just that instance.
 */
export function membersIn(model: ClusterModel): Members {
  const below = new Map<string, ReadonlySet<string>>();
  for (const resource of model.resources.flatMap(configuredTree)) {
    below.set(resource.id, new Set(configuredTree(resource).map(({ id }) => id)));
  }
  return (plan, asked) => {
    const ids = below.get(asked);
    const belongs = ({ resource, top }: Schedule['assignment']['resources'][number]): boolean =>
      resource === asked || top === asked || (ids?.has(stripInstance(resource)) ?? false);
    return new Set(plan.assignment.resources.filter(belongs).map(({ resource }) => resource));
  };
}
