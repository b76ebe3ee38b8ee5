/**
 * The scheduler's output: the node assignments, the transition graph, a summary of the changes, and the reasons for
 * them.
 */

import type { InFlightAction, ParameterDigests } from '../model/history.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { Candidate } from './comparison.ts';

export type AssignedRole = 'Stopped' | 'Started' | 'Unpromoted' | 'Promoted';

/** The current and assigned node and role of one primitive or clone instance (`id:N`). */
export interface ResourceAssignment {
  readonly resource: string;
  /** The ID of the outermost group or clone that contains the resource, or its own ID if there is none. */
  readonly top: string;
  readonly managed: boolean;
  readonly blocked: boolean;
  readonly currentRole: AssignedRole;
  readonly currentNodes: readonly string[];
  readonly nextRole: AssignedRole;
  readonly nextNode: string | null;
  /** The comparison of all nodes, in the order of their names. Empty for a removed resource. */
  readonly candidates: readonly Candidate[];
  /** How the assigned node fared in the comparison for the promotion. `null` unless the resource is a placed, promotable instance. */
  readonly promotion: Candidate | null;
}

/** The assignment of every primitive, in configuration order. */
export interface Assignment {
  readonly resources: readonly ResourceAssignment[];
}

export type ActionKind = InFlightAction['kind'] | 'clearFailCount' | 'deleteHistory' | 'shutdown' | 'pseudo';

/** One action of a transition. */
export interface GraphAction {
  /**
   * The action's ID, such as `web_start_0@node1`, `fence_reboot@node2` or `grp_running_0`. It is unique within the
   * graph, and equal input gives the same IDs.
   */
  readonly id: string;
  readonly kind: ActionKind;
  /**
   * The agent action: `start`, `stop`, `monitor`, `promote`, `demote`, `notify`, `migrate_to`, ... For
   * `fence` it is `reboot`, `off` or `on`.
   */
  readonly operation: string;
  /** The primitive or instance (`id:N`). A pseudo-action may belong to a group or clone instead. */
  readonly resource: string | null;
  /**
   * The name under which the node's history records the resource. An anonymous clone instance has no instance number
   * unless it is already recorded with one.
   */
  readonly recordedAs: string | null;
  /** The node that executes the action, or the target node for `fence`. `null` for most pseudo-actions. */
  readonly node: string | null;
  /** The interval of a recurring monitor or of the monitor to `cancel`; otherwise 0. */
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /**
   * The exit code that counts as success: normally 0, but 7 for a probe of a resource assumed to be stopped, and 8 for
   * a monitor of a promoted resource.
   */
  readonly expectedExitCode: number;
  /** For a notification: whether it is sent before or after, and for which operation. */
  readonly notify: { readonly type: 'pre' | 'post'; readonly operation: string } | null;
  /** The source node of a live migration, set for `migrateTo` and `migrateFrom`. */
  readonly migrateSource: string | null;
  readonly migrateTarget: string | null;
  /** The resource's parameters for this operation on this node. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The meta attributes that the agent receives as `OCF_RESKEY_CRM_meta_*`, with dashes replaced by underscores. */
  readonly meta: Readonly<Record<string, string>>;
  /**
   * The digests to record with the result (`OperationRecord.digests`), so that later plans can detect parameter
   * changes.
   */
  readonly digests: ParameterDigests | null;
  /**
   * True if the operation is already executing and must not be started again. The action completes when that operation
   * does.
   */
  readonly inFlight: boolean;
  /** If true, the transition continues after a failure of this action as if it had succeeded. */
  readonly failureIgnored: boolean;
  readonly reason: PlanReason | null;
}

/** A dependency between two action IDs: `first` must have finished, or become unnecessary, before `then` starts. */
export interface GraphEdge {
  readonly first: string;
  readonly then: string;
}

/** An acyclic graph of actions. An action may start once all its predecessors have succeeded. */
export interface TransitionGraph {
  readonly actions: readonly GraphAction[];
  readonly edges: readonly GraphEdge[];
  /** The orderings that were dropped to break cycles. Empty unless the constraints conflict or resources swap nodes. */
  readonly leftOut: readonly GraphEdge[];
}

export type SummaryVerb =
  'Start' | 'Stop' | 'Move' | 'Migrate' | 'Restart' | 'Recover' | 'Promote' | 'Demote' | 'Re-promote' | 'Fence';

/** One line of the transition summary. */
export interface SummaryEntry {
  readonly verb: SummaryVerb;
  /** The resource that changes. `null` if the entry is the fencing of a node. */
  readonly resource: string | null;
  /** The target node of a `Fence` entry. */
  readonly node: string | null;
  readonly fenceOperation: string | null;
  readonly fromRole: string | null;
  readonly fromNode: string | null;
  readonly toRole: string | null;
  readonly toNode: string | null;
  /** True if the action is required but not runnable. */
  readonly blocked: boolean;
  readonly reason: PlanReason | null;
}

/** The state of a node as determined by the scheduler. */
export interface NodeVerdict {
  readonly node: string;
  readonly online: boolean;
  readonly unclean: boolean;
  readonly standby: boolean;
  readonly pending: boolean;
  readonly maintenance: boolean;
  /** The reason why the node is unclean. */
  readonly reason: PlanReason | null;
}

/** An optional move that waits until the linked services are at rest. */
export interface PostponedMove {
  /** The top-level resource that will move, and its destination. */
  readonly resource: string;
  readonly node: string;
  /** The top-level resources that get a new node with the move, including `resource`. */
  readonly affected: readonly string[];
  readonly awaited: {
    /**
     * `score` is the first monitor of an instance without a promotion score. `write` is an operation that has changed an attribute.
     * `blocked` is a step that could not follow the move.
     */
    readonly event: 'probe' | 'start' | 'promote' | 'score' | 'write' | 'fence' | 'blocked';
    /** The primitive or instance. `null` for `fence`. */
    readonly resource: string | null;
    readonly node: string;
  };
}

/** The complete result of a scheduler run (the plan). */
export interface Schedule {
  readonly assignment: Assignment;
  readonly graph: TransitionGraph;
  readonly summary: readonly SummaryEntry[];
  readonly postponed: readonly PostponedMove[];
  readonly nodes: readonly NodeVerdict[];
  /**
   * When the scheduler must run again even if nothing happens, for example because a failure expires.
   * `null` if never.
   */
  readonly recheckAtMs: number | null;
  /** The resources that have a required but unrunnable action, each with the reason. */
  readonly blocked: readonly { readonly resource: string; readonly reason: PlanReason }[];
}
