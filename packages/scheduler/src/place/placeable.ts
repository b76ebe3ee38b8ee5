/** The terms in which the placement decides: placeables that need nodes, the nodes, and the links between placeables. */

import type { Affinity } from '../compile/affinities.ts';
import type { Ban, Preference } from '../plan/comparison.ts';

/** A node. */
export interface PlacementNode {
  readonly name: string;
  /** The position in the list of all nodes, which is sorted by name. */
  readonly index: number;
  readonly isAvailable: boolean;
  readonly attributes: ReadonlyMap<string, string>;
  readonly capacity: ReadonlyMap<string, number>;
}

/** A top-level resource, or the promoted role of a clone. */
export interface Placeable {
  /** The ID of the top-level resource. */
  readonly id: string;
  /** A clone has one unit for each instance, and its promoted role has one for each promotion. Others have one. */
  readonly units: readonly Unit[];
  /** The most units on one node. */
  readonly perNode: number;
  /** What the members of each unit are: the primitives in order, or just the clone for a promoted role. */
  readonly parts: readonly { readonly id: string; readonly priority: number }[];
  /** How many of the leading members may move a unit. The next one is not `critical`. */
  readonly critical: number;
  /** Set for a promoted role. */
  readonly promotes: Promotable | null;
}

export interface Promotable {
  readonly clone: Placeable;
  /** The rating of each instance's promotion, by the index of the node. */
  readonly ratings: ReadonlyMap<Unit, readonly PromotionRating[]>;
  /** The nodes on which the latest promotion has failed. Each gets the role only if all other nodes are those it lists as impaired. */
  readonly failedOn: ReadonlyMap<PlacementNode, readonly string[]>;
  /** The nodes on which a promotion is a retry, even below the threshold: it has failed wherever it is possible. */
  readonly retriedOn: readonly PlacementNode[];
}

/** Members that get one node together. Each runs only if those before it do. */
export interface Unit {
  readonly members: readonly Member[];
  /** The ratings of the members, by the index of the node. Empty for a promotion, which has that of its instance. */
  readonly ratings: readonly (readonly Rating[])[];
  /** The node that the unit is on and that nothing of its own bans it from, or `null`. */
  readonly currentNode: PlacementNode | null;
}

export interface Member {
  /** The ID of the slot, or of the clone for a promotion. */
  readonly id: string;
  /** Where the member is, or was until the current transition stopped it. */
  readonly activeOn: readonly PlacementNode[];
  /** True if the current transition has stopped the member. */
  readonly isJustStopped: boolean;
  /** True if the member has failed or is just stopped, or if its stop or demotion is in flight. */
  readonly isGoingDown: boolean;
  /** True if the cluster does not control the member. It stays where it is, whatever is decided. */
  readonly isFixed: boolean;
  readonly isBlocked: boolean;
  /** Empty if the strategy ignores capacities. */
  readonly utilization: ReadonlyMap<string, number>;
}

/** What speaks against and for one member on one node, wherever the other resources run. */
export interface Rating {
  readonly bans: readonly Ban[];
  readonly preferences: readonly Preference[];
}

export interface PromotionRating extends Rating {
  /** The agent's score and the locations of the promoted role. The instance's own locations do not count in it. */
  readonly total: number;
  /** Decides between instances with equal totals on one node: the lower one is promoted. */
  readonly rank: number;
}

/** Makes the place of `dependent` depend on that of `primary`. */
export interface Link extends Pick<Affinity, 'source' | 'score' | 'attribute' | 'hasInfluence' | 'isForStartOnly'> {
  /** `instance` links a promoted role to the instances of its clone. */
  readonly kind: Affinity['kind'] | 'instance';
  readonly dependent: Placeable;
  readonly primary: Placeable;
  /** The position of the primary's member that counts. */
  readonly member: number;
  /** If true, `primary` is a promoted role, and the link refers to the instances that do not get it. */
  readonly isUnpromoted: boolean;
}

export const NEUTRAL: Rating = { bans: [], preferences: [] };

export const sumOf = (preferences: readonly Preference[]): number =>
  preferences.reduce((sum, { score }) => sum + score, 0);
