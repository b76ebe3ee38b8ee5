/** What the names in a command stand for, and what to say of a name that nobody knows. */

import { nearestWord } from '@nyx/foundation';
import { type ClusterConfiguration, type PlacedPrimitive, placedPrimitives } from '../../configuration/index.ts';
import { refusalFor } from '../reporting/refusals.ts';
import type { Refusal } from './context.ts';

/** The primitives that a name of a primitive, group or clone stands for. */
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

export function unknownTicket({ constraints }: ClusterConfiguration, name: string): Refusal {
  const known = [...new Set(constraints.flatMap((each) => (each.kind === 'ticket' ? [each.ticket] : [])))];
  const near = nearestWord(name, known) ?? null;
  return refusalFor('unknown-ticket', { name, near });
}

/**
 * The name of a node by its id: by the configuration in force, which also has nodes that the cluster has taken in since this manager
 * started, and else by what this node began with.
 */
export function nameOfId(
  id: number,
  configuration: ClusterConfiguration | null,
  roster: readonly { readonly name: string; readonly id: number }[],
): string {
  const isIt = (node: { readonly id: number }): boolean => node.id === id;
  return (configuration?.nodes.find(isIt) ?? roster.find(isIt))?.name ?? `node-${id}`;
}
