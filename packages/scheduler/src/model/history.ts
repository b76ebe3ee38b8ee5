/** The history of resources on nodes: operation results, fail counts and in-flight operations. */
import type { ResourceAgent } from './resource.ts';

/** The execution status of an operation, separate from its exit code. `pending` means that it has not finished. */
export type RecordStatus = 'pending' | 'done' | 'cancelled' | 'timed-out' | 'error' | 'not-installed';

/** The digests of the parameters that an operation ran with, copied from its action in the transition graph. */
export interface ParameterDigests {
  readonly all?: string;
}

/** The latest execution of an operation with a given name and interval, for one resource on one node. */
export interface OperationRecord {
  readonly id: string;
  /** `start`, `stop`, `monitor`, `promote`, `demote`, `migrate_to`, `migrate_from`, `notify`. */
  readonly operation: string;
  /** In milliseconds; 0 for a one-time operation. A `monitor` with interval 0 is a probe. */
  readonly intervalMs: number;
  /**
   * Increases with each operation that the node's executor starts, and thus orders the records. -1 if not known yet.
   */
  readonly callId: number;
  readonly status: RecordStatus;
  /** The agent's OCF exit code: 0 success, 7 not running, 8 running promoted, ... */
  readonly exitCode: number;
  /**
   * The exit code that counts as success: normally 0, but 7 for a probe of a resource assumed to be stopped, and 8 for
   * a monitor of a promoted resource.
   */
  readonly expectedExitCode: number;
  readonly exitReason?: string;
  /** When the operation's result last changed, in milliseconds since the Unix epoch. Required for `failure-timeout`. */
  readonly lastChangeMs?: number;
  readonly digests?: ParameterDigests;
  /** For a live migration: the source node. `migrateTarget` is the target node. */
  readonly migrateSource?: string;
  readonly migrateTarget?: string;
}

/**
 * The history of one resource on one node. The records may be in any order.
 *
 * The resource's state is *known* on the node, and is not probed again, if there is a finished `start`, `stop`,
 * `monitor`, `migrate_*`, `promote` or `demote` record.
 */
export interface ResourceHistory {
  readonly node: string;
  /** The ID of the primitive. For a clone instance, the base ID with or without `:N`. */
  readonly resource: string;
  readonly agent?: ResourceAgent;
  readonly operations: readonly OperationRecord[];
  /**
   * Failures from before the resource's state on this node last became unknown. They do not determine the state. A
   * failure matters only if its `on-fail` policy survives a probe (`on-fail.ts`).
   */
  readonly earlierFailures?: readonly OperationRecord[];
  /**
   * The digests of the parameters that the resource runs with. Used if `operations` has no start, because a probe
   * found the resource running.
   */
  readonly startDigests?: ParameterDigests;
  /**
   * The role that the plan assumes before `operations` is applied, instead of probing the resource. For example, a
   * resource that was removed from the configuration cannot be probed, so it is assumed to run until it is stopped.
   */
  readonly assumedRole?: 'Started' | 'Promoted';
}

/** The number of times that one operation of a resource has failed on a node since the last cleanup. */
export interface FailCount {
  readonly node: string;
  readonly resource: string;
  /** The operation that failed. Absent in older CIB formats, where the fail count applies to the whole resource. */
  readonly operation?: string;
  readonly intervalMs?: number;
  /** The fail count, from 0 to INFINITY (1000000). */
  readonly count: number;
  /** The time of the last failure in milliseconds since the Unix epoch, or 0 if unknown. */
  readonly lastFailureMs: number;
  /** The migration threshold does not apply while all fail counts of a resource on a node are waived. Not in a CIB. */
  readonly isWaived?: boolean;
  /** The `failure-timeout` is suspended, so `lastFailureMs` is 0. Used only for explanations. Not in a CIB. */
  readonly isExpirySuspended?: boolean;
  /** For a promotion: the nodes that have a fault for which it is to be tried again. Not in a CIB. */
  readonly impairedNodes?: readonly string[];
}

/**
 * An operation that is currently executing.
 *
 * If the plan contains the same action, that action is marked `inFlight` and must not be started again. Otherwise the
 * operation is still added to the graph, so that dependent actions wait for it.
 */
export interface InFlightAction {
  readonly kind:
    | 'probe'
    | 'start'
    | 'stop'
    | 'monitor'
    | 'promote'
    | 'demote'
    | 'notify'
    | 'migrateTo'
    | 'migrateFrom'
    | 'cancel'
    | 'fence';
  readonly node: string;
  /** The resource that the operation acts on. Absent for a fencing operation. */
  readonly resource?: string;
  /**
   * True if the operation has finished and its result is in the history, but dependent actions must still wait for
   * related work to complete.
   */
  readonly hasEnded?: boolean;
  /** The interval of a `monitor` or `cancel` action. */
  readonly intervalMs?: number;
  /** For `fence`: `reboot`, `off` or `on`. */
  readonly fenceOperation?: string;
  /** The source node of a live migration. */
  readonly migrateSource?: string;
  readonly migrateTarget?: string;
}
