/**
 * The instances of resources: how many there are, under which names they are on record, and how many may be at work at once.
 *
 * Of a clone whose instances cannot be told apart, the one on a node is known there by the name of the resource. A unique one has its number
 * behind that, `web:1`, and is a resource of its own: it runs on one node at most.
 */
import type { CloneConfiguration, ClusterConfiguration } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitive } from './effective-meta.ts';

/** How many instances a clone has, at most. */
export const instanceCount = ({ nodes }: ClusterConfiguration, { instances }: CloneConfiguration): number =>
  instances ?? nodes.length;

/** Whether instances of the resource of that id have roles. */
export const isPromotable = ({ resources }: ClusterConfiguration, id: string): boolean =>
  resources.some((resource) => resource.id === id && resource.kind === 'clone' && resource.promotion !== null);

/** The id of the primitive of which `name` may be an instance. */
export const withoutNumber = (name: string): string => name.split(':', 1)[0] ?? name;

/** The primitive that a resource on record is, or is an instance of. */
export const primitiveOf = (configuration: ClusterConfiguration, resource: string): PlacedPrimitive | undefined =>
  placedPrimitive(configuration, withoutNumber(resource));

/** The name on record of what plans call `resource`: they give every instance of a clone a number. */
export const nameOnRecord = (configuration: ClusterConfiguration, resource: string): string =>
  primitiveOf(configuration, resource)?.clone?.unique === false ? withoutNumber(resource) : resource;

/** Every name under which the primitive may be on record. */
export const namesOnRecord = (
  configuration: ClusterConfiguration,
  { primitive: { id }, clone }: PlacedPrimitive,
): readonly string[] =>
  clone?.unique ? Array.from({ length: instanceCount(configuration, clone) }, (_, number) => `${id}:${number}`) : [id];

/** On how many nodes at once a resource on record may run, and be promoted. */
export interface Places {
  readonly running: number;
  readonly promoted: number;
}

export function placesOf(configuration: ClusterConfiguration, resource: string): Places {
  const clone = primitiveOf(configuration, resource)?.clone;
  if (!clone || clone.unique) return { running: 1, promoted: 1 };
  return { running: instanceCount(configuration, clone), promoted: clone.promotion?.maximum ?? 0 };
}
