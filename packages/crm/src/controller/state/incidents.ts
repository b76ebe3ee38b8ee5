/**
 * The state of alerting: the open service incidents, whether each was alerted, and the alerts still to be delivered.
 *
 * It is replicated, so that a new DC continues where the previous one stopped and does not repeat an alert.
 */

/** The subject of an incident: the id of a top-level resource, or `null` for failover readiness. */
export type Subject = string | null;

/** An incident: a service that should run does not, or no node could take over. */
export interface ServiceIncident {
  readonly subject: Subject;
  /**
   * When the subject was last known to be healthy, by the wall clock of the node that recorded the incident. `null` if
   * unknown.
   */
  readonly lastHealthyMs: number | null;
  /** When the incident was recorded, by the same clock. */
  readonly notedMs: number;
  /** Where the service ran. */
  readonly node: string | null;
  /** The event log entry of the cause. */
  readonly causeSeq: number | null;
  /** The incident was unplanned: no operator requested it. */
  readonly isSudden: boolean;
  /** The only evidence is that the service's node is unreachable. The service may still be running there. */
  readonly isUncertain: boolean;
  readonly isAlerted: boolean;
  /** The alert was sent outside the primary partition, so other members may not know of it. */
  readonly isAlertedOutsidePrimary: boolean;
  /** When the incident ended, or `null` while it lasts. */
  readonly endedMs: number | null;
}

/** An event log entry for which an alert still has to be delivered. */
export interface PendingAlert {
  /** The id of the alert in the configuration. */
  readonly alert: string;
  readonly seq: number;
  /** When the entry was written, by its writer's wall clock. */
  readonly atMs: number;
}

/** The maximum number of pending messages for each alert. Beyond it, the oldest are dropped. */
export const PENDING_ALERTS_MAX = 100;
/** Events older than this are no longer alerted. */
export const ALERT_MAX_AGE_MS = 86_400_000;
