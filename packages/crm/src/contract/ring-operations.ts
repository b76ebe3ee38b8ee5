/**
 * What the manager passes on between whoever asks it and the ring of its node: the ring's status, and what an operator
 * may ask of it.
 *
 * The manager decides none of it. The ring does the same for whoever asks on its own socket, with no manager between.
 */
import type { RingStatus } from '@nyx/membership/client';
import { type Static, Type } from 'typebox';

/** What was asked of the ring and done, told to people. */
export const RingReport = Type.Object(
  { done: Type.Array(Type.String(), { description: 'What was done, in sentences; empty where nothing had to be.' }) },
  { $id: 'RingReport', additionalProperties: false },
);
export type RingReport = Static<typeof RingReport>;

/** What has become of a wish for other expected votes. */
export const ExpectedVotesReport = Type.Object(
  {
    votes: Type.Integer(),
    committed: Type.Boolean({
      description: 'Whether they are on the disk of every present member; else that is still under way.',
    }),
  },
  { $id: 'ExpectedVotes', additionalProperties: false },
);
export type ExpectedVotesReport = Static<typeof ExpectedVotesReport>;

/** The ring of the node that is asked. Everything rejects with a `NyxError`; `NYX_RING_CONNECTION_LOST` where the ring is gone. */
export interface RingOperations {
  status(): Promise<RingStatus>;
  /** Replaces the shared key on all nodes; settles once all have forgotten the former one. Rejects with `NYX_RING_KEY_NOT_REPLACED`. */
  rotateKey(): Promise<RingReport>;
  /** Takes changed keys, nodes, links and quorum of this node's files over. Rejects with `NYX_HOST_RESTART_NEEDED` where more has changed. */
  reload(): Promise<RingReport>;
  /** Sets the expected votes and waits a while for them to be in force. Rejects with `NYX_RING_QUORUM_IMPOSSIBLE`. */
  expectVotes(votes: number): Promise<ExpectedVotesReport>;
}
