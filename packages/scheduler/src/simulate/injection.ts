/**
 * The types of events that can be injected into a simulation, such as a lost node or a failed monitor.
 * `inject.ts` applies them to the model.
 */
import type { RecordStatus } from '../model/history.ts';

/** The simulated state of a node. */
export type InjectedNodeState =
  /** The node is online and can run resources. A node that was down rejoins with no active resources. */
  | 'up'
  /** The node has shut down cleanly and runs nothing. */
  | 'down'
  /** The node is lost. Its resources count as running until it is fenced. */
  | 'unclean'
  /** The node is in standby: resources move away and none start there. */
  | 'standby'
  /** The node is taken out of standby. */
  | 'online'
  /** The node is in maintenance mode, so its resources are unmanaged. */
  | 'maintenance'
  /** The node is taken out of maintenance mode. */
  | 'managed'
  /** The node requests a graceful shutdown. */
  | 'shutdown'
  /** Fencing of the node is requested, regardless of its state. */
  | 'fence';

/** Identifies one operation of one resource on one node. */
export interface OperationName {
  /** The ID of a primitive, with `:N` for an instance of a globally unique clone. */
  readonly resource: string;
  /** The agent action: `start`, `stop`, `monitor`, `promote`, `demote`, `migrate_to` or `migrate_from`. */
  readonly operation: string;
  /** 0 for a one-time operation. A `monitor` with interval 0 is a probe. */
  readonly intervalMs: number;
  readonly node: string;
}

/** The simulated result of an operation. */
export interface OperationOutcome extends OperationName {
  /** The agent's OCF exit code. */
  readonly exitCode: number;
  /**
   * The operation's execution status. Defaults to `done`, meaning that the agent returned the exit code. With
   * `timed-out` or `not-installed` the exit code is irrelevant.
   */
  readonly status?: RecordStatus;
}

/** One simulated event or state change. */
export type Injection =
  | { readonly kind: 'node'; readonly node: string; readonly state: InjectedNodeState }
  | { readonly kind: 'quorum'; readonly quorate: boolean }
  | {
      readonly kind: 'attribute';
      readonly node: string;
      readonly name: string;
      /** The new value of the node attribute, or `null` to remove the attribute. */
      readonly value: string | null;
      /**
       * Whether the node attribute is permanent. Defaults to false (transient). A transient attribute overrides a
       * permanent one and is lost when the node's cluster manager stops.
       */
      readonly permanent?: boolean;
    }
  | {
      readonly kind: 'utilization';
      /** The name of a node (to set its capacity) or of a primitive (to set its utilization). */
      readonly of: string;
      readonly name: string;
      readonly value: number;
    }
  /** Records the operation as already finished with this result. A failure increases the fail count. */
  | ({ readonly kind: 'operation' } & OperationOutcome)
  /** Clears the resource's failures and fail counts, on one node or on all nodes. */
  | { readonly kind: 'cleanup'; readonly resource: string; readonly node?: string };
