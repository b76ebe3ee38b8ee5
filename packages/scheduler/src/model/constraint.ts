/** The configured location, colocation and ordering constraints. */
import type { PlanReason } from './plan-reason.ts';
import type { Condition } from './rule.ts';

export type ConstraintRole = 'Started' | 'Unpromoted' | 'Promoted' | 'Stopped';

/** A rule of a location constraint. The nodes that match `condition` get the score. */
export interface LocationRule {
  readonly id: string;
  readonly score: number;
  /** The name of a node attribute whose value is used instead of `score`. */
  readonly scoreAttribute?: string;
  readonly role?: ConstraintRole;
  readonly condition: Condition;
}

/** Makes a resource prefer or avoid certain nodes. Has either `node` and `score`, or `rules`. */
export interface LocationConstraint {
  readonly id: string;
  /** Why the manager has generated the constraint. Absent if it is configured. */
  readonly origin?: PlanReason;
  readonly resource: string;
  readonly role?: ConstraintRole;
  readonly node?: string;
  readonly score?: number;
  readonly rules?: readonly LocationRule[];
  /** Whether the resource is probed on the nodes that the constraint matches. Defaults to `always`. */
  readonly discovery?: 'always' | 'never' | 'exclusive';
}

/** Places the dependent on the same node as the primary or, with a negative score, on a different node. */
export interface ColocationConstraint {
  readonly id: string;
  readonly dependent: string;
  readonly dependentRole?: ConstraintRole;
  readonly primary: string;
  readonly primaryRole?: ConstraintRole;
  readonly score: number;
  /** Colocate on nodes with the same value of this attribute instead of on the same node. Defaults to `#uname`. */
  readonly nodeAttribute?: string;
  /**
   * Whether the dependent's preferences and failures may move an active primary. Defaults to the dependent's `critical`
   * meta attribute.
   */
  readonly influence?: boolean;
}

/** One stage of an order. Its members are not ordered among themselves. */
export interface ResourceSet {
  readonly id: string;
  readonly resources: readonly string[];
  /** If false, the next set waits for any one member of this set instead of all. */
  readonly requireAll: boolean;
  /** Defaults to `start`. */
  readonly action?: OrderedOperation;
}

export type OrderedOperation = 'start' | 'stop' | 'promote' | 'demote';
export type OrderKind = 'mandatory' | 'optional' | 'serialize';

/** Runs `firstAction` of the resource `first` before `thenAction` of the resource `then`. */
export interface OrderConstraint {
  readonly id: string;
  readonly first: string;
  readonly firstAction: OrderedOperation;
  readonly then: string;
  readonly thenAction: OrderedOperation;
  readonly kind: OrderKind;
  /** Whether the opposite operations run in reverse order. Defaults to true, and is always false for `serialize`. */
  readonly symmetrical?: boolean;
  /** If false and `first` is a clone, `then` waits for just one instance instead of all. */
  readonly requireAll?: boolean;
}

/** Orders each set after the one before it. With `serialize`, no two members of any sets act at the same time. */
export interface OrderSetConstraint {
  readonly id: string;
  readonly kind: OrderKind;
  readonly symmetrical?: boolean;
  readonly sets: readonly ResourceSet[];
}

/** All constraints by kind, each in configuration order. */
export interface ConstraintsModel {
  readonly locations: readonly LocationConstraint[];
  readonly colocations: readonly ColocationConstraint[];
  readonly orders: readonly (OrderConstraint | OrderSetConstraint)[];
}
