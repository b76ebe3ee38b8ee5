/** A story in words, for the page and for a report. */
import type { JournalEntry } from '@nyx/crm/contract';
import type { Part, Story } from '../model/stories.ts';
import { texts } from './index.ts';
import { duration } from './times.ts';

export function labelOf({ kind, subject, operation }: Part): string {
  const { noticed, isolated } = texts().story;
  if (kind === 'noticed') return noticed;
  return kind === 'isolated' ? isolated : `${operation === 'start' ? '' : `${operation} `}${subject}`;
}

export const since = (entry: JournalEntry, first: JournalEntry): string =>
  `+${duration(Math.max(0, Date.parse(entry.at) - Date.parse(first.at)))}`;

/** For how long clients were without the service, of a story that is an outage. */
export const awayWords = ({ awayMs, isEstimated }: Story): string =>
  awayMs === null ? texts().story.awayUnknown : texts().story.away(duration(awayMs), isEstimated);

/** For an incident report: how long an outage lasted and what that was spent on, then every step. */
export function reportOf(story: Story): string {
  const { first, entries, isOutage, parts } = story;
  const spent = parts.map((part) => `  ${labelOf(part)}: ${duration(part.durationMs)}`);
  const steps = entries.map((entry) => `${entry.at}  ${since(entry, first).padStart(8)}  ${entry.message}`);
  return [...(isOutage ? [awayWords(story), ...spent, ''] : []), ...steps].join('\n');
}
