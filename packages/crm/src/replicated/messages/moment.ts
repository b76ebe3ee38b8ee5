/** The two times that each message carries. Only cluster times may be compared between nodes. */

/** One instant by a node's wall clock, and in cluster time (`member/cluster-clock.ts`). */
export interface Moment {
  readonly epochMs: number;
  readonly clusterMs: number;
}

/** Converts a cluster time to the wall clock of the node that has read `now`. */
export const toEpochMs = (now: Moment, clusterMs: number): number => now.epochMs + clusterMs - now.clusterMs;
