/** Finds the resources that would stop without starting elsewhere, for the warnings about `standby` and failover. */

import { type ClusterConfiguration, primitiveOf } from '@nyx/config';
import type { Schedule } from '@nyx/scheduler';

/** The ids of the affected primitives. */
export interface EndedResources {
  readonly stopped: readonly string[];
  /** Primitives that keep running but are no longer promoted on any node. */
  readonly demoted: readonly string[];
}

/**
 * Returns the primitives that run or are promoted on one of `nodes` in the plan `now`, but on no node after the plan
 * `then`. The two may be the same plan. A clone counts as stopped only if none of its instances remains.
 */
export function endedResources(
  now: Schedule,
  then: Schedule,
  nodes: ReadonlySet<string>,
  configuration: ClusterConfiguration,
): EndedResources {
  const instancesIn = ({ assignment }: Schedule) =>
    Map.groupBy(assignment.resources, ({ resource }) => primitiveOf(configuration, resource)?.primitive.id ?? resource);
  const later = instancesIn(then);
  const stopped: string[] = [];
  const demoted: string[] = [];
  for (const [id, instances] of instancesIn(now)) {
    const running = instances.filter(({ currentNodes }) => currentNodes.some((node) => nodes.has(node)));
    const next = later.get(id) ?? [];
    if (running.length > 0 && next.every(({ nextNode }) => nextNode === null)) stopped.push(id);
    else if (
      running.some(({ currentRole }) => currentRole === 'Promoted') &&
      next.every(({ nextRole }) => nextRole !== 'Promoted')
    ) {
      demoted.push(id);
    }
  }
  return { stopped, demoted };
}
