/**
 * Rejects inconsistent cluster models. A dangling reference, such as a constraint on a resource that is not configured,
 * is not an error: it just has no effect.
 */
import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from './cluster-model.ts';
import type { ConstraintsModel, ResourceSet } from './constraint.ts';
import type { ResourceModel } from './resource.ts';

/**
 * The maximum total number of resource pairs that resource sets may expand to. Far above any real configuration, but
 * still feasible to schedule.
 */
const PAIRS_MAX = 100_000;

/**
 * Throws `NYX_SCHEDULER_INVALID_MODEL` if a node name or resource ID is duplicated, or if resource sets expand to too
 * many pairs.
 */
export function checkModel(model: ClusterModel): void {
  refuseTwice(
    model.nodes.map((node) => node.name),
    'node',
  );
  refuseTwice(model.resources.flatMap(idsOf), 'resource');
  refuseManyPairs(model.constraints);
}

function refuseManyPairs({ orders, colocations }: ConstraintsModel): void {
  let pairs = 0;
  for (const constraint of [...orders, ...colocations]) {
    if (!('sets' in constraint)) continue;
    const ordered = 'kind' in constraint;
    const isChain = ordered ? constraint.kind !== 'serialize' : constraint.score >= 0;
    const isOneForAll = (set: ResourceSet): boolean => (ordered ? set.orderedMembers === 'outermost' : set.sequential);
    pairs += pairsOf(constraint.sets, isChain, isOneForAll);
    if (pairs <= PAIRS_MAX) continue;
    const { id } = constraint;
    throw new NyxError(
      'NYX_SCHEDULER_INVALID_MODEL',
      t`the resource sets of "${id}" expand to more than ${PAIRS_MAX} pairs of resources`,
      {
        data: { constraint: id },
      },
    );
  }
}

/**
 * Counts the pairwise constraints that resource sets expand to, within each set and between adjacent sets. With
 * `isChain`, each member is paired only with the previous member of its set. With `isOneForAll`, only one member of
 * each set is paired with the adjacent sets.
 */
function pairsOf(sets: readonly ResourceSet[], isChain: boolean, isOneForAll: (set: ResourceSet) => boolean): number {
  return sets.reduce((count, set, index) => {
    const { length } = set.resources;
    const last = sets[index - 1];
    const outward = (each: ResourceSet): number => (isOneForAll(each) ? 1 : each.resources.length);
    return count + (isChain ? length : (length * length) / 2) + (last ? outward(last) * outward(set) : 0);
  }, 0);
}

function refuseTwice(names: readonly string[], what: string): void {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) {
      throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', `the ${what} "${name}" is defined twice`, {
        data: { name },
      });
    }
    seen.add(name);
  }
}

function idsOf(resource: ResourceModel): readonly string[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource.id];
    case 'group':
      return [resource.id, ...resource.members.flatMap(idsOf)];
    case 'clone':
      return [resource.id, ...idsOf(resource.child).slice(resource.child.id === resource.id ? 1 : 0)];
  }
}
