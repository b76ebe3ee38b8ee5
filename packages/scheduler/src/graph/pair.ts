/** The edge type used to detect and break cycles in the transition graph. */

/** An ordering between two actions, each identified by its index in the list of all actions. */
export interface Pair {
  readonly first: number;
  readonly then: number;
  /** True if this ordering is dropped first when it is part of a cycle. */
  readonly yields?: boolean;
  /**
   * True if dropping this ordering is unsafe, for example because a start could precede the stop on another node.
   * Another ordering in the cycle is dropped instead.
   */
  readonly vital?: boolean;
}
