/** Resolves the resource IDs that constraints use. */

import { configuredTree, primitivesIn } from '../model/resource-tree.ts';
import type { CompiledResource } from './resources.ts';
import type { CloneSettings, Slot } from './slot.ts';

/** What an ID stands for: the primitives `first` to `last`, by their positions in the top-level resource `top`. */
export interface Named {
  readonly top: string;
  readonly first: number;
  readonly last: number;
  /** The slot of the first primitive, in the first instance. A clone without instances has none. */
  readonly slot: Slot | undefined;
  /** Set if the ID is that of a clone, or of anything in it. */
  readonly clone: CloneSettings | null;
  /** The members of each instance of the whole clone, in order. Any other resource is a single instance. */
  readonly instances: readonly (readonly Slot[])[];
}

/** Returns the ID of the slot's group with its instance number, or the slot's own ID if it is in no group. */
export const unitOf = ({ id, group, instance }: Slot): string =>
  group === null ? id : instance ? `${group}:${instance.number}` : group;

/** Splits slots into groups and single primitives. Each instance of a clone counts on its own. */
export const unitsOf = (slots: readonly Slot[]): readonly (readonly Slot[])[] => [
  ...Map.groupBy(slots, unitOf).values(),
];

/** Returns what the ID of each configured primitive, group and clone stands for. */
export function resolveNames(
  resources: readonly CompiledResource[],
  slots: readonly Slot[],
): ReadonlyMap<string, Named> {
  const slotsOf = Map.groupBy(slots, ({ top }) => top);
  const names = new Map<string, Named>();
  for (const { definition, clone } of resources) {
    const top = definition.id;
    const own = (slotsOf.get(top) ?? []).filter(({ instance }) => !clone || instance);
    const primitives = primitivesIn(definition);
    const whole = { top, first: 0, last: primitives.length - 1, slot: own[0], clone, instances: unitsOf(own) };
    for (const { id } of configuredTree(definition)) names.set(id, whole);
    for (const [index, { id }] of primitives.entries()) {
      const instances = clone ? whole.instances : [own.slice(index, index + 1)];
      names.set(id, { top, first: index, last: index, slot: own[index], clone, instances });
    }
  }
  return names;
}
