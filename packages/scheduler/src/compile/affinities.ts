/**
 * Reduces colocation constraints, and the orders between interleaved clones, to affinities between top-level resources.
 * It follows "Colocation constraints" in `docs/reference/configuration.md`.
 */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { ColocationConstraint, ConstraintRole, OrderConstraint } from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { lastNeeded, stageOf, type Waits, waitsOf } from './needed-members.ts';
import { type Referent, referentsOf } from './referents.ts';
import type { Slot } from './slot.ts';

/** Draws a dependent to the nodes of a primary, or keeps it off them. */
export interface Affinity {
  readonly kind: 'colocation' | 'interleave';
  /** The ID of the constraint. */
  readonly source: string;
  /** A constraint on a member of a group binds the whole group, so the dependent is always a top-level resource. */
  readonly dependent: { readonly top: string; readonly role: 'Promoted' | null };
  /** `member` is the position of the primitive that counts as the primary's presence on a node. */
  readonly primary: { readonly top: string; readonly role: 'Promoted' | 'Unpromoted' | null; readonly member: number };
  /** `INFINITY` and `-INFINITY` are mandatory. */
  readonly score: number;
  /** The node attribute whose equal values make one location, or `null` for the node itself. */
  readonly attribute: string | null;
  /** Whether the dependent's preferences and failures may move the primary. */
  readonly hasInfluence: boolean;
  /** If true, a dependent that is already on a node may stay there without the primary. */
  readonly isForStartOnly: boolean;
}

/** A resource that a constraint names, with the slot of its first primitive. A clone without instances has none. */
type Named = Referent & { readonly slot: Slot | undefined };

/** Returns the affinities in configuration order. One within a resource, or with an unknown resource or role, has no effect. */
export function compileAffinities(model: ClusterModel, slots: readonly Slot[]): readonly Affinity[] {
  const { colocations, orders } = model.constraints;
  if (colocations.length + orders.length === 0) return [];
  const referents = referentsOf(model.resources);
  const slotsOf = Map.groupBy(slots, ({ top }) => top);
  const waits = waitsOf(model, referents);
  const between = (dependent: string, primary: string, tie: (dependent: Named, primary: Named) => Affinity[]) => {
    const [one, other] = [dependent, primary].map((id) => {
      const referent = referents.get(id);
      return referent && { ...referent, slot: slotsOf.get(referent.top.id)?.[referent.first] };
    });
    return one && other && one.top !== other.top ? tie(one, other) : [];
  };
  return [
    ...colocations.flatMap((each) =>
      between(each.dependent, each.primary, (...ends) => configured(each, ...ends, waits)),
    ),
    ...orders.flatMap((each) =>
      'sets' in each ? [] : between(each.then, each.first, (...ends) => interleaved(each, ...ends)),
    ),
  ];
}

const isPromotable = ({ slot }: Named): boolean => slot?.instance?.clone.isPromotable === true;

function configured(constraint: ColocationConstraint, dependent: Named, primary: Named, waits: Waits): Affinity[] {
  const { id, nodeAttribute = '#uname', influence = dependent.slot?.isCritical ?? true } = constraint;
  const lacksRole = (end: Named, role?: ConstraintRole): boolean => role === 'Promoted' && !isPromotable(end);
  if (lacksRole(dependent, constraint.dependentRole) || lacksRole(primary, constraint.primaryRole)) return [];
  if (constraint.score === 0) return [];
  const ownRole = isPromotable(dependent) ? constraint.dependentRole : undefined;
  const primaryRole = isPromotable(primary) ? constraint.primaryRole : undefined;
  const affinity = (role: 'Promoted' | null, score: number): Affinity => ({
    kind: 'colocation',
    source: id,
    dependent: { top: dependent.top.id, role },
    primary: {
      top: primary.top.id,
      role: primaryRole === 'Promoted' || primaryRole === 'Unpromoted' ? primaryRole : null,
      // Any part of a group is enough to attract or repel.
      member: score >= INFINITY ? lastNeeded(waits, primary, stageOf(dependent, role === 'Promoted')) : primary.first,
    },
    score,
    attribute: nodeAttribute === '#uname' ? null : nodeAttribute,
    hasInfluence: influence,
    isForStartOnly: false,
  });
  const { score } = constraint;
  // Every instance starts unpromoted, so a mandatory separation of that role applies to the instance as such.
  if (ownRole !== 'Unpromoted' || score <= -INFINITY) return [affinity(ownRole === 'Promoted' ? ownRole : null, score)];
  // Otherwise "unpromoted with X" means "promoted apart from X". If it is mandatory, the clone also needs X to run at all.
  // If X is named with a role, each instance needs that role beside it.
  const need = affinity(null, score);
  const needed = score >= INFINITY ? [need.primary.role === null ? { ...need, attribute: ANYWHERE } : need] : [];
  return [affinity('Promoted', -score), ...needed];
}

/** No node has this attribute, so all nodes are one location. */
const ANYWHERE = '';

/** An instance of an interleaved clone needs an instance of the clone before it on its own node, at least to start. */
function interleaved(order: OrderConstraint, then: Named, first: Named): Affinity[] {
  const needsEach =
    order.kind === 'mandatory' &&
    order.requireAll !== false &&
    order.firstAction === 'start' &&
    (order.thenAction === 'start' || (order.thenAction === 'promote' && isPromotable(then))) &&
    first.slot?.instance?.clone.minimum === 0;
  if (!needsEach || !then.slot?.instance?.clone.isInterleaved) return [];
  return [
    {
      kind: 'interleave',
      source: order.id,
      dependent: { top: then.top.id, role: null },
      primary: { top: first.top.id, role: null, member: first.last },
      score: INFINITY,
      attribute: null,
      hasInfluence: then.slot.isCritical,
      isForStartOnly: order.symmetrical === false,
    },
  ];
}
