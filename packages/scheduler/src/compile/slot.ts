/** What the configuration says about one thing that needs a node, after all inheritance has been resolved. */

import type { PrimitiveModel } from '../model/resource.ts';
import type { Settings } from '../model/settings.ts';

/** A primitive outside a clone, or one primitive of one clone instance. */
export interface Slot {
  /** The primitive's ID, with `:N` appended in a clone. */
  readonly id: string;
  /** The definition. For a resource that only the history knows, it has just the ID and the agent. */
  readonly primitive: PrimitiveModel;
  /** What the primitive sets or inherits now. Agents receive it as meta attributes. */
  readonly settings: Settings;
  /** The ID of the outermost group or clone that contains the primitive, or its own ID. */
  readonly top: string;
  /** The ID of the group that the primitive is a member of, without an instance number. */
  readonly group: string | null;
  readonly instance: { readonly clone: CloneSettings; readonly number: number } | null;
  /** The precondition for a start, as `docs/reference/configuration.md` defines it. */
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing';
  /** True if `requires` is `quorum` or `nothing` although the cluster has fencing. */
  readonly ignoresLostNodes: boolean;
  /** `maintenance` also ends the monitors. */
  readonly control: 'managed' | 'unmanaged' | 'maintenance';
  /** The highest role that `target-role` allows, or `null` if it sets no limit. */
  readonly targetRole: 'Stopped' | 'Unpromoted' | null;
  readonly priority: number;
  /** A score. */
  readonly stickiness: number;
  readonly isCritical: boolean;
  /** The fail count that bans the slot from a node. */
  readonly migrationThreshold: number;
  /** 0 if failures never expire. */
  readonly failureTimeoutMs: number;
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
  /** The most instances in the cluster. Each has a slot for every primitive; any further slots are removed ones. */
  readonly instances: number;
  readonly perNode: number;
  readonly isPromotable: boolean;
  /** The most promoted instances in the cluster. 0 unless the clone is promotable. */
  readonly promoted: number;
  readonly promotedPerNode: number;
  /** False if the agent never sets promotion scores. */
  readonly hasPromotionScores: boolean;
  /** False if the instances are interchangeable. A node's history then has one entry for all of them. */
  readonly isUnique: boolean;
  readonly isOrdered: boolean;
  readonly isInterleaved: boolean;
  readonly notifies: boolean;
  /** How many instances a dependent needs, or 0 for all that can run. */
  readonly minimum: number;
}
