/** What programs that watch a cluster are told beside its status: facts by name, and no sentences. */

export interface MonitoredNode {
  readonly name: string;
  readonly id: number;
  /** What it counts in the quorum. */
  readonly votes: number;
  /** It is in the ring of the node that answers. */
  readonly isMember: boolean;
  /** It asked for leave, and what runs on it is moving away. */
  readonly isLeaving: boolean;
  /** What people and agents have written down about it, by name. */
  readonly attributes: Readonly<Record<string, string>>;
}

/** A constraint that gives one node a score for a resource. */
export interface MonitoredLocation {
  readonly constraint: string;
  readonly resource: string;
  readonly node: string;
  readonly role: 'Promoted' | 'Unpromoted' | null;
  /** Plus or minus 1,000,000 is `must`. */
  readonly score: number;
}

export interface MonitoringView {
  /** When the document in force came into force, in civil time; null before the founding. */
  readonly configuredAt: string | null;
  /** The ring of the node that answers, as `representative/sequence`; null until the ring has told. */
  readonly ring: string | null;
  readonly nodes: readonly MonitoredNode[];
  /** The top-level resources. `isAway`: it should be there for its users, and is known not to be. */
  readonly services: readonly { readonly id: string; readonly isAway: boolean }[];
  /** After how many failures on a node each primitive moves; null: never. */
  readonly thresholds: readonly { readonly resource: string; readonly failures: number | null }[];
  /** Without those whose nodes or score follow from a condition: what they come to changes with time and attributes. */
  readonly locations: readonly MonitoredLocation[];
}
