/**
 * A node as input to the scheduler. The code in `observe/nodes.ts` derives whether it may run resources and whether it must be
 * fenced.
 */
import type { PlanReason } from './plan-reason.ts';

/**
 * The membership state of a node.
 *
 * - `member`: the node is in the membership and its cluster manager has joined. It may run resources.
 * - `joining`: the node is in the membership but its cluster manager has not joined yet. It gets no resources or
 *   probes.
 * - `lost`: the node left without a graceful shutdown and has not been fenced since. Its resources count as running
 *   until it is fenced.
 * - `left`: the node shut down cleanly or was fenced, so it runs nothing. The caller should drop its history.
 */
export type NodePresence = 'member' | 'joining' | 'lost' | 'left';

export interface NodeModel {
  /** The node's unique ID. In Nyx this is the node number as a string; in Pacemaker it is the node's `id`. */
  readonly id: string;
  /** The node's unique name, by which the rest of the model refers to it. */
  readonly name: string;
  readonly presence: NodePresence;
  /**
   * True if the node is known to run nothing except the resources in its history and in `suspected`. No other resource
   * is probed there, so none waits for the node to join.
   */
  readonly runsNothingElse?: boolean;
  /** If true, resources move off this node and none start on it. */
  readonly standby?: boolean;
  /** If true, resources on this node are not started, stopped or monitored. */
  readonly maintenance?: boolean;
  /** True if the node requested a graceful shutdown: its resources move away, then its cluster manager is stopped. */
  readonly shutdownRequested?: boolean;
  /**
   * If set, the node must be fenced regardless of its state, for this reason (such as an operator's request or a failed
   * stop).
   */
  readonly fenceRequested?: PlanReason;
  /** True if the node may be unable to carry out operations, so that no move to another node waits for them. */
  readonly isUnfit?: boolean;
  /** If true, a failed stop on this node blocks the resource instead of causing fencing. Pacemaker has no equivalent. */
  readonly blocksOnFailedStop?: boolean;
  /** The permanent node attributes. The scheduler does not read `standby` and `maintenance` from here. */
  readonly attributes: Readonly<Record<string, string>>;
  /**
   * Attributes that are lost when the node's cluster manager stops, including promotion scores (`master-RESOURCE`).
   * They override permanent attributes.
   */
  readonly transientAttributes: Readonly<Record<string, string>>;
  /** The node's capacity. Ignored if `placementStrategy` is `default`. */
  readonly utilization?: Readonly<Record<string, number>>;
  /** When the node was last unfenced (`#node-unfenced`), as Unix time in seconds. Absent if it never was. */
  readonly unfencedAt?: number;
  /**
   * If set, the node is online but still fabric-fenced, because its unfencing failed or cannot start yet. The value is
   * the reason. Resources that require unfencing are banned from the node.
   */
  readonly fabricFencedReason?: string;
}
