/** What the nodes' reports say about the cluster at this moment. It contains no decision about where anything should run. */

import type { OperationRecord } from '../model/history.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { ResourceAgent } from '../model/resource.ts';

/** The role of an active resource. `Started` is for resources that are not promotable. */
export type ActiveRole = 'Started' | 'Unpromoted' | 'Promoted';

export interface Observation {
  /** All nodes by name, sorted by name. */
  readonly nodes: ReadonlyMap<string, ObservedNode>;
  /** One entry for each slot, by its ID. */
  readonly slots: ReadonlyMap<string, ObservedSlot>;
  /** The failures that no longer count. The other fields already disregard them. */
  readonly obsoleteFailures: readonly ObsoleteFailure[];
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
   * What each node's history has for the slot, also where it is stopped. The instances of an anonymous clone all have
   * the node's entry, but only one of them has its `definition` and `monitors`.
   */
  readonly records: ReadonlyMap<string, NodeRecords>;
  /** True if a failure, or `multiple-active: block`, forbids every step until an operator has cleaned it up. */
  readonly isBlocked: boolean;
  readonly migration: Migration | null;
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
}

export interface NodeRecords {
  /** The name of the slot in this node's history. */
  readonly recordedAs: string;
  /** The agent that ran the recorded operations, or `null` if the history does not name it. */
  readonly agent: ResourceAgent | null;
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
