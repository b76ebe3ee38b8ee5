/**
 * Ring queries and operations that the resource manager forwards from its clients to the local ring process.
 *
 * The resource manager makes no decisions here. Clients can send the same requests directly to the ring's socket.
 */

import type { RingStatus } from '@nyx/membership/client';
import { type Static, Type } from 'typebox';
import { Named } from './schema-vocabulary.ts';

/** A human-readable report of a completed ring operation. */
export const RingReport = Named('RingReport', {
  done: Type.Array(Type.String(), {
    description: 'The steps that the operation performed, one sentence each; empty if no change was needed.',
  }),
});
export type RingReport = Static<typeof RingReport>;

/** The result of a request to change the expected votes. */
export const ExpectedVotesReport = Named('ExpectedVotes', {
  changed: Type.Boolean({ description: "False if this node's ring already expected these votes." }),
  votes: Type.Integer(),
  committed: Type.Boolean({
    description:
      'True if every current member has written the new expected votes to disk; false if that is still in progress.',
  }),
});
export type ExpectedVotesReport = Static<typeof ExpectedVotesReport>;

/**
 * Operations on the local ring process. All reject with a `NyxError`, which is `NYX_RING_CONNECTION_LOST` if the
 * process is gone.
 */
export interface RingOperations {
  status(): Promise<RingStatus>;
  /**
   * Replaces the cluster key on all nodes, and resolves once all have discarded the old key. Rejects with
   * `NYX_RING_KEY_NOT_REPLACED`.
   */
  rotateKey(): Promise<RingReport>;
  /**
   * Reloads keys, nodes, links and quorum from this node's files. Rejects with `NYX_HOST_RESTART_NEEDED` if other
   * settings changed too.
   */
  reload(): Promise<RingReport>;
  /**
   * Sets the expected votes, and waits a limited time for the change to be committed. Rejects with
   * `NYX_RING_QUORUM_IMPOSSIBLE`.
   */
  expectVotes(votes: number): Promise<ExpectedVotesReport>;
}
