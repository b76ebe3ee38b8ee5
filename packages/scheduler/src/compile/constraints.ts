/**
 * Compiles the constraints, once for each plan. Each colocation and order is resolved here, and the placement and the sequence get
 * their views of the result. One that names an unknown resource has no effect.
 */

import { type Affinity, affinitiesOf } from './affinities.ts';
import type { CompiledModel } from './compile.ts';
import { compileLocations, type LocationsByNode, type Nodes } from './locations.ts';
import { resolveNames } from './names.ts';
import { type Waits, waitsOf } from './needed-members.ts';
import { resolveColocation, resolveOrder } from './pairs.ts';
import { type Relations, relationsOf } from './relations.ts';
import type { Slot } from './slot.ts';

export interface CompiledConstraints {
  /** By the ID that their constraints name: that of a primitive, a group or a clone. */
  readonly locations: ReadonlyMap<string, LocationsByNode>;
  /** What draws the resources together, or apart. */
  readonly affinities: readonly Affinity[];
  /** What the top-level resources cannot run without. */
  readonly waits: Waits;
  /** What the slots need from each other, apart from the order within a group. */
  readonly relations: Relations;
}

/** The history decides which clone instances exist, and which slots are managed. So the constraints are compiled after the observation. */
interface Observed extends CompiledModel {
  readonly slots: readonly Slot[];
  readonly observation: { readonly nodes: Nodes; readonly slots: ReadonlyMap<string, Pick<Slot, 'control'>> };
}

/** Returns the cluster with its compiled constraints. */
export function compileConstraints<Cluster extends Observed>(
  cluster: Cluster,
): Cluster & { constraints: CompiledConstraints } {
  const { model, resources, slots, observation } = cluster;
  const names = resolveNames(resources, slots);
  const colocations = model.constraints.colocations.flatMap((each) => resolveColocation(each, names));
  const orders = model.constraints.orders.flatMap((each) => resolveOrder(each, names));
  const waits = waitsOf(colocations, orders);
  const constraints = {
    waits,
    locations: compileLocations(model, slots, observation.nodes),
    affinities: affinitiesOf(colocations, orders, waits),
    relations: relationsOf(colocations, orders, ({ id }) => observation.slots.get(id)?.control === 'managed'),
  };
  return { ...cluster, constraints };
}
