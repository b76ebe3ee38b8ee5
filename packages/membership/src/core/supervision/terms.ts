/** Types for process supervision: settings, inputs and effects. */
import type { SupervisedView, SupervisionRecovery } from '../../contract.ts';

/** The supervision settings of one process. */
export interface SupervisionTerms {
  /** Unique name among the processes that this ring supervises. Stored state and restart counts are kept by name. */
  readonly name: string;
  /** `event`: the process sends heartbeats itself. `ping`: the ring pings it twice per interval. */
  readonly check: 'event' | 'ping';
  /** Maximum time between heartbeats. With 0, only the exit of the process counts as a failure. */
  readonly intervalMs: number;
  readonly recovery: SupervisionRecovery;
  /** If true, health checks start once this partition is quorate, and losing quorum counts as a failure. */
  readonly whileQuorate: boolean;
  /** If true, this node's watchdog is fed only while the process is healthy. */
  readonly vital: boolean;
}

/** An input event. It identifies the process by connection number or by name. */
export type SupervisionEventIn =
  | {
      readonly type: 'register';
      readonly client: number;
      readonly processId: number | null;
      readonly terms: SupervisionTerms;
    }
  /** Starts health checks for the process. */
  | { readonly type: 'start'; readonly client: number }
  /** Pauses health checks for the process. */
  | { readonly type: 'stop'; readonly client: number }
  /** A heartbeat or a reply to a ping. */
  | { readonly type: 'beat'; readonly client: number }
  | { readonly type: 'store'; readonly client: number; readonly state: Uint8Array }
  /** The process declares that it has failed permanently. */
  | { readonly type: 'mark-failed'; readonly client: number; readonly reason: string }
  /** The process's connection closed. */
  | { readonly type: 'gone'; readonly client: number; readonly isClean: boolean }
  /**
   * A terminated or restarted process has exited. A `processId` of `null` matches any PID. This event may be duplicated
   * or late.
   */
  | { readonly type: 'process-ended'; readonly name: string; readonly processId: number | null }
  | { readonly type: 'restart-failed'; readonly name: string; readonly reason: string }
  /** The program was stopped on purpose, or its recovery is the cluster's task. Its supervision ends. */
  | { readonly type: 'restart-declined'; readonly name: string; readonly reason: string }
  | { readonly type: 'quorum'; readonly quorate: boolean }
  /** {@link SupervisionEffects.dueMs} has been reached. The caller must deliver queued heartbeats first. */
  | { readonly type: 'timer' };

/** An input event with its timestamp from the monotonic clock. */
export type SupervisionInput = SupervisionEventIn & { readonly nowMs: number };

/** An action for the caller to perform. */
export type SupervisionWork =
  | { readonly type: 'ping'; readonly client: number }
  /** Notify the client that its health checks have started. */
  | { readonly type: 'started'; readonly client: number }
  /** Ask the process to terminate (`warn`) or kill it (`kill`). Report its exit with `process-ended`. */
  | { readonly type: 'end'; readonly name: string; readonly how: 'warn' | 'kill' }
  /** Restart the program the way it was running when it registered. */
  | { readonly type: 'restart'; readonly name: string }
  /** Discard all state for this process. */
  | { readonly type: 'forget'; readonly name: string }
  | { readonly type: 'report'; readonly event: SupervisionReport };

/** Supervision events, for the log and for the program that started the ring. */
export type SupervisionReport =
  | {
      readonly type: 'registered';
      readonly name: string;
      readonly processId: number | null;
      readonly intervalMs: number;
      /** Number of times the program has been restarted. */
      readonly instance: number;
    }
  /** The process missed its heartbeat, disconnected, or required a quorum that was lost. */
  | { readonly type: 'missed'; readonly name: string; readonly reason: string; readonly silentMs: number }
  | { readonly type: 'recovered'; readonly name: string }
  | { readonly type: 'restarting'; readonly name: string; readonly instance: number }
  | { readonly type: 'failed'; readonly name: string; readonly reason: string }
  | { readonly type: 'withdrawn'; readonly name: string; readonly reason?: string };

export interface SupervisionEffects {
  readonly work: readonly SupervisionWork[];
  /** When to send the next `timer` input, or `null` if none is needed. */
  readonly dueMs: number | null;
}

/**
 * The result of a registration: the restart count and stored state from earlier instances, or the reason for rejection.
 */
export type Registration =
  | { readonly accepted: true; readonly instance: number; readonly state: Uint8Array | null }
  | { readonly accepted: false; readonly reason: string };

export type SupervisionPhase = SupervisedView['phase'];
