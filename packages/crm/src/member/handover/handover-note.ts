/** The note that a manager keeps for the next manager on its host. */

import Type, { type Static } from 'typebox';
import { Value } from 'typebox/value';
import { Fencing } from '../../replicated/messages/fencing-messages.ts';
import { Nullable, Num, ReadonlyFields, ReadonlyList, TextOrNull } from '../../schema-parts.ts';
import { RaceBasis } from '../fencing/holder-watch.ts';

const HandoverNote = Type.Object({
  /** The orders of this node's power fence agents that are running, or may still take effect. */
  orders: ReadonlyList(Fencing),
  race: Nullable(RaceBasis),
  networkFailure: TextOrNull,
  /** When a manager whose successor may resume was last running, on the monotonic clock, and on which ring process. */
  lastRunning: Nullable(ReadonlyFields({ incarnation: Num, atMs: Num })),
});
export type HandoverNote = Static<typeof HandoverNote>;

export const EMPTY_NOTE: HandoverNote = { orders: [], race: null, networkFailure: null, lastRunning: null };

/** Parses a note. One that this release cannot read counts as empty, so the manager starts from its disk. */
export function readNote(text: string): HandoverNote {
  try {
    const value: unknown = JSON.parse(text);
    return Value.Check(HandoverNote, value) ? (value as HandoverNote) : EMPTY_NOTE;
  } catch {
    return EMPTY_NOTE;
  }
}
