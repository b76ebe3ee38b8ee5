/** Compares two configurations by the things that their primitives manage, to find removals and renames. */
import { memoized } from '@nyx/foundation';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitive, placedPrimitives } from './effective-meta.ts';
import { replicatedDisks } from './replicated-disks.ts';
import { serviceLayout, topLevelOf } from './service-layout.ts';

export interface Replacements {
  /** The former primitives that must stop under their former definition: the removed, renamed and incompatible ones. */
  readonly retired: readonly PlacedPrimitive[];
  /** The new name of each renamed primitive, group or clone. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** A primitive is renamed if exactly one other name takes over its agent and parameters, or its DRBD volume. */
export function replacementsBetween(before: ClusterConfiguration, after: ClusterConfiguration): Replacements {
  const taken = thingsOnlyIn(after, before);
  const renamed = new Map<string, string>();
  for (const [thing, [from, ...others]] of thingsOnlyIn(before, after)) {
    const [to, ...alternatives] = taken.get(thing) ?? [];
    if (from && to && others.length + alternatives.length === 0) renamed.set(from, to);
  }
  const reused = new Set(renamed.values());
  const retired = placedPrimitives(before).filter((placed) => {
    const { id } = placed.primitive;
    const next = placedPrimitive(after, id);
    return !next || renamed.has(id) || reused.has(id) || !canContinueAs(placed, next);
  });
  return { retired, renamed: new Map([...renamed, ...renamedGroups(before, after, renamed)]) };
}

/** Whether the definition `next` can demote and stop every instance that runs under the former one. */
const canContinueAs = ({ primitive, clone }: PlacedPrimitive, next: PlacedPrimitive): boolean =>
  primitive.agent === next.primitive.agent &&
  Boolean(clone?.unique) === Boolean(next.clone?.unique) &&
  (!clone || next.clone !== null) &&
  (!clone?.promotion || next.clone?.promotion != null);

/** A group is renamed if its remaining members are all in one other group, and its own name is gone or swapped. */
function renamedGroups(
  before: ClusterConfiguration,
  after: ClusterConfiguration,
  primitives: Replacements['renamed'],
): readonly (readonly [string, string])[] {
  const former = serviceLayout(before).members;
  const moved = new Map<string, string>();
  for (const [id, members] of former) {
    const next = members.flatMap(
      ({ primitive }) => placedPrimitive(after, primitives.get(primitive.id) ?? primitive.id) ?? [],
    );
    const [to, ...others] = new Set(next.map(topLevelOf));
    if (members[0]?.group && to && to !== id && others.length === 0) moved.set(id, to);
  }
  return [...moved].filter(([, to]) => !former.has(to) || moved.has(to));
}

/** Groups the primitives of `one` by their thing, omitting those that have the same name and thing in `other`. */
function thingsOnlyIn(one: ClusterConfiguration, other: ClusterConfiguration) {
  const [own, others] = [thingsOf(one), thingsOf(other)];
  const changed = [...own.keys()].filter((id) => own.get(id) !== others.get(id));
  return Map.groupBy(changed, (id) => own.get(id));
}

const sortedEntries = (table: object) => Object.entries(table).sort(([left], [right]) => (left < right ? -1 : 1));

const thingsOf = memoized((configuration: ClusterConfiguration): ReadonlyMap<string, string> => {
  const volumes = new Map(replicatedDisks(configuration).map(({ primitive, name }) => [primitive, name]));
  return new Map(
    placedPrimitives(configuration).map(({ primitive: { id, agent, parameters, parametersOn } }) => [
      id,
      JSON.stringify([agent, volumes.get(id) ?? [sortedEntries(parameters), parametersOn]]),
    ]),
  );
});
