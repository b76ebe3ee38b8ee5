/** Expands the resource sets of a CIB into what a Nyx configuration has: pairs of colocated resources, and ordered stages. */

import type { ColocationConstraint, ConstraintRole, OrderKind, ResourceSet } from '../model/constraint.ts';

/** A `resource_set` element. */
export interface WrittenSet extends ResourceSet {
  readonly isSequential: boolean;
  /** True if only the first and the last member are ordered with the neighboring sets. */
  readonly ordersOnlyEnds?: boolean;
  readonly role?: ConstraintRole;
  readonly score?: number;
  /** True if each member is colocated with the next one instead of the previous one. */
  readonly followsNext?: boolean;
}

/** The settings that all pairs of one constraint have. */
type Shared = Omit<ColocationConstraint, 'dependent' | 'primary'>;

/**
 * In a sequential set, each member is colocated with its neighbor. Each set is colocated with the next set. The pairs
 * are generated one by one, because their number can be quadratic.
 */
export function* colocatedPairs(sets: readonly WrittenSet[], shared: Shared): Generator<ColocationConstraint> {
  for (const [index, set] of sets.entries()) {
    if (set.isSequential) yield* pairsWithin(set, shared);
    const next = sets[index + 1];
    if (!next) return;
    for (const dependent of set.isSequential ? set.resources.slice(0, 1) : set.resources) {
      for (const primary of next.isSequential ? next.resources.slice(-1) : next.resources)
        yield { ...shared, dependent, primary, ...rolesOf(set, next) };
    }
  }
}

function* pairsWithin(set: WrittenSet, shared: Shared): Generator<ColocationConstraint> {
  const score = set.score ?? shared.score;
  for (const [index, member] of set.resources.entries()) {
    // Members that must be apart are all apart, not only the neighbors.
    for (const earlier of set.resources.slice(score < 0 ? 0 : Math.max(0, index - 1), index)) {
      const [dependent, primary] = set.followsNext && score >= 0 ? [earlier, member] : [member, earlier];
      yield { ...shared, dependent, primary, score, ...rolesOf(set, set) };
    }
  }
}

const rolesOf = (dependents: WrittenSet, primaries: WrittenSet) => ({
  ...(dependents.role && { dependentRole: dependents.role }),
  ...(primaries.role && { primaryRole: primaries.role }),
});

/** Returns one list of stages for the members of each sequential set, and one for each two neighboring sets. */
export function orderedStages(sets: readonly WrittenSet[], kind: OrderKind): readonly (readonly ResourceSet[])[] {
  const within = sets
    .filter(({ isSequential, resources }) => (isSequential || kind === 'serialize') && resources.length > 1)
    .map((set) => set.resources.map((member) => stageOf({ ...set, requireAll: true }, [member])));
  const between = sets.slice(1).map((then, index) => {
    const first = sets[index] ?? then;
    return [
      stageOf(first, first.ordersOnlyEnds && first.requireAll ? first.resources.slice(-1) : first.resources),
      stageOf(then, then.ordersOnlyEnds && first.requireAll ? then.resources.slice(0, 1) : then.resources),
    ];
  });
  return [...within, ...between];
}

const stageOf = ({ id, requireAll, action }: WrittenSet, resources: readonly string[]): ResourceSet => ({
  id,
  resources,
  requireAll,
  ...(action && { action }),
});
