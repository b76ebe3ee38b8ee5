/** Tells whether mandatory constraints tie one resource to another. */
import { memoized } from '@nyx/foundation';
import {
  type ClusterConfiguration,
  type InstanceRole,
  type OrderedStep,
  SCORE_INFINITY,
} from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';
import { serviceLayout, topLevelOf } from './service-layout.ts';

/** Names the instances of a top-level resource in one role, or all of them. */
const instances = (top: string, role: InstanceRole | null): string => `${top} ${role}`;

/** The mandatory colocations on one node, by their dependent. A constraint on a member binds its whole group. */
const colocationsOf = memoized((configuration: ClusterConfiguration) => {
  const tops = new Map<string, string>(
    placedPrimitives(configuration).map((each) => [each.primitive.id, topLevelOf(each)]),
  );
  const colocations = configuration.constraints.flatMap((each) => {
    if (each.kind !== 'colocation' || each.score < SCORE_INFINITY || each.by !== null) return [];
    const [dependent, primary] = [tops.get(each.dependent) ?? each.dependent, tops.get(each.primary) ?? each.primary];
    const isClone = Boolean(serviceLayout(configuration).members.get(primary)?.[0]?.clone);
    return {
      dependent: instances(dependent, each.dependentRole),
      primary: instances(primary, each.primaryRole),
      isOneNode: !isClone || each.primaryRole === 'Promoted',
    };
  });
  return Map.groupBy(colocations, ({ dependent }) => dependent);
});

/** True if one of the two follows the other, or both follow a third that runs on one node, directly or indirectly. */
export function isColocated(
  configuration: ClusterConfiguration,
  user: PlacedPrimitive,
  needed: PlacedPrimitive,
): boolean {
  const anchorsOf = (start: string): ReadonlySet<string> => {
    const [reached, anchors] = [new Set([start]), new Set([start])];
    for (const each of reached) {
      for (const { primary, isOneNode } of colocationsOf(configuration).get(each) ?? []) {
        reached.add(primary);
        if (isOneNode) anchors.add(primary);
      }
    }
    return anchors;
  };
  const ofNeeded = anchorsOf(instances(topLevelOf(needed), needed.clone?.promotion ? 'Promoted' : null));
  return [...anchorsOf(instances(topLevelOf(user), null))].some((anchor) => ofNeeded.has(anchor));
}

/** True if `user` starts only after `needed` has started, or has been promoted if it is promotable. */
export function isOrdered(
  configuration: ClusterConfiguration,
  user: PlacedPrimitive,
  needed: PlacedPrimitive,
): boolean {
  const later = new Set<string>([needed.primitive.id]);
  for (const id of later)
    for (const { dependent, by, acceptsUnpromoted } of serviceLayout(configuration).neededBy.get(id) ?? [])
      if (by !== 'colocation' && !(id === needed.primitive.id && acceptsUnpromoted && by !== 'group'))
        later.add(dependent);
  return later.has(user.primitive.id);
}

const namesOf = (placed: PlacedPrimitive): readonly string[] => [placed.primitive.id, topLevelOf(placed)];

/** True if a constraint makes the stop of `user` wait for the demotion of `primary`. */
export function stopsAfterDemotion(
  { constraints }: ClusterConfiguration,
  user: PlacedPrimitive,
  primary: PlacedPrimitive,
) {
  return constraints.some((each) => {
    if (each.kind !== 'order' || each.strictness === 'serialize') return false;
    const stageOf = (action: OrderedStep['action'], placed: PlacedPrimitive): number =>
      each.stages.findIndex(({ steps }) =>
        steps.some((step) => step.action === action && namesOf(placed).includes(step.resource)),
      );
    const isBefore = (first: number, then: number): boolean => first >= 0 && first < then;
    return (
      isBefore(stageOf('demote', primary), stageOf('stop', user)) ||
      (each.symmetrical && isBefore(stageOf('start', user), stageOf('promote', primary)))
    );
  });
}
