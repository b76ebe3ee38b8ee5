/** Types that describe the current state of a cluster's nodes and resources. */

export interface DescribedNode {
  readonly node: string;
  /**
   * The node state in Pacemaker's terms: `online`, `offline`, `standby`, `pending`, `maintenance`, `unclean (offline)`,
   * ...
   */
  readonly state: string;
  /** True if the state is simply `online` or `offline`, with no qualifier. */
  readonly plain: boolean;
}

/** The status of a primitive, or of a clone instance that is listed individually. */
export interface PrimitiveStatus {
  readonly kind: 'primitive';
  readonly id: string;
  /** The resource agent as `class:provider:type`. */
  readonly agent: string;
  /** `Stopped`, `Started`, `Unpromoted` or `Promoted`. */
  readonly role: string;
  readonly failed: boolean;
  /** True if the resource is no longer configured. */
  readonly removed: boolean;
  readonly flags: readonly string[];
  /**
   * The nodes where the resource is active; several if it is multiple-active. For a resource with a shutdown lock, the
   * node that it is locked to.
   */
  readonly nodes: readonly string[];
}

/** Instances of an anonymous clone that have the same role and are listed only by node. */
export interface InstancesStatus {
  readonly role: string;
  readonly flags: readonly string[];
  readonly nodes: readonly string[];
}

export interface CollectiveStatus {
  readonly kind: 'group' | 'clone';
  readonly id: string;
  /** For a clone, the ID of the cloned resource if it differs from the clone's ID. */
  readonly of: string | null;
  readonly flags: readonly string[];
  /** Group members, and the clone instances that are listed individually. */
  readonly parts: readonly DescribedResource[];
  /** The clone instances that are not listed individually, grouped by role. */
  readonly instances: readonly InstancesStatus[];
}

export type DescribedResource = PrimitiveStatus | CollectiveStatus;

export interface ClusterStatus {
  readonly nodes: readonly DescribedNode[];
  /**
   * The status of each resource, in configuration order. Resources that are no longer configured but still active come
   * last.
   */
  readonly resources: readonly DescribedResource[];
}
