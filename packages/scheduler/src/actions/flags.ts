/** Bit flags for the state of an action and for the semantics of an ordering between two actions. */

/** Flags for the state of an action. */
export const ACTION = {
  /** The action is not required. */
  optional: 1,
  /** The action can be executed. */
  runnable: 2,
  /** A pseudo-action: it executes nothing and only orders other actions. */
  pseudo: 4,
  /** A live migration may replace the action. */
  migratable: 8,
  /** The action is included in the transition graph even if it is optional. */
  alwaysInGraph: 16,
  /** The action becomes runnable once a minimum number of its predecessors are runnable. */
  minRunnable: 32,
  /** The action is executed by the DC, whichever node it concerns. */
  onDc: 64,
  /** A recurring operation that must be rescheduled because its parameters changed. */
  reschedule: 128,
  /**
   * A recurring operation whose only record is an expired failure. It may still be running, but its current result is
   * unknown.
   */
  expired: 256,
} as const;

/** Flags for the semantics of an ordering between a `first` and a `then` action. */
export const ORDER = {
  none: 0,
  /** `first` runs before `then` if both are scheduled. */
  ordered: 1,
  /** If `first` is required, `then` is required too. */
  firstImpliesThen: 2,
  /**
   * Marks the inverse of an ordering: "stop web, then stop database" for "start database, then start web". If the
   * database has to stop, web cannot be live-migrated. Whether web must stop at all follows from the ordering of the
   * starts.
   */
  thenImpliesFirst: 4,
  /** If `first` is unrunnable, `then` is unrunnable too. */
  unrunnableFirstBlocks: 8,
  /** If `then` is required and its resource is promoted, `first` is required too. */
  promotedThenImpliesFirst: 16,
  /** Like `firstImpliesThen`, but only for `then` actions on the same node as `first`. */
  firstImpliesSameNodeThen: 32,
  /** If `first` is required, `then` is included in the transition graph. */
  firstImpliesThenGraphed: 64,
  thenImpliesFirstGraphed: 128,
  /** The ordering applies only if both actions are on the same node. */
  ifOnSameNode: 256,
  /** Used for utilization: the ordering applies only if `first` is on the node where `then` runs or migrates to. */
  ifOnSameNodeOrTarget: 512,
  /** Used for anti-colocation: the ordering applies only if `first` is required and on the same node as `then`. */
  ifRequiredOnSameNode: 1024,
  /** `first` is a stop that is part of a restart. It becomes required if `then` is required or unrunnable. */
  intermediateStop: 2048,
  /** `then` becomes runnable once a minimum number of its `first` actions are runnable. */
  minRunnable: 4096,
  /** The ordering applies only if `first` is not replaced by a live migration. */
  ifFirstUnmigratable: 8192,
  /** `first` is runnable only if `then` is part of a live migration. */
  unmigratableThenBlocks: 16_384,
  /** If `first` is unrunnable, the live migration is abandoned and `then` becomes a real action. */
  firstElseThen: 32_768,
  /** If `then` is required, `first` is canceled. */
  thenCancelsFirst: 65_536,
  /** If `first` is unrunnable, `then` is unrunnable too, unless `then` would not change the resource's state. */
  asymmetric: 131_072,
  serialize: 262_144,
  /** The ordering is kept even if `then` is on a guest node. */
  guestAllowed: 524_288,
  /** `then` is a probe of the connection to the container that `first` starts. */
  nestedRemoteProbe: 1_048_576,
  /** If `then` is required and is not a live migration, `first` cannot be a live migration either. */
  thenForbidsMigration: 2_097_152,
} as const;
