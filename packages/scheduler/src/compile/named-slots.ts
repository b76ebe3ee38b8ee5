/** Resolves the resource IDs in constraints to slots. */

import type { CloneSettings, Slot } from './slot.ts';

/** The slots that an ID stands for. */
export interface Named {
  /** The members of each instance of a clone, in order. Any other resource is a single instance. */
  readonly instances: readonly (readonly Slot[])[];
  /** Set if the ID stands for a whole clone. */
  readonly clone: CloneSettings | null;
}

/** Returns the ID of the slot's group with its instance number, or the slot's own ID if it is in no group. */
export const unitOf = ({ id, group, instance }: Slot): string =>
  group === null ? id : instance ? `${group}:${instance.number}` : group;

/** Splits slots into groups and single primitives. Each instance of a clone counts on its own. */
export const unitsOf = (slots: readonly Slot[]): readonly (readonly Slot[])[] => [
  ...Map.groupBy(slots, unitOf).values(),
];

/** Returns what each ID stands for. The ID of a cloned primitive or group stands for the whole clone. */
export function namedSlots(slots: readonly Slot[]): ReadonlyMap<string, Named> {
  const named = new Map<string, Named>();
  for (const slot of slots) named.set(slot.id, { instances: [[slot]], clone: null });
  for (const [id, members] of Map.groupBy(slots, unitOf)) named.set(id, { instances: [members], clone: null });
  for (const [clone, members] of Map.groupBy(slots, ({ instance }) => instance?.clone)) {
    if (!clone) continue;
    const whole = { instances: unitsOf(members), clone };
    for (const { primitive, group } of members)
      for (const id of [clone.id, primitive.id, group]) if (id !== null) named.set(id, whole);
  }
  return named;
}
