/** What ends and is begun nowhere else: what `standby` warns of, and what no other node could take over. */
import type { Schedule } from '@nyx/scheduler';
import { type ClusterConfiguration, primitiveOf } from '../../configuration/index.ts';

/** Ids of primitives. */
export interface EndedResources {
  readonly stopped: readonly string[];
  /** They run on, and are promoted nowhere. */
  readonly demoted: readonly string[];
}

/**
 * What runs on one of `nodes` by the plan `now`, and nowhere by the plan `then`; both may be the same. An instance of a clone ends with its
 * node, and others go on.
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
