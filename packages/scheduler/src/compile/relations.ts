/**
 * Translates groups and constraints into relations between slots, with the meaning that
 * `docs/reference/configuration.md` gives them.
 */

import type {
  ConstraintRole,
  ConstraintsModel,
  OrderedOperation,
  OrderKind,
  ResourceSet,
} from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { type Named, namedSlots, unitOf, unitsOf } from './named-slots.ts';
import type { Slot } from './slot.ts';

/** The operation that gives a slot the role which it needs or provides. */
export type Activation = 'start' | 'promote';

export const OPPOSITE = { start: 'stop', stop: 'start', promote: 'demote', demote: 'promote' } as const;

export const isActivation = (operation: string): operation is Activation =>
  operation === 'start' || operation === 'promote';

/** The dependents may have their role only while an alternative of the prerequisite has its role. */
export interface Dependency {
  /** The ID of the order constraint, or `null` for the members of a group. */
  readonly constraint: string | null;
  /** Each alternative is a primitive or the members of a group. A clone has one alternative for each instance. */
  readonly alternatives: readonly (readonly Slot[])[];
  readonly first: Activation;
  readonly dependents: readonly Slot[];
  readonly then: Activation;
  /** How many alternatives are enough. With `all`, one is, but a dependent also waits for the others that can run. */
  readonly needs: number | 'all';
  /** True if only an alternative on the dependent's own node counts. */
  readonly isLocal: boolean;
  /** False if a dependent needs the prerequisite only to begin its role, and not to keep it. */
  readonly isSymmetric: boolean;
  /** The instances of a clone whose start or promotion restarts a dependent even if another instance stays up. */
  readonly follows: 'none' | 'own-node' | 'all';
}

/** One operation of some slots. */
export interface Stage {
  readonly slots: readonly Slot[];
  readonly operation: OrderedOperation;
}

/** Two stages that run one after the other if both are due. A precedence makes no step due. */
export interface Precedence {
  readonly first: Stage;
  readonly then: Stage;
  readonly kind: OrderKind;
}

/** A mandatory colocation or anti-colocation. A role of `null` stands for any active role. */
export interface Colocation {
  readonly dependents: readonly Slot[];
  readonly dependentRole: 'Promoted' | 'Unpromoted' | null;
  readonly primary: string;
  /** The members of each instance of the primary. */
  readonly primaries: readonly (readonly Slot[])[];
  readonly primaryRole: 'Promoted' | 'Unpromoted' | null;
  readonly isApart: boolean;
  /** Nodes with the same value of this attribute are one location. */
  readonly attribute: string;
}

export interface Relations {
  readonly dependencies: readonly Dependency[];
  readonly precedences: readonly Precedence[];
  readonly colocations: readonly Colocation[];
}

/** The observed facts that decide which relations apply. */
export interface Activity {
  /** False if the cluster neither starts nor stops the slot. */
  readonly isManaged: (slot: Slot) => boolean;
  readonly mayBeActive: (slot: Slot) => boolean;
}

export function relationsOf(constraints: ConstraintsModel, slots: readonly Slot[], activity: Activity): Relations {
  const named = namedSlots(slots);
  const colocations = constraints.colocations.flatMap((constraint) => colocationOf(constraint, named));
  const links = constraints.orders.flatMap((order) => linksOf(order, named));
  const runsBeside = besideTest(colocations);
  return {
    dependencies: [
      ...unitsOf(slots).flatMap((members) => withinGroup(members, activity)),
      ...links.flatMap((link) => dependencyOf(link, activity, runsBeside)),
    ],
    precedences: links.flatMap(precedencesOf),
    colocations,
  };
}

/** Each member of a group depends on the managed member before it. */
function withinGroup(all: readonly Slot[], { isManaged, mayBeActive }: Activity): readonly Dependency[] {
  if (all.length < 2) return [];
  const members = all.filter(isManaged);
  const activations: readonly Activation[] = all[0]?.instance?.clone.isPromotable ? ['start', 'promote'] : ['start'];
  // A stopped member has no stop that would pass the order on, so the active members are chained too.
  const active = members.filter(mayBeActive);
  const previous = new Map(neighbors(members).map(([earlier, later]) => [later, earlier]));
  const unmanaged = all.flatMap((slot, index) =>
    isManaged(slot) || !mayBeActive(slot)
      ? []
      : all
          .slice(0, index)
          .filter(isManaged)
          .slice(-1)
          .map((earlier) => [earlier, slot] as const),
  );
  const pairs = [
    ...unmanaged,
    ...neighbors(members),
    ...neighbors(active).filter(([one, other]) => previous.get(other) !== one),
  ];
  const terms = { constraint: null, needs: 1, isLocal: false, isSymmetric: true, follows: 'none' } as const;
  return pairs.flatMap(([earlier, later]) =>
    activations.map((activation) => ({
      ...terms,
      alternatives: [[earlier]],
      first: activation,
      dependents: [later],
      then: activation,
    })),
  );
}

