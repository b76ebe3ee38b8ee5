/** Translates the colocations and orders into relations between slots, as `docs/reference/configuration.md` defines them. */

import type { ConstraintRole, OrderedOperation, OrderKind } from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { type Named, unitOf } from './names.ts';
import { type Activation, type ColocatedPair, isActivation, type OrderedPair } from './pairs.ts';
import type { Slot } from './slot.ts';

export const OPPOSITE = { start: 'stop', stop: 'start', promote: 'demote', demote: 'promote' } as const;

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

/** False if the cluster neither starts nor stops the slot. */
export type ManagedTest = (slot: Slot) => boolean;

export function relationsOf(
  colocated: readonly ColocatedPair[],
  ordered: readonly OrderedPair[],
  isManaged: ManagedTest,
): Relations {
  const colocations = colocated.flatMap(colocationOf);
  const runsBeside = besideTest(colocations);
  return {
    dependencies: ordered.flatMap((pair) => dependencyOf(pair, isManaged, runsBeside)),
    precedences: ordered.flatMap(precedencesOf),
    colocations,
  };
}

const isSymmetric = ({ kind, symmetrical }: OrderedPair['order']): boolean =>
  kind !== 'serialize' && symmetrical !== false;

type BesideTest = (dependent: Named, clone: Named) => boolean;

function dependencyOf(pair: OrderedPair, isManaged: ManagedTest, runsBeside: BesideTest): readonly Dependency[] {
  const { order, firsts, first, dependent, then, needsOne } = pair;
  if (order.kind !== 'mandatory' || !isActivation(first) || !isActivation(then)) return [];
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

function precedencesOf({ order, firsts, first, dependent, then }: OrderedPair): readonly Precedence[] {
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

function colocationOf({ constraint, dependent, primary }: ColocatedPair): readonly Colocation[] {
  if (Math.abs(constraint.score) < INFINITY || !dependent.slot || !primary.slot) return [];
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
