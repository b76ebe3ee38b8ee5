/**
 * Writes the event log. Entries are created while a message is applied, so every member gives an entry the same number.
 */

import type { JournalEntry } from '@nyx/contract';
import { indexBy } from '@nyx/foundation';
import { calendarFields } from '@nyx/scheduler/replay';
import { type ClusterEvent, kindOf, type StoredEntry } from '../../reporting/catalog.ts';
import { type ClusterState, JOURNAL_MAX } from './cluster-state.ts';

/** The time by one node's clock. */
export interface WallClock {
  readonly epochMs: number;
  /** The offset of the configured `time-zone` at that time, by that node's time zone data. Absent means 0. */
  readonly utcOffsetMs?: number | undefined;
}

/** The author of an entry and the time by its clock, both taken from the message that is being applied. */
export interface Writer extends WallClock {
  readonly by: string;
}

/** An event with the node and resource that it concerns, and the number of the entry that caused it. */
export type EntryDraft = ClusterEvent & {
  readonly node?: string | null;
  readonly resource?: string | null;
  readonly cause?: number | null;
  readonly data?: JournalEntry['data'];
};

export const isoTime = (epochMs: number): string => {
  const { year, month, day, hours, minutes, seconds } = calendarFields(epochMs);
  const pad = (value: number, width: number): string => String(value).padStart(width, '0');
  return `${pad(year, 4)}-${pad(month, 2)}-${pad(day, 2)}T${pad(hours, 2)}:${pad(minutes, 2)}:${pad(seconds, 2)}.${pad(Math.floor(epochMs) - 1000 * Math.floor(epochMs / 1000), 3)}Z`;
};

/** Appends an entry and returns its number. The oldest entries are dropped beyond {@link JOURNAL_MAX}. */
export function writeEntry(state: ClusterState, writer: Writer, draft: EntryDraft): number {
  state.lastSeq += 1;
  state.journal.push({
    seq: state.lastSeq,
    at: isoTime(writer.epochMs),
    by: writer.by,
    kind: kindOf(draft),
    code: draft.code,
    parameters: draft.parameters,
    node: draft.node ?? null,
    resource: draft.resource ?? null,
    cause: draft.cause ?? null,
    data: draft.data ?? {},
  });
  if (state.journal.length > JOURNAL_MAX) state.journal.splice(0, state.journal.length - JOURNAL_MAX);
  return state.lastSeq;
}

/** Returns the entries with a number above `seq`, oldest first. Reads only the end of the log. */
export const entriesAfter = ({ journal }: ClusterState, seq: number): StoredEntry[] =>
  journal.slice(journal.findLastIndex((entry) => entry.seq <= seq) + 1);

const aboutResource = indexBy(({ resource }: StoredEntry) => resource);
const ofKind = indexBy(({ kind }: StoredEntry): string => kind);
const inOrder = (entries: StoredEntry[]): readonly StoredEntry[] => entries.sort((one, other) => one.seq - other.seq);

/** Returns the entries about the resources with these names, oldest first. */
export const entriesAbout = ({ journal }: ClusterState, names: readonly string[]): readonly StoredEntry[] =>
  inOrder(names.flatMap((name) => aboutResource(journal, name)));

/** Returns the entries of these kinds, oldest first. */
export const entriesOfKind = ({ journal }: ClusterState, ...kinds: StoredEntry['kind'][]): readonly StoredEntry[] =>
  inOrder(kinds.flatMap((kind) => ofKind(journal, kind)));

/** Returns the entry with the number `seq`, if the log has it. The log can skip numbers. */
export function findEntry({ journal }: ClusterState, seq: number | null): StoredEntry | undefined {
  let [low, high] = [0, journal.length - 1];
  while (seq !== null && low <= high) {
    const middle = (low + high) >> 1;
    const entry = journal[middle];
    if (!entry || entry.seq === seq) return entry;
    if (entry.seq < seq) low = middle + 1;
    else high = middle - 1;
  }
  return undefined;
}

/**
 * Returns the number up to which the `written` log can be kept when it is replaced by the `adopted` one. Either log can
 * skip numbers. A write discards entries only from its own first number on, so the last common entry before a difference
 * is written again.
 */
export function reusableSeq(written: readonly StoredEntry[], adopted: readonly StoredEntry[]): number {
  // Messages are not compared: different versions of Nyx may word the same event differently.
  const fields = ['seq', 'at', 'by', 'kind', 'node', 'resource', 'cause'] as const;
  const differing = written.findIndex((entry, index) => fields.some((key) => entry[key] !== adopted[index]?.[key]));
  return differing < 0 ? (written.at(-1)?.seq ?? 0) : (written[differing - 1]?.seq ?? 1) - 1;
}

/** Records the entry `seq` as the trigger of the next plan, and marks the cluster as not settled. */
export function trigger(state: ClusterState, seq: number): void {
  state.transition.triggerSeq = seq;
  state.transition.isAttempt = false;
  state.settled = false;
}

/** Appends an entry that triggers the next plan, and returns its number. */
export function writeTrigger(state: ClusterState, writer: Writer, draft: EntryDraft): number {
  trigger(state, writeEntry(state, writer, draft));
  return state.lastSeq;
}
