/** Determines from the configuration alone which resources cannot run on a node. */
import { indexBy } from '@nyx/foundation';
import { type Condition, holds } from '@nyx/scheduler/rules';
import { type ClusterConfiguration, type ConstraintConfiguration, SCORE_INFINITY } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';

const idsOf = ({ primitive, group, clone }: PlacedPrimitive) => [primitive.id, group, clone?.id];

const locating = indexBy((each: ConstraintConfiguration): string | null =>
  each.kind === 'location' ? each.resource : null,
);

/** Returns the location constraints of the primitive, then those of its group and its clone. */
export const locationsOf = ({ constraints }: ClusterConfiguration, placed: PlacedPrimitive) =>
  [...new Set(idsOf(placed))]
    .flatMap((id) => (id ? locating(constraints, id) : []))
    .filter((constraint) => constraint.kind === 'location');

/** True if the location keeps the resource off its nodes, whatever other constraints say. */
export const isBan = ({ role, score, scoreAttribute }: ReturnType<typeof locationsOf>[number]): boolean =>
  role === null && scoreAttribute === null && score <= -SCORE_INFINITY;

/** Returns the locations that ban the resource from the node at all times. */
export const bansOn = (configuration: ClusterConfiguration, placed: PlacedPrimitive, node: string) =>
  locationsOf(configuration, placed).filter(
    (location) => isBan(location) && includesNode(configuration, location.nodes, node, []) === true,
  );

/**
 * Returns the resources whose software the node does not need: those that a location keeps off it, and those that must
 * run with one of these. An attribute that is configured only for other nodes counts as unset on this one. An agent
 * could still set it, so the result is for validation, and must not decide whether a resource is probed.
 */
export function unrunnableOn(configuration: ClusterConfiguration, node: string): readonly PlacedPrimitive[] {
  const all = placedPrimitives(configuration);
  const fixed = configuration.nodes.flatMap(({ attributes }) => Object.keys(attributes));
  const mandatory = configuration.constraints
    .filter((constraint) => constraint.kind === 'colocation')
    .filter(({ score, by, dependentRole }) => score >= SCORE_INFINITY && by === null && dependentRole === null);
  const excluded = new Set(all.filter((placed) => isExcludedFrom(configuration, placed, node, fixed)));
  const visited = new Set<unknown>([null, undefined]);
  // Iterating a set also visits the resources that are added meanwhile.
  for (const placed of excluded) {
    for (const id of idsOf(placed).filter((each) => !visited.has(each))) {
      visited.add(id);
      const dependents = new Set([
        id,
        ...mandatory.filter((each) => each.primary === id).map(({ dependent }) => dependent),
      ]);
      for (const other of all) if (idsOf(other).some((each) => dependents.has(each))) excluded.add(other);
    }
  }
  return [...excluded];
}

/**
 * True if the resource's own location constraints keep it off the node at all times: one of them bans it, or none
 * allows it in an opt-in cluster or with `discovery: exclusive`. Colocations are not considered. `fixed` names
 * attributes that only the configuration sets.
 */
export function isExcludedFrom(
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
  node: string,
  fixed: readonly string[] = [],
): boolean {
  const locations = locationsOf(configuration, placed).map((location) => ({
    ...location,
    applies: includesNode(configuration, location.nodes, node, fixed),
  }));
  if (locations.some((location) => location.applies === true && isBan(location))) return true;
  const exclusive = locations.filter(({ discovery }) => discovery === 'exclusive');
  if (exclusive.length > 0) return exclusive.every(({ applies }) => applies === false);
  return configuration.placement.optIn && locations.every(({ applies }) => applies === false);
}

/** True if a location's `discovery` setting tells the cluster to ignore whatever runs as the resource on the node. */
export function isNeverProbedOn(configuration: ClusterConfiguration, placed: PlacedPrimitive, node: string): boolean {
  const fixed = configuration.nodes.flatMap(({ attributes }) => Object.keys(attributes));
  const matchesOf = (setting: 'never' | 'exclusive') =>
    locationsOf(configuration, placed)
      .filter(({ discovery }) => discovery === setting)
      .map(({ nodes }) => includesNode(configuration, nodes, node, fixed));
  const exclusive = matchesOf('exclusive');
  return exclusive.length > 0 ? exclusive.every((applies) => applies === false) : matchesOf('never').includes(true);
}

/** Whether `nodes` includes the node, or `null` if that depends on the time or on an attribute that is not configured. */
export function includesNode(
  configuration: ClusterConfiguration,
  nodes: string | Condition,
  node: string,
  fixed: readonly string[] = [],
): boolean | null {
  if (typeof nodes === 'string') return nodes === node;
  const configured = configuration.nodes.find(({ name }) => name === node)?.attributes;
  const attributes = new Map<string, string>([...Object.entries(configured ?? {}), ['#uname', node]]);
  const isDecidable = (condition: Condition): boolean =>
    condition.kind === 'and' || condition.kind === 'or'
      ? condition.parts.every(isDecidable)
      : condition.kind === 'attribute' &&
        (condition.valueSource ?? 'literal') === 'literal' &&
        (attributes.has(condition.attribute) || fixed.includes(condition.attribute));
  return isDecidable(nodes) ? holds(nodes, { nowMs: 0, nodeAttribute: (name) => attributes.get(name) ?? null }) : null;
}
