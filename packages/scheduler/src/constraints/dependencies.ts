/** Finds the orders that restrict where the instances of an interleaved clone are placed. */

import { indexBy } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OrderConstraint } from '../model/constraint.ts';
import { type Cluster, primitivesOf, type Resource, wholeTree } from '../state/cluster.ts';
import { namedResource } from './named-resource.ts';

/** An order by which an instance of a clone is placed only beside an instance of another clone. */
interface Pairing {
  readonly id: string;
  /** The primitives of each instance of the prerequisite. */
  readonly alternatives: readonly (readonly Resource[])[];
  /** False if an instance needs the prerequisite only to start, and not to keep running. */
  readonly isSymmetric: boolean;
}

const orderedThen = indexBy((order: ClusterModel['constraints']['orders'][number]) =>
  'sets' in order ? null : order.then,
);

/** Returns the pairings of a clone. Orders of sets pair nothing. */
export const pairingsOf = (cluster: Cluster, clone: Resource): readonly Pairing[] =>
  (clone.clone?.interleave ? [...new Set(wholeTree(clone).map(({ baseId }) => baseId))] : [])
    .filter((id) => namedResource(cluster, id) === clone)
    .flatMap((id) => orderedThen(cluster.model.constraints.orders, id))
    .flatMap((order) => ('sets' in order ? [] : (pairingBy(cluster, order) ?? [])));

function pairingBy(cluster: Cluster, order: OrderConstraint): Pairing | null {
  const { id, kind, firstAction, thenAction, requireAll, symmetrical: isSymmetric = true } = order;
  const first = namedResource(cluster, order.first);
  // Only some nodes have a promoted instance, so a promotion is never paired by node.
  if (kind !== 'mandatory' || firstAction !== 'start' || requireAll === false || first?.clone?.min !== 0) return null;
  // A symmetrical order pairs the instances even if it names only their promotion.
  if (thenAction !== 'start' && !(thenAction === 'promote' && isSymmetric)) return null;
  const alternatives = first.children.map(membersThatCount);
  return alternatives.flat().some(({ managed }) => managed) ? { id, alternatives, isSymmetric } : null;
}

/** The cluster starts a group without its unmanaged members, so they count only if there are no others. */
function membersThatCount(resource: Resource): readonly Resource[] {
  const members = primitivesOf(resource);
  return members.some(({ managed }) => managed) ? members.filter(({ managed }) => managed) : members;
}
