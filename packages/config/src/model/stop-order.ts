/** Derives the stop order from groups and order constraints. */
import { memoized } from '@nyx/foundation';
import type { ClusterConfiguration, OrderedStep } from './cluster-configuration.ts';
import { placedPrimitives } from './effective-meta.ts';

/**
 * Returns a function that lists the primitives that must stop before a given one, directly or transitively. Primitives
 * that form a cycle with the given one are omitted.
 */
export const stoppingBefore = memoized(stopOrderOf);

function stopOrderOf(configuration: ClusterConfiguration): (primitive: string) => readonly string[] {
  const direct = Map.groupBy([...inGroups(configuration), ...inOrders(configuration)], ({ later }) => later);
  const known = new Map<string, ReadonlySet<string>>();
  const allBefore = (primitive: string): ReadonlySet<string> => {
    const cached = known.get(primitive);
    if (cached) return cached;
    const found = new Set([primitive]);
    for (const each of found) for (const { earlier } of direct.get(each) ?? []) found.add(earlier);
    known.set(primitive, found);
    return found;
  };
  return (primitive) => [...allBefore(primitive)].filter((other) => !allBefore(other).has(primitive));
}

/** Two primitives, in the order in which they stop. */
interface Pair {
  readonly earlier: string;
  readonly later: string;
}

const inGroups = (configuration: ClusterConfiguration): readonly Pair[] =>
  placedPrimitives(configuration).flatMap(({ primitive, group }, index, all) => {
    const next = all[index + 1];
    return group !== null && next?.group === group ? [{ earlier: next.primitive.id, later: primitive.id }] : [];
  });

const isUpwards = ({ action }: OrderedStep): boolean => action === 'start' || action === 'promote';

function inOrders(configuration: ClusterConfiguration): readonly Pair[] {
  const wholes = Map.groupBy(placedPrimitives(configuration), ({ primitive, group }) => group ?? primitive.id);
  const primitivesOf = ({ resource }: OrderedStep): readonly string[] =>
    wholes.get(resource)?.map(({ primitive }) => primitive.id) ?? [resource];
  const pairs = (first: OrderedStep, then: OrderedStep): readonly Pair[] =>
    primitivesOf(first).flatMap((earlier) => primitivesOf(then).map((later) => ({ earlier, later })));
  return configuration.constraints.flatMap((order) => {
    if (order.kind !== 'order' || order.strictness === 'serialize') return [];
    return order.stages.flatMap(({ steps }, index) =>
      steps.flatMap((first) =>
        (order.stages[index + 1]?.steps ?? []).flatMap((then) => {
          if (isUpwards(first) !== isUpwards(then)) return [];
          if (!isUpwards(first)) return pairs(first, then);
          return order.symmetrical ? pairs(then, first) : [];
        }),
      ),
    );
  });
}
