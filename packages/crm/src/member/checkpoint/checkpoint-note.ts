/** The note that a manager keeps for the next manager on its host. */

import Type, { type Static } from 'typebox';
import { Value } from 'typebox/value';
import { Fencing } from '../../replicated/messages/fencing-messages.ts';
import { Nullable, Num, ReadonlyFields, ReadonlyList, TextOrNull } from '../../schema-parts.ts';
import { RaceBasis } from '../fencing/holder-watch.ts';

const CheckpointNote = Type.Object({
  /** The orders of this node's power fence agents that are running, or may still take effect. */
  orders: ReadonlyList(Fencing),
  race: Nullable(RaceBasis),
  impairment: TextOrNull,
  /** When a manager whose successor may resume was last running, on the monotonic clock, and on which ring process. */
  lastRunning: Nullable(ReadonlyFields({ incarnation: Num, atMs: Num })),
  /** The incarnation of the ring process that has been told to shut down. */
  leaving: Nullable(Num),
});
export type CheckpointNote = Static<typeof CheckpointNote>;

export const EMPTY_NOTE: CheckpointNote = {
  orders: [],
  race: null,
  impairment: null,
  lastRunning: null,
  leaving: null,
};

/** Parses a note. One that this release cannot read counts as empty, so the manager starts from its disk. */
export function readNote(text: string): CheckpointNote {
  try {
    const value: unknown = JSON.parse(text);
    return Value.Check(CheckpointNote, value) ? (value as CheckpointNote) : EMPTY_NOTE;
  } catch {
    return EMPTY_NOTE;
  }
}
