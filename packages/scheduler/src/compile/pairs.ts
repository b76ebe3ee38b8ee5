/** Resolves each colocation and order into pairs of resources. */

import type { ColocationConstraint, ConstraintsModel, OrderedOperation, ResourceSet } from '../model/constraint.ts';
import type { Named } from './names.ts';

type Names = ReadonlyMap<string, Named>;

export interface ColocatedPair {
  readonly constraint: ColocationConstraint;
  readonly dependent: Named;
  readonly primary: Named;
}

/** One ordering of a constraint. Any one of `firsts` is enough, and there is at least one. */
export interface OrderedPair {
  readonly order: ConstraintsModel['orders'][number];
  readonly firsts: readonly Named[];
  readonly first: OrderedOperation;
  readonly dependent: Named;
  readonly then: OrderedOperation;
  /** True if any one instance of a clone is enough too. */
  readonly needsOne: boolean;
}

/** The operation that gives a slot the role which it needs or provides. */
export type Activation = 'start' | 'promote';

export const isActivation = (operation: string): operation is Activation =>
  operation === 'start' || operation === 'promote';

/** Returns each item with the next one. */
export const neighbors = <Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] =>
  items.slice(1).map((item, index) => [items[index] as Item, item]);

export function resolveColocation(constraint: ColocationConstraint, names: Names): readonly ColocatedPair[] {
  const [dependent, primary] = [names.get(constraint.dependent), names.get(constraint.primary)];
  return dependent && primary ? [{ constraint, dependent, primary }] : [];
}

type OrderStage = Pick<ResourceSet, 'resources' | 'action' | 'requireAll'>;

/** Serialization is not transitive, because the resource in between may have nothing to do. */
function allPairs(stages: readonly OrderStage[]): readonly (readonly [OrderStage, OrderStage])[] {
  const singles = stages.flatMap((stage) => stage.resources.map((id) => ({ ...stage, resources: [id] })));
  return singles.flatMap((before, index) => singles.slice(index + 1).map((after) => [before, after] as const));
}

/** A resource without slots, such as a clone without instances, is not ordered. */
export function resolveOrder(order: OrderedPair['order'], names: Names): readonly OrderedPair[] {
  const resolve = (ids: readonly string[]): readonly Named[] =>
    ids.flatMap((id) => names.get(id) ?? []).filter(({ slot }) => slot !== undefined);
  const sets =
    'sets' in order
      ? order.sets
      : [
          { resources: [order.first], action: order.firstAction, requireAll: order.requireAll !== false },
          { resources: [order.then], action: order.thenAction, requireAll: true },
        ];
  return (order.kind === 'serialize' ? allPairs(sets) : neighbors<OrderStage>(sets)).flatMap(([before, after]) => {
    const terms = { order, first: before.action ?? 'start', then: after.action ?? 'start' };
    const all = resolve(before.resources);
    return (before.requireAll || all.length === 0 ? all.map((each) => [each]) : [all]).flatMap((firsts) =>
      resolve(after.resources).map((dependent) => ({ ...terms, firsts, dependent, needsOne: !before.requireAll })),
    );
  });
}
