/**
 * Reduces colocation constraints, and the orders between interleaved clones, to affinities between top-level resources.
 * It follows "Colocation constraints" in `docs/reference/configuration.md`.
 */

import type { ConstraintRole } from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import type { Named } from './names.ts';
import { lastNeeded, stageOf, type Waits } from './needed-members.ts';
import type { ColocatedPair, OrderedPair } from './pairs.ts';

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

/** Returns the affinities in configuration order. One within a resource, or with a role that the resource lacks, has no effect. */
export function affinitiesOf(
  colocations: readonly ColocatedPair[],
  orders: readonly OrderedPair[],
  waits: Waits,
): readonly Affinity[] {
  const all = [...colocations.flatMap((each) => configured(each, waits)), ...orders.flatMap(interleaved)];
  return all.filter(({ dependent, primary }) => dependent.top !== primary.top);
}

const isPromotable = ({ slot }: Named): boolean => slot?.instance?.clone.isPromotable === true;

function configured({ constraint, dependent, primary }: ColocatedPair, waits: Waits): Affinity[] {
  const { id, nodeAttribute = '#uname', influence = dependent.slot?.isCritical ?? true } = constraint;
  const lacksRole = (end: Named, role?: ConstraintRole): boolean => role === 'Promoted' && !isPromotable(end);
  if (lacksRole(dependent, constraint.dependentRole) || lacksRole(primary, constraint.primaryRole)) return [];
  if (constraint.score === 0) return [];
  const ownRole = isPromotable(dependent) ? constraint.dependentRole : undefined;
  const primaryRole = isPromotable(primary) ? constraint.primaryRole : undefined;
  const affinity = (role: 'Promoted' | null, score: number): Affinity => ({
    kind: 'colocation',
    source: id,
    dependent: { top: dependent.top, role },
    primary: {
      top: primary.top,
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
function interleaved({ order, firsts: [prerequisite], first, dependent, then, needsOne }: OrderedPair): Affinity[] {
  const needsEach =
    order.kind === 'mandatory' &&
    !needsOne &&
    first === 'start' &&
    (then === 'start' || (then === 'promote' && isPromotable(dependent))) &&
    prerequisite?.clone?.minimum === 0;
  if (!needsEach || !dependent.slot?.instance?.clone.isInterleaved) return [];
  return [
    {
      kind: 'interleave',
      source: order.id,
      dependent: { top: dependent.top, role: null },
      primary: { top: prerequisite.top, role: null, member: prerequisite.last },
      score: INFINITY,
      attribute: null,
      hasInfluence: dependent.slot.isCritical,
      isForStartOnly: order.symmetrical === false,
    },
  ];
}
