/** Machine-readable cluster data that monitoring systems need in addition to the status. */

export interface MonitoredNode {
  readonly name: string;
  readonly id: number;
  /** The node's quorum votes. */
  readonly votes: number;
  /** True if the node is in the local node's ring membership. */
  readonly isMember: boolean;
  /** True if the node is shutting down gracefully and its resources are moving away. */
  readonly isLeaving: boolean;
  /** The node attributes set by operators and agents, by name. */
  readonly attributes: Readonly<Record<string, string>>;
}

/** A location constraint that gives a resource a score on one node. */
export interface MonitoredLocation {
  readonly constraint: string;
  readonly resource: string;
  readonly node: string;
  readonly role: 'Promoted' | 'Unpromoted' | null;
  /** A score of plus or minus 1,000,000 means `must` (INFINITY in Pacemaker). */
  readonly score: number;
}

export interface MonitoringView {
  /** The wall-clock time at which the current configuration was applied; null before the cluster is created. */
  readonly configuredAt: string | null;
  /** The local node's ring id as `representative/sequence`; null until the ring has reported a membership. */
  readonly ring: string | null;
  readonly nodes: readonly MonitoredNode[];
  /** For each primitive, the number of failures on a node after which it moves away; null if there is no limit. */
  readonly thresholds: readonly { readonly resource: string; readonly failures: number | null }[];
  /**
   * The static location constraints. Rule-based ones are omitted, because their result changes with time and
   * attributes.
   */
  readonly locations: readonly MonitoredLocation[];
}
