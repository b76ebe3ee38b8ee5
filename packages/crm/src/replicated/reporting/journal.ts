/**
 * The event log. Entries are created while a message is applied, so every member gives an entry the same number.
 */

import type { JournalEntry } from '@nyx/contract';
import { indexBy } from '@nyx/foundation';
import { type ClusterEvent, kindOf, type StoredEntry } from '../../reporting/catalog.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { isOutage, outagePeriodOf } from '../state/incidents.ts';
import type { Bookmark, ReportingData } from '../state/reporting-data.ts';
import { JOURNAL_MAX, sealed } from '../state/reporting-data.ts';
import type { Writer } from '../state/writer.ts';
import { isoTime } from '../state/writer.ts';

/** Opens the reporting part. Inside a step of the core, the caller must run under `guarded`. */
export const reportingOf = ({ reporting }: Pick<ClusterState, 'reporting'>): ReportingData =>
  reporting as unknown as ReportingData;

/** An event with the node and resource that it concerns, and the entry that caused it. */
export type EntryDraft<Cause> = ClusterEvent & {
  readonly node?: string | null;
  readonly resource?: string | null;
  readonly cause?: Cause | null;
  readonly data?: JournalEntry['data'];
};

/** Appends an entry and returns its number. The oldest entries are dropped beyond {@link JOURNAL_MAX}. */
export function appendEntry(state: ClusterState, writer: Writer, draft: EntryDraft<number>): number {
  const reporting = reportingOf(state);
  const { journal } = reporting;
  reporting.lastSeq += 1;
  journal.push({
    seq: reporting.lastSeq,
    at: isoTime(writer.epochMs),
    clusterMs: state.clusterMs,
    by: writer.by,
    kind: kindOf(draft),
    code: draft.code,
    parameters: draft.parameters,
    node: draft.node ?? null,
    resource: draft.resource ?? null,
    cause: draft.cause ?? null,
    data: draft.data ?? {},
  });
  if (journal.length > JOURNAL_MAX) journal.splice(0, journal.length - JOURNAL_MAX);
  return reporting.lastSeq;
}

/** Returns the events for a backup. An outage is logged only once its recovery has lasted, so the latest ones are added here. */
export function eventsWithOutages(state: ClusterState): StoredEntry[] {
  const { journal, incidents } = reportingOf(state);
  const copy = { ...state, reporting: sealed({ ...reportingOf(state), journal: [...journal] }) };
  for (const incident of incidents) {
    const period = outagePeriodOf(incident);
    const { service, causeSeq, endMs, endClusterMs = 0, downtimeMs, isEstimated } = period;
    if (endMs === null || !isOutage(incident, period)) continue;
    const parameters = { services: [service], periods: [period], downtimeMs, isEstimated };
    const clusterMs = Math.max(endClusterMs, journal.at(-1)?.clusterMs ?? 0);
    const draft = { code: 'outage-ended', parameters, resource: service, cause: causeSeq } as const;
    appendEntry({ ...copy, clusterMs }, { by: state.dc ?? '', epochMs: endMs }, draft);
  }
  return reportingOf(copy).journal;
}

/** Returns how long before the cluster time `nowMs` the entry was logged. */
export const entryAgeMs = ({ clusterMs }: StoredEntry, nowMs: number): number => nowMs - (clusterMs ?? nowMs);

/** Returns the number of the bookmarked event, or `null` if there is none. */
export const seqAt = (state: ClusterState, bookmark: Bookmark): number | null =>
  reportingOf(state).bookmarks[bookmark] ?? null;

export function setBookmark(state: ClusterState, bookmark: Bookmark, seq: number | null): void {
  const { bookmarks } = reportingOf(state);
  if (seq === null) delete bookmarks[bookmark];
  else bookmarks[bookmark] = seq;
}

/** Returns the entries with a number above `seq`, oldest first. Reads only the end of the log. */
export function entriesAfter(state: ClusterState, seq: number): StoredEntry[] {
  const { journal } = reportingOf(state);
  return journal.slice(journal.findLastIndex((entry) => entry.seq <= seq) + 1);
}

const aboutResource = indexBy(({ resource }: StoredEntry) => resource);
const ofKind = indexBy(({ kind }: StoredEntry): string => kind);
const inOrder = (entries: StoredEntry[]): readonly StoredEntry[] => entries.sort((one, other) => one.seq - other.seq);

/** Returns the entries about the resources with these names, oldest first. */
export const entriesAbout = (state: ClusterState, names: readonly string[]): readonly StoredEntry[] =>
  inOrder(names.flatMap((name) => aboutResource(reportingOf(state).journal, name)));

/** Returns the entries of these kinds, oldest first. */
export const entriesOfKind = (state: ClusterState, ...kinds: StoredEntry['kind'][]): readonly StoredEntry[] =>
  inOrder(kinds.flatMap((kind) => ofKind(reportingOf(state).journal, kind)));

/** Whether the cluster has settled since the entry was logged. */
export const hasSettledSince = (state: ClusterState, { seq }: StoredEntry): boolean =>
  seq < (ofKind(reportingOf(state).journal, 'settled').at(-1)?.seq ?? 0);

/** Returns the entry with the number `seq`, if the log has it. The log can skip numbers. */
export function findEntry(state: ClusterState, seq: number | null): StoredEntry | undefined {
  const { journal } = reportingOf(state);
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
