/**
 * Finds what relies on a retry that has not succeeded yet. Such a start or promotion has failed on that node before, so no running
 * resource moves or gives way for it.
 */

import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { DecisionOrder } from './decision-order.ts';
import { isNeed } from './links.ts';
import type { Placeable } from './placeable.ts';

/** For each placeable and node name, a retried primitive that the placeable contains or needs there. */
export type Retries = ReadonlyMap<Placeable, ReadonlyMap<string, string>>;

export function retriesOf({ attempts = [] }: ClusterModel, { placeables, links }: DecisionOrder): Retries {
  const retries = new Map<Placeable, ReadonlyMap<string, string>>();
  const attemptsOf = Map.groupBy(attempts, ({ resource }) => stripInstance(resource));
  // Primaries come first, so one pass reaches all dependents.
  const hasAny = attempts.length > 0 || placeables.some(({ promotes }) => promotes?.retriedOn.length);
  for (const placeable of hasAny ? placeables : []) {
    const { parts } = placeable.promotes?.clone ?? placeable;
    const own = parts.flatMap(({ id }) =>
      (attemptsOf.get(id) ?? [])
        .filter(({ operation }) => operation === (placeable.promotes ? 'promote' : 'start'))
        .map(({ node }) => [node, id] as const),
    );
    for (const { name } of placeable.promotes?.retriedOn ?? []) own.push([name, parts[0]?.id ?? placeable.id]);
    const needed = links
      .toPrimaries(placeable)
      .filter(isNeed)
      .flatMap(({ primary }) => [...(retries.get(primary) ?? [])]);
    if (own.length + needed.length > 0) retries.set(placeable, new Map([...needed, ...own]));
  }
  return retries;
}
