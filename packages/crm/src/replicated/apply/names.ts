/** Resolves the names in a command, and builds the refusals for unknown names. */

import { type ClusterConfiguration, type PlacedPrimitive, placedPrimitives } from '@nyx/config';
import { nearestWord } from '@nyx/foundation';
import { type Refusal, refusalFor } from '../../reporting/refusals.ts';

/** Returns the primitives that the name of a primitive, group or clone refers to. */
export const primitivesNamed = (configuration: ClusterConfiguration, name: string): readonly PlacedPrimitive[] =>
  placedPrimitives(configuration).filter(
    ({ primitive, group, clone }) => primitive.id === name || group === name || clone?.id === name,
  );

export const unknownNode = (name: string, known: readonly string[]): Refusal =>
  refusalFor('unknown-node', { name, known });

export function unknownResource(configuration: ClusterConfiguration, name: string): Refusal {
  const known = [
    ...configuration.resources.map((resource) => resource.id as string),
    ...placedPrimitives(configuration).map((placed) => placed.primitive.id as string),
  ];
  const near = nearestWord(name, known) ?? null;
  return refusalFor('unknown-resource', { name, near });
}

/**
 * Returns the name of the node with this id. The current configuration takes precedence, because it includes nodes that
 * were added after this manager started. `roster`, from the local file, is the fallback.
 */
export function nameOfId(
  id: number,
  configuration: ClusterConfiguration | null,
  roster: readonly { readonly name: string; readonly id: number }[],
): string {
  const hasId = (node: { readonly id: number }): boolean => node.id === id;
  return (configuration?.nodes.find(hasId) ?? roster.find(hasId))?.name ?? `node-${id}`;
}
