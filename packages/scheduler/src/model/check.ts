/**
 * Rejects inconsistent cluster models. A dangling reference, such as a constraint on a resource that is not configured,
 * is not an error: it just has no effect.
 */
import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from './cluster-model.ts';
import type { ConstraintsModel, OrderSetConstraint } from './constraint.ts';
import type { ResourceModel } from './resource.ts';

/**
 * The maximum total number of resource pairs that resource sets may expand to. Far above any real configuration, but
 * still feasible to schedule.
 */
export const PAIRS_MAX = 100_000;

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

function refuseManyPairs({ orders }: ConstraintsModel): void {
  let pairs = 0;
  for (const constraint of orders) {
    if (!('sets' in constraint)) continue;
    pairs += pairsOf(constraint);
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

function pairsOf({ kind, sets }: OrderSetConstraint): number {
  const sizes = sets.map(({ resources }) => resources.length);
  if (kind === 'serialize') return sizes.reduce((sum, size) => sum + size, 0) ** 2 / 2;
  return sizes.reduce((sum, size, index) => sum + size * (sizes[index - 1] ?? 0), 0);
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
