/**
 * Finds the event log entries that belong to an outage, and decides which outages to keep.
 *
 * The event log holds a fixed number of entries, and a flapping link can fill it in a day. Operators may still need to
 * investigate an outage a week later.
 */
import type { JournalEntry } from '@nyx/crm/contract';

/** The entries of one outage, from its root cause to the entry that reports the service as running again. */
export type OutageStory = JournalEntry[];

export const OUTAGES_MAX = 40;
/** For a long timeline, this many entries are kept from its beginning and as many from its end. */
const END_ENTRIES = 40;
const FORTNIGHT_MS = 14 * 24 * 3_600_000;

const isOfUnknownLength = ({ kind, data }: JournalEntry): boolean => kind === 'service-back' && data.awayMs === null;

/** Returns the timeline of each finished outage, oldest first. */
function outagesIn(journal: readonly JournalEntry[]): readonly OutageStory[] {
  const storyOf = new Map<number | null, OutageStory>();
  let beginningSeq: number | null = null;
  return journal.flatMap((entry) => {
    if (entry.kind === 'quorum' && entry.data.fromDisk === true) beginningSeq = entry.seq;
    // If all nodes were down, no cause was logged. The timeline then begins with the restart of the cluster.
    const story = storyOf.get(entry.cause ?? (isOfUnknownLength(entry) ? beginningSeq : null)) ?? [];
    story.push(entry);
    storyOf.set(entry.seq, story);
    return entry.kind === 'service-back' ? [shortened(story)] : [];
  });
}

/**
 * Drops the middle of a long timeline. The final entries get the root cause as their cause, because their own may have
 * been dropped.
 */
function shortened(story: OutageStory): OutageStory {
  if (story.length <= 2 * END_ENTRIES) return [...story];
  const end = story.slice(-END_ENTRIES).map((entry) => ({ ...entry, cause: story[0]?.seq ?? null }));
  return [...story.slice(0, END_ENTRIES), ...end];
}

const endMs = (story: OutageStory): number => Date.parse(story.at(-1)?.at ?? '');
/** Returns an outage's duration. An unknown duration ranks as the longest. */
const lengthMs = (story: OutageStory): number =>
  story.some(isOfUnknownLength) ? Number.MAX_SAFE_INTEGER : Number(story.at(-1)?.data.awayMs ?? 0);
const keyOf = (story: OutageStory): string => `${story.at(-1)?.seq} ${endMs(story)}`;

/**
 * Merges the stored outages with those in the event log. If there are too many, drops those older than two weeks first,
 * then the shortest.
 */
export function outagesToKeep(kept: readonly OutageStory[], journal: readonly JournalEntry[]): readonly OutageStory[] {
  const known = new Set(kept.map(keyOf));
  const all = [...kept, ...outagesIn(journal).filter((story) => !known.has(keyOf(story)))];
  const recentFromMs = Math.max(...all.map(endMs)) - FORTNIGHT_MS;
  const worth = (story: OutageStory): number =>
    endMs(story) < recentFromMs ? endMs(story) - recentFromMs : lengthMs(story);
  return all.toSorted((one, other) => worth(other) - worth(one)).slice(0, OUTAGES_MAX);
}

/**
 * Returns the entries of the outages in event log order, without duplicates. Outages of several services can share the
 * entries of a common cause.
 */
export const entriesOfOutages = (stories: readonly OutageStory[]): JournalEntry[] =>
  [...new Map(stories.flat().map((entry) => [entry.seq, entry])).values()].sort((one, other) => one.seq - other.seq);
