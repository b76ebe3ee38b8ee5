/** Formats one entry of the event log: its number, time, message, and the number of the event that caused it. */

import type { JournalEntry } from '@nyx/contract';
import { traitsOfKind } from '@nyx/contract/event-kinds';
import { printableMessage } from '@nyx/foundation';
import type { ScreenOptions } from './screen-options.ts';
import { foldLine, hangingText, timeOfDay } from './text.ts';

const SEQ_WIDTH = 6;

export function eventLines(entry: JournalEntry, { columns, styles }: ScreenOptions): string[] {
  const date = new Date(entry.at);
  const milliseconds = Number.isNaN(date.getTime()) ? '' : `.${String(date.getMilliseconds()).padStart(3, '0')}`;
  const head = `${String(entry.seq).padStart(SEQ_WIDTH)}  ${timeOfDay(entry.at)}${milliseconds}  `;
  const cause = entry.cause === null ? '' : ` ← ${entry.cause}`;
  const [first = '', ...rest] = hangingText(head, `${printableMessage(entry.message)}${cause}`, columns);
  const { style } = traitsOfKind(entry.kind);
  const paint = style === null ? (text: string) => text : styles[style];
  return [styles.dim(head) + paint(first.slice(head.length)), ...rest.map(paint)].flatMap((line) =>
    foldLine(line, columns),
  );
}
