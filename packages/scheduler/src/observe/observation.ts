/** What the nodes' reports say about the cluster at this moment. It contains no decision about where anything should run. */

import type { Slot } from '../compile/slot.ts';
import type { OperationRecord } from '../model/history.ts';
import type { PlanReason } from '../model/plan-reason.ts';

/** The role of an active resource. `Started` is for resources that are not promotable. */
export type ActiveRole = 'Started' | 'Unpromoted' | 'Promoted';

export interface Observation {
  /** All nodes by name, sorted by name. */
  readonly nodes: ReadonlyMap<string, ObservedNode>;
  /** One entry for each slot, by its ID. */
  readonly slots: ReadonlyMap<string, ObservedSlot>;
  /** The failures that no longer count. The other fields already disregard them. */
  readonly obsoleteFailures: readonly ObsoleteFailure[];
  /** When the observation changes without any news, for example because a failure expires. `null` if never. */
  readonly recheckAtMs: number | null;
}

export interface ObservedNode {
  readonly name: string;
  /**
   * - `online`: the node's manager runs operations.
   * - `joining`: the node is a member, but runs no operation until its manager has joined.
   * - `absent`: the node runs no operation. Its resources are off only if `fencing` is `null`.
   */
  readonly contact: 'online' | 'joining' | 'absent';
  /**
   * Set if the node must be fenced. `isPossible` is false if this partition may not fence, has no means to, or manages
   * no resource.
   */
  readonly fencing: { readonly reason: PlanReason; readonly isPossible: boolean } | null;
  /** True if resources may be placed on the node. */
  readonly isAvailable: boolean;
  /** `on-fail` if only a failure with `on-fail: standby` has put the node in standby. */
  readonly standby: 'requested' | 'on-fail' | null;
  readonly isShuttingDown: boolean;
  readonly isInMaintenance: boolean;
  readonly attributes: ReadonlyMap<string, string>;
}

export interface ObservedSlot {
  /** The places where the slot is or may be active. More than one is a live migration, or makes it multiple-active. */
  readonly copies: readonly Copy[];
  /** The nodes whose history settles whether the slot is active there. The instances of an anonymous clone share them. */
  readonly knownOn: ReadonlySet<string>;
  /**
   * What each node's history has for the slot. A node that only has a configured slot stopped may be left out. The instances
   * of an anonymous clone all have the node's entry, but only one of them has its `definition` and `monitors`.
   */
  readonly records: ReadonlyMap<string, NodeRecords>;
  /**
   * The slot's own `control`, unless its situation takes it out of the cluster's hands: it is pinned, or it is
   * active on a node in maintenance mode, or nothing can fence. A slot that is blocked, or not `managed`, stays as it is.
   */
  readonly control: Slot['control'];
  /** True if a failure or `multiple-active: block` forbids every step until an operator has cleaned up. */
  readonly isBlocked: boolean;
  readonly migration: Migration | null;
  /** Where failures forbid the slot. The instances of an anonymous clone share them. */
  readonly bans: readonly FailureBan[];
  /**
   * The nodes on which the operation has a fail count, and has not succeeded since, each with the `impairedNodes` of that count.
   * The instances of an anonymous clone share them.
   */
  readonly failedOn: Readonly<Record<'start' | 'promote', ReadonlyMap<string, readonly string[]>>>;
  /** The promotion scores that the agent has set, by node. Empty unless the clone is promotable. */
  readonly promotionScores: ReadonlyMap<string, number>;
}

/**
 * - `threshold`: the fail count on the node has reached `migration-threshold`.
 * - `hard-error`: the agent has reported that it cannot work on the node.
 * - `failed-promotion`: a promotion on the node has failed, and the instance has not been recovered yet.
 * - `on-fail-stop`: an operation with `on-fail: stop` has failed, on any node.
 * - `stop-only`: the slot is multiple-active, with `multiple-active: stop-only`.
 */
export type BanCause = 'threshold' | 'hard-error' | 'failed-promotion' | 'on-fail-stop' | 'stop-only';

export interface FailureBan {
  /** `null` for all nodes. */
  readonly node: string | null;
  /** `Promoted` if the slot may still run unpromoted. */
  readonly role: 'Promoted' | null;
  readonly cause: BanCause;
  readonly reason: PlanReason;
}

/** A slot on one node where it is not known to be stopped. */
export interface Copy {
  readonly node: string;
  /** The highest role that the copy may have. A start or promotion in flight counts as if it had succeeded. */
  readonly role: ActiveRole;
  /** The recovery that a failure has made due: a demotion, or a stop. `null` if the copy is healthy, or its failure is ignored. */
  readonly recovery: 'demote' | 'stop' | null;
  readonly hasFailedStop: boolean;
  /** True if a demotion has failed. The copy may still be promoted, and only its stop ends that. */
  readonly hasFailedDemotion: boolean;
  /**
   * True if the copy may be promoted, but is not known to work in that role: it has failed so, or a promotion or demotion
   * has failed. While it is blocked or not `managed`, it forbids new promotions in its clone, but displaces no confirmed primary.
   */
  readonly isRoleInDoubt: boolean;
}

export interface NodeRecords {
  /** The name of the slot in this node's history. */
  readonly recordedAs: string;
  /** True if the history names another agent than the configured one. */
  readonly hasOtherAgent: boolean;
  /** The operations that the history lists without a result, as that of a CIB can. */
  readonly pending: readonly string[];
  /**
   * The operation whose digests describe the parameters that the copy runs with, or `null` if none does. If its start and
   * its promotion had different parameters, this is the one that differs from the configuration.
   */
  readonly definition: Pick<OperationRecord, 'operation' | 'intervalMs' | 'digests'> | null;
  /** The recurring monitors that the node is running, with their latest results. One whose failure has expired is left out. */
  readonly monitors: readonly OperationRecord[];
}

/**
 * A live migration that has not ended.
 *
 * - `sent`: `migrate_to` has succeeded or is in flight, and `migrate_from` has not ended. Both nodes have a copy.
 * - `received`: both operations have succeeded. Only the target has a copy, but the source still needs its stop.
 */
export interface Migration {
  readonly stage: 'sent' | 'received';
  readonly source: string;
  readonly target: string;
}

export interface ObsoleteFailure {
  readonly slot: string;
  readonly node: string;
  readonly reason: PlanReason;
}
