/** Bit flags for the state of an action and for the semantics of an ordering between two actions. */

/** Flags for the state of an action. */
export const ACTION = {
  /** The action is not required. */
  optional: 1,
  /** The action can be executed. */
  runnable: 2,
  /** A pseudo-action: it executes nothing and only orders other actions. */
  pseudo: 4,
  /** This stop or start may be replaced by a live migration. */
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
   * Marks a recurring operation whose only history record is an expired failure. The operation may still be running,
   * but its current result is unknown.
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
   * Marks the reverse (stop) direction of an ordering constraint: "stop web, then stop database" for "start database,
   * then start web". If the database has to stop, web cannot be live-migrated. This flag does not force web to stop;
   * the ordering of the starts decides that.
   */
  thenImpliesFirst: 4,
  /** If `first` is unrunnable, `then` is unrunnable too. */
  unrunnableFirstBlocks: 8,
  /** If the `then` action is required and its resource is promoted, the `first` action becomes required too. */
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
  /**
   * The `first` action is the stop of a possible restart. That stop becomes required if the `then` action is required
   * or unrunnable.
   */
  intermediateStop: 2048,
  /** `then` becomes runnable once a minimum number of its `first` actions are runnable. */
  minRunnable: 4096,
  /** The ordering applies only if `first` is not replaced by a live migration. */
  ifFirstUnmigratable: 8192,
  /**
   * Orders the steps of a live migration: the `first` action is runnable only if the `then` action is runnable and may
   * still be part of the migration.
   */
  unmigratableThenBlocks: 16_384,
  /**
   * If the `first` action (`migrate_from`) is unrunnable, the live migration is abandoned and the `then` action (the
   * start) is really executed instead of being a pseudo-action.
   */
  firstElseThen: 32_768,
  /** If `then` is required, `first` is canceled. */
  thenCancelsFirst: 65_536,
  /** If `first` is unrunnable, `then` is unrunnable too, unless `then` would not change the resource's state. */
  asymmetric: 131_072,
  serialize: 262_144,
  /** The `then` action is a stop or demotion that the fencing `first` implies. Neither changes the other's flags. */
  afterFencing: 524_288,
  /** If `then` is required and is not a live migration, `first` cannot be a live migration either. */
  thenForbidsMigration: 1_048_576,
  /** A guarantee depends on the ordering, so a cycle is broken at another ordering if possible. */
  guaranteed: 2_097_152,
} as const;
