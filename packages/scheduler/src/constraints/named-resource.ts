/**
 * Resolves a resource ID in a constraint. The ID of a cloned primitive or group refers to the whole clone, because a
 * constraint cannot distinguish anonymous instances.
 */
import { type Cluster, type Resource, topOf } from '../state/cluster.ts';

/** Returns the resource with the given ID, or `null` if there is none. */
export function namedResource(cluster: Cluster, id: string): Resource | null {
  const named = cluster.byId.get(id);
  if (named) return named;
  const instance = cluster.byId.get(`${id}:0`);
  return instance && !instance.unique ? topOf(instance) : null;
}
