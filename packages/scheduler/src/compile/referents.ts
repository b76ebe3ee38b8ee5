/** Resolves the resource IDs that constraints use. */

import type { ResourceModel } from '../model/resource.ts';
import { configuredTree, primitivesIn } from '../model/resource-tree.ts';

/** What an ID names: the primitives `first` to `last`, by their positions in the top-level resource `top`. */
export interface Referent {
  readonly top: ResourceModel;
  readonly first: number;
  readonly last: number;
}

/** Returns the referent of each primitive, group and clone, by its ID. */
export function referentsOf(resources: readonly ResourceModel[]): ReadonlyMap<string, Referent> {
  const referents = new Map<string, Referent>();
  for (const top of resources) {
    const primitives = primitivesIn(top);
    for (const { id } of configuredTree(top)) referents.set(id, { top, first: 0, last: primitives.length - 1 });
    for (const [index, { id }] of primitives.entries()) referents.set(id, { top, first: index, last: index });
  }
  return referents;
}
