/**
 * Finds the event log entries that belong to an outage, and decides which outages to keep.
 *
 * The event log holds a fixed number of entries, and a flapping link can fill it in a day. Operators may still need to
 * investigate an outage a week later.
 */
import type { JournalEntry } from '@nyx/crm/contract';

/** The entries of one outage, from its root cause to the entry that reports the service as running again. */
export type OutageTimeline = JournalEntry[];

export const OUTAGES_MAX = 40;
/** For a long timeline, this many entries are kept from its beginning and as many from its end. */
const END_ENTRIES = 40;
const FORTNIGHT_MS = 14 * 24 * 3_600_000;

const isOfUnknownLength = ({ kind, data }: JournalEntry): boolean => kind === 'service-back' && data.awayMs === null;

/** Returns the timeline of each finished outage, oldest first. */
function outagesIn(journal: readonly JournalEntry[]): readonly OutageTimeline[] {
  const timelineOf = new Map<number | null, OutageTimeline>();
  let beginningSeq: number | null = null;
  return journal.flatMap((entry) => {
    if (entry.kind === 'quorum' && entry.data.fromDisk === true) beginningSeq = entry.seq;
    // If all nodes were down, no cause was logged. The timeline then begins with the restart of the cluster.
    const timeline = timelineOf.get(entry.cause ?? (isOfUnknownLength(entry) ? beginningSeq : null)) ?? [];
    timeline.push(entry);
    timelineOf.set(entry.seq, timeline);
    return entry.kind === 'service-back' ? [shortened(timeline)] : [];
  });
}

/**
 * Drops the middle of a long outage timeline. The entries after the gap are relinked to the root cause, because the
 * entries that caused them may have been dropped.
 */
function shortened(timeline: OutageTimeline): OutageTimeline {
  if (timeline.length <= 2 * END_ENTRIES) return [...timeline];
  const end = timeline.slice(-END_ENTRIES).map((entry) => ({ ...entry, cause: timeline[0]?.seq ?? null }));
  return [...timeline.slice(0, END_ENTRIES), ...end];
}

const endMs = (timeline: OutageTimeline): number => Date.parse(timeline.at(-1)?.at ?? '');
/** Returns an outage's duration for ranking outages. An outage of unknown duration ranks as the longest. */
const lengthMs = (timeline: OutageTimeline): number =>
  timeline.some(isOfUnknownLength) ? Number.MAX_SAFE_INTEGER : Number(timeline.at(-1)?.data.awayMs ?? 0);
const keyOf = (timeline: OutageTimeline): string => `${timeline.at(-1)?.seq} ${endMs(timeline)}`;

/**
 * Merges the stored outages with those in the event log. If there are too many, drops those older than two weeks first,
 * then the shortest.
 */
export function outagesToKeep(
  kept: readonly OutageTimeline[],
  journal: readonly JournalEntry[],
): readonly OutageTimeline[] {
  const known = new Set(kept.map(keyOf));
  const all = [...kept, ...outagesIn(journal).filter((timeline) => !known.has(keyOf(timeline)))];
  const recentFromMs = Math.max(...all.map(endMs)) - FORTNIGHT_MS;
  const worth = (timeline: OutageTimeline): number =>
    endMs(timeline) < recentFromMs ? endMs(timeline) - recentFromMs : lengthMs(timeline);
  return all.toSorted((one, other) => worth(other) - worth(one)).slice(0, OUTAGES_MAX);
}

/**
 * Returns the entries of the outages in event log order, without duplicates. Outages of several services can share the
 * entries of a common cause.
 */
export const entriesOfOutages = (timelines: readonly OutageTimeline[]): JournalEntry[] =>
  [...new Map(timelines.flat().map((entry) => [entry.seq, entry])).values()].sort((one, other) => one.seq - other.seq);
