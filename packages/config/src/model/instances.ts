/**
 * Clone instances: how many exist, their names in the cluster state, and how many may be active at once.
 *
 * An instance of an anonymous clone is recorded under the resource's name. An instance of a unique clone has a number
 * appended (`web:1`) and counts as a separate resource that runs on at most one node.
 */
import type { CloneConfiguration, ClusterConfiguration } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitive } from './effective-meta.ts';

/** Returns the maximum number of instances of a clone. */
export const instanceCount = ({ nodes }: ClusterConfiguration, { instances }: CloneConfiguration): number =>
  instances ?? nodes.length;

/** True if the resource with this ID is a promotable clone. */
export const isPromotable = ({ resources }: ClusterConfiguration, id: string): boolean =>
  resources.some((resource) => resource.id === id && resource.kind === 'clone' && resource.promotion !== null);

/** Strips the instance number from a name: `web:1` becomes `web`. */
export const withoutNumber = (name: string): string => name.split(':', 1)[0] ?? name;

/** Returns the primitive for a resource or instance name from the cluster state. */
export const primitiveOf = (configuration: ClusterConfiguration, resource: string): PlacedPrimitive | undefined =>
  placedPrimitive(configuration, withoutNumber(resource));

/** Converts a scheduler name, in which every clone instance is numbered, to the name used in the cluster state. */
export const nameInState = (configuration: ClusterConfiguration, resource: string): string =>
  primitiveOf(configuration, resource)?.clone?.unique === false ? withoutNumber(resource) : resource;

/** Returns all names that the primitive can have in the cluster state. */
export const namesInState = (
  configuration: ClusterConfiguration,
  { primitive: { id }, clone }: PlacedPrimitive,
): readonly string[] =>
  clone?.unique ? Array.from({ length: instanceCount(configuration, clone) }, (_, number) => `${id}:${number}`) : [id];

/** The number of nodes on which a resource may be active, and promoted, at the same time. */
export interface Places {
  readonly running: number;
  readonly promoted: number;
}

export function placesOf(configuration: ClusterConfiguration, resource: string): Places {
  const clone = primitiveOf(configuration, resource)?.clone;
  if (!clone || clone.unique) return { running: 1, promoted: 1 };
  return { running: instanceCount(configuration, clone), promoted: clone.promotion?.maximum ?? 0 };
}
