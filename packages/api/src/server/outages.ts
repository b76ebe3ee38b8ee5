/**
 * Which entries of the journal tell of an outage, and which outages are kept.
 *
 * The journal holds a number of entries, and a link that comes and goes can use them up in a day. What happened at night is asked about a week later.
 */
import type { JournalEntry } from '@nyx/crm/contract';

/** From the first cause to the entry that says that the service is back. */
export type OutageStory = JournalEntry[];

export const OUTAGES_MAX = 40;
/** Of a longer story so many entries of its beginning are kept, and as many of its end. */
const END_ENTRIES = 40;
const FORTNIGHT_MS = 14 * 24 * 3_600_000;

const isOfUnknownLength = ({ kind, data }: JournalEntry): boolean => kind === 'service-back' && data.awayMs === null;

/** The story of each outage that is over, the oldest first. */
function outagesIn(journal: readonly JournalEntry[]): readonly OutageStory[] {
  const storyOf = new Map<number | null, OutageStory>();
  let beginningSeq: number | null = null;
  return journal.flatMap((entry) => {
    if (entry.kind === 'quorum' && entry.data.fromDisk === true) beginningSeq = entry.seq;
    // Where all nodes were gone nobody has written a cause down. The story is how the cluster began again.
    const story = storyOf.get(entry.cause ?? (isOfUnknownLength(entry) ? beginningSeq : null)) ?? [];
    story.push(entry);
    storyOf.set(entry.seq, story);
    return entry.kind === 'service-back' ? [shortened(story)] : [];
  });
}

/** What followed from an entry that is left out follows from the first cause. */
function shortened(story: OutageStory): OutageStory {
  if (story.length <= 2 * END_ENTRIES) return [...story];
  const end = story.slice(-END_ENTRIES).map((entry) => ({ ...entry, cause: story[0]?.seq ?? null }));
  return [...story.slice(0, END_ENTRIES), ...end];
}

const endMs = (story: OutageStory): number => Date.parse(story.at(-1)?.at ?? '');
/** One that nobody has timed may have been the longest. */
const lengthMs = (story: OutageStory): number =>
  story.some(isOfUnknownLength) ? Number.MAX_SAFE_INTEGER : Number(story.at(-1)?.data.awayMs ?? 0);
const keyOf = (story: OutageStory): string => `${story.at(-1)?.seq} ${endMs(story)}`;

/** The outages to keep once the journal is this one. Where there are too many, those older than a fortnight give way, and then the shortest. */
export function outagesToKeep(kept: readonly OutageStory[], journal: readonly JournalEntry[]): readonly OutageStory[] {
  const known = new Set(kept.map(keyOf));
  const all = [...kept, ...outagesIn(journal).filter((story) => !known.has(keyOf(story)))];
  const recentFromMs = Math.max(...all.map(endMs)) - FORTNIGHT_MS;
  const worth = (story: OutageStory): number =>
    endMs(story) < recentFromMs ? endMs(story) - recentFromMs : lengthMs(story);
  return all.toSorted((one, other) => worth(other) - worth(one)).slice(0, OUTAGES_MAX);
}

/** Their entries in the order of the journal. Outages of several services share those of their common cause. */
export const entriesOfOutages = (stories: readonly OutageStory[]): JournalEntry[] =>
  [...new Map(stories.flat().map((entry) => [entry.seq, entry])).values()].sort((one, other) => one.seq - other.seq);
