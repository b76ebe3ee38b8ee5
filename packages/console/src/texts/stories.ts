/** Formats an incident as text, for the page and for the copied report. */
import type { JournalEntry } from '@nyx/crm/contract';
import type { Part, Story } from '../model/stories.ts';
import { texts } from './index.ts';
import { duration } from './times.ts';

export function labelOf({ kind, subject, operation }: Part): string {
  const { noticed, isolated } = texts().story;
  if (kind === 'detection') return noticed;
  return kind === 'fencing' ? isolated : `${operation === 'start' ? '' : `${operation} `}${subject}`;
}

export const since = (entry: JournalEntry, first: JournalEntry): string =>
  `+${duration(Math.max(0, Date.parse(entry.at) - Date.parse(first.at)))}`;

/** Returns the downtime of an outage as text. */
export const awayWords = ({ awayMs, isEstimated }: Story): string =>
  awayMs === null ? texts().story.awayUnknown : texts().story.away(duration(awayMs), isEstimated);

/** Returns a plain-text incident report: the downtime and its phases, followed by every event. */
export function reportOf(story: Story): string {
  const { first, entries, isOutage, parts } = story;
  const spent = parts.map((part) => `  ${labelOf(part)}: ${duration(part.durationMs)}`);
  const steps = entries.map((entry) => `${entry.at}  ${since(entry, first).padStart(8)}  ${entry.message}`);
  return [...(isOutage ? [awayWords(story), ...spent, ''] : []), ...steps].join('\n');
}
