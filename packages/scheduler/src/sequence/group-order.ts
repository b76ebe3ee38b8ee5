/** The dependencies between the members of a group. They follow from which members may be active, so they are not compiled. */

import { unitsOf } from '../compile/names.ts';
import { type Activation, neighbors } from '../compile/pairs.ts';
import type { Dependency, ManagedTest } from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import type { Situation } from './situation.ts';
import type { SlotState } from './slot-state.ts';

export function groupDependencies(
  { slots, observation }: Situation,
  states: readonly SlotState[],
): readonly Dependency[] {
  const uncertain = states.filter(({ copies, probes }) => copies.length + probes.length > 0);
  const mayBeActive = new Set(uncertain.map(({ slot }) => slot));
  const isManaged: ManagedTest = ({ id }) => observation.slots.get(id)?.control === 'managed';
  return unitsOf(slots).flatMap((members) => withinGroup(members, isManaged, (slot) => mayBeActive.has(slot)));
}

/** Each member of a group depends on the managed member before it. */
function withinGroup(
  all: readonly Slot[],
  isManaged: ManagedTest,
  mayBeActive: (slot: Slot) => boolean,
): readonly Dependency[] {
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
