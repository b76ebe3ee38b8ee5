/** What the configuration says about one thing that needs a node, after all inheritance has been resolved. */

import type { MetaAttributes, PrimitiveModel } from '../model/resource.ts';

/** A primitive outside a clone, or one primitive of one clone instance. */
export interface Slot {
  /** The primitive's ID, with `:N` appended in a clone. */
  readonly id: string;
  /** The definition. For a resource that only the history knows, it has just the ID and the agent. */
  readonly primitive: PrimitiveModel;
  /** The meta attributes that are in effect now. Agents receive them. */
  readonly meta: MetaAttributes;
  /** The ID of the group that the primitive is a member of, without an instance number. */
  readonly group: string | null;
  readonly instance: { readonly clone: CloneSettings; readonly number: number } | null;
  /** The precondition for a start, as `docs/reference/configuration.md` defines it. */
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing';
  /** True if `requires` is `quorum` or `nothing` although the cluster has fencing. */
  readonly ignoresLostNodes: boolean;
  /** `maintenance` also ends the monitors. */
  readonly control: 'managed' | 'unmanaged' | 'maintenance';
  readonly multipleActive: 'stop-start' | 'stop-unexpected' | 'stop-only' | 'block';
  readonly allowsLiveMigration: boolean;
  readonly utilization: ReadonlyMap<string, number>;
  /** The nodes on which `discovery` and the location constraints allow a probe. */
  readonly discoverableOn: ReadonlySet<string>;
  /** True if the configuration has no such resource or instance, although the history shows it. */
  readonly isRemoved: boolean;
}

/** The settings of a clone. All its slots share one object. */
export interface CloneSettings {
  readonly id: string;
  readonly isPromotable: boolean;
  /** False if the instances are interchangeable. A node's history then has one entry for all of them. */
  readonly isUnique: boolean;
  readonly isOrdered: boolean;
  readonly isInterleaved: boolean;
  readonly notifies: boolean;
  /** How many instances a dependent needs, or 0 for all that can run. */
  readonly minimum: number;
}
