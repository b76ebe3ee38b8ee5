/**
 * What people are told of the service: what is amiss now, whether that was said, and what is still to be delivered.
 *
 * Replicated, so that whoever is in charge next goes on where the last one stopped, and says nothing twice.
 */

/** What may be amiss: a top-level resource of the configuration, by its id; `null`: that another node could take over. */
export type Subject = string | null;

/** A service that does not run although it should, or the lack of a node that could take over. */
export interface Trouble {
  readonly subject: Subject;
  /** When all was last known to be well, by the civil time of whoever noted the trouble; `null`: nobody knows. */
  readonly wellMs: number | null;
  /** When it was noted, by the same clock. */
  readonly notedMs: number;
  /** Where the service ran. */
  readonly node: string | null;
  /** The journal entry that tells of the cause. */
  readonly causeSeq: number | null;
  /** Nobody asked for it. */
  readonly isSudden: boolean;
  /** Nothing more is known than that a node does not answer which runs the service, perhaps to this moment. */
  readonly isUncertain: boolean;
  readonly isTold: boolean;
  /** It was told by members that may not decide for the cluster, so others may not know. */
  readonly isToldApart: boolean;
  /** Since when all is well again; `null` while it is not. */
  readonly overMs: number | null;
}

/** An entry of the journal that somebody is still to be told of. */
export interface OwedAlert {
  /** The id of the alert in the configuration. */
  readonly alert: string;
  readonly seq: number;
  /** When it was written, by its writer's civil time. */
  readonly atMs: number;
}

/** How many messages are kept for each alert; beyond it the oldest give way. */
export const OWED_MAX = 100;
/** What is older is no news any more. */
export const NEWS_MS = 86_400_000;