/** Returns each item with the next one. */
export const neighbors = <Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] =>
  items.slice(1).map((item, index) => [items[index] as Item, item]);

type Order = ConstraintsModel['orders'][number];

/** One ordering of a constraint. Any one of `firsts` is enough. */
interface Link {
  readonly order: Order;
  readonly firsts: readonly Named[];
  readonly first: OrderedOperation;
  readonly dependent: Named;
  readonly then: OrderedOperation;
  /** True if any one instance of a clone is enough too. */
  readonly needsOne: boolean;
}

type OrderStage = Pick<ResourceSet, 'resources' | 'action' | 'requireAll'>;

/** Serialization is not transitive, because the resource in between may have nothing to do. */
function allPairs(stages: readonly OrderStage[]): readonly (readonly [OrderStage, OrderStage])[] {
  const singles = stages.flatMap((stage) => stage.resources.map((id) => ({ ...stage, resources: [id] })));
  return singles.flatMap((before, index) => singles.slice(index + 1).map((after) => [before, after] as const));
}

function linksOf(order: Order, named: ReadonlyMap<string, Named>): readonly Link[] {
  const resolve = (ids: readonly string[]): readonly Named[] => ids.flatMap((id) => named.get(id) ?? []);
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
    return (before.requireAll ? all.map((each) => [each]) : [all]).flatMap((firsts) =>
      resolve(after.resources).map((dependent) => ({ ...terms, firsts, dependent, needsOne: !before.requireAll })),
    );
  });
}

const isSymmetric = ({ kind, symmetrical }: Order): boolean => kind !== 'serialize' && symmetrical !== false;

type BesideTest = (dependent: Named, clone: Named) => boolean;

function dependencyOf(link: Link, { isManaged }: Activity, runsBeside: BesideTest): readonly Dependency[] {
  const { order, firsts, first, dependent, then, needsOne } = link;
  if (order.kind !== 'mandatory' || !isActivation(first) || !isActivation(then) || firsts.length === 0) return [];
  const alternatives = firsts.flatMap(({ instances }) => instances);
  const clone = needsOne ? null : firsts[0]?.clone;
  const needsEach = clone?.minimum === 0;
  // Only some nodes have a promoted instance, so a promotion is never paired by node.
  const isPaired = needsEach && first === 'start';
  const isInterleaved = isPaired && dependent.clone?.isInterleaved === true;
  return [
    {
      constraint: order.id,
      alternatives,
      first,
      dependents: dependent.instances.flat(),
      then,
      needs: needsEach && !isInterleaved ? 'all' : clone?.minimum || 1,
      isLocal: isPaired && (dependent.clone?.isInterleaved ?? firsts.some((each) => runsBeside(dependent, each))),
      // The cluster cannot tell when an operator interrupts an unmanaged prerequisite.
      isSymmetric: isSymmetric(order) && alternatives.some((members) => members.some(isManaged)),
      follows: !needsEach ? 'none' : dependent.clone?.isInterleaved === false ? 'all' : 'own-node',
    },
  ];
}

/** Returns a test of whether a colocation confines a primitive or a group to the nodes of a clone. */
function besideTest(colocations: readonly Colocation[]): BesideTest {
  const unitIn = ([slot]: readonly Slot[] = []): string | undefined => slot && unitOf(slot);
  const together = Map.groupBy(
    colocations.filter(({ isApart, attribute }) => !isApart && attribute === '#uname'),
    ({ dependents }) => unitIn(dependents),
  );
  return ({ instances: [members] }, clone) =>
    together.get(unitIn(members))?.some(({ primaries }) => primaries === clone.instances) === true;
}

function precedencesOf({ order, firsts, first, dependent, then }: Link): readonly Precedence[] {
  const { kind } = order;
  if (kind === 'mandatory' && isActivation(first) && isActivation(then)) return [];
  const earlier = firsts.flatMap(({ instances }) => instances.flat());
  const later = dependent.instances.flat();
  const forward = { kind, first: { slots: earlier, operation: first }, then: { slots: later, operation: then } };
  const reverse = {
    kind,
    first: { slots: later, operation: OPPOSITE[then] },
    then: { slots: earlier, operation: OPPOSITE[first] },
  };
  return isSymmetric(order) ? [forward, reverse] : [forward];
}

function colocationOf(
  constraint: ConstraintsModel['colocations'][number],
  named: ReadonlyMap<string, Named>,
): readonly Colocation[] {
  if (Math.abs(constraint.score) < INFINITY) return [];
  const [dependent, primary] = [named.get(constraint.dependent), named.get(constraint.primary)];
  if (!dependent || !primary) return [];
  const roleOf = (role?: ConstraintRole) => (role === 'Promoted' || role === 'Unpromoted' ? role : null);
  return [
    {
      dependents: dependent.instances.flat(),
      dependentRole: roleOf(constraint.dependentRole),
      primary: constraint.primary,
      primaries: primary.instances,
      primaryRole: roleOf(constraint.primaryRole),
      isApart: constraint.score < 0,
      attribute: constraint.nodeAttribute ?? '#uname',
    },
  ];
}
