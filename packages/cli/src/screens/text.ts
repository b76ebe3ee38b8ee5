/**
 * Text layout and formatting for the terminal. Every line break is chosen here: between words, and never inside a command, so
 * that the command can be pasted. Style sequences and the marks of commands have zero width.
 */

import { stripVTControlCharacters } from 'node:util';
import { spansOf, withoutCommandMarks } from '@nyx/foundation';

/** Matches a character that takes two columns, as in a reason that an operator gave in Japanese. */
const WIDE = /[\u3000-\u9fff\uac00-\ud7a3\uff01-\uff60]/g;

/** Returns the number of columns that `text` occupies. */
export const widthOf = (text: string): number =>
  stripVTControlCharacters(withoutCommandMarks(text)).replace(WIDE, '  ').length;

/** Returns the number of rows that `lines` occupy. The terminal continues a long command on the next row. */
export const heightOf = (lines: readonly string[], columns: number): number =>
  lines.reduce((rows, line) => rows + Math.max(1, Math.ceil(widthOf(line) / columns)), 0);

/** Replaces the spaces at which no line may end with `\0`: those in a marked command, and those before a unit. */
const withFixedSpaces = (line: string): string =>
  spansOf(line)
    .map(({ kind, marked }) => marked.replace(kind === 'prose' ? /(?<=\d) (?=(?:[mµ]?s|min)\b)/g : / /g, '\0'))
    .join('');

/** Starts each further line with `indent`, or with less of it if the first word would not fit otherwise. */
function breakLine(line: string, columns: number, indent: string): string[] {
  if (widthOf(line) <= columns) return [line];
  const lines: string[] = [];
  let last = '';
  for (const [spaced, word = ''] of withFixedSpaces(line).matchAll(/ *([^ ]+)/g)) {
    if (widthOf(last + spaced) <= columns) last += spaced;
    else if (widthOf(word) === 0) last += word;
    else {
      const isBlank = stripVTControlCharacters(last).trim() === '';
      if (!isBlank) lines.push(last);
      last = (isBlank ? last.replaceAll(' ', '') : '') + indent.slice(0, Math.max(0, columns - widthOf(word))) + word;
    }
  }
  return [...lines, last].map((each) => each.replaceAll('\0', ' '));
}

/** Breaks a paragraph into lines of at most `width` columns. A longer word or command gets its own line. */
export const wrapText = (text: string, width: number): string[] =>
  breakLine(text.trim().replace(/\s+/g, ' '), width, '');

/** Minimum width for wrapped text. Anything narrower would have one word per line. */
const TEXT_MIN = 18;

/**
 * Wraps `text` after the prefix `first`, with a hanging indent. If the prefix leaves too little room, the text starts
 * on the next line.
 */
export function hangingText(first: string, text: string, columns: number): string[] {
  const indent = ' '.repeat(widthOf(first));
  const room = columns - indent.length;
  if (room < TEXT_MIN && text.length > room)
    return [first.trimEnd(), ...wrapText(text, columns - 6).map((line) => `      ${line}`)];
  return wrapText(text, room).map((line, index) => (index === 0 ? first : indent) + line);
}

/** Breaks an overlong line and indents the continuation lines, extending any tree branches down the left margin. */
export function foldLine(line: string, columns: number): string[] {
  const [margin = ''] = /^[ │├└─]*/.exec(stripVTControlCharacters(line)) ?? [];
  return breakLine(line, columns, `${margin.replace('├', '│').replaceAll(/[└─]/g, ' ')}  `);
}

/** Matches a quoted line of a configuration, and the marker below it. */
const EXCERPT = /^ +\d* \| /;

/** Folds each line of a message. Excerpts of a configuration stay aligned. */
export const foldMessage = (message: string, columns: number): string =>
  message
    .split('\n')
    .flatMap((line) => (EXCERPT.test(line) ? line : foldLine(line, columns)))
    .join('\n');

/** Returns the length of the longest of `texts`. */
export const widest = (texts: readonly string[]): number => Math.max(0, ...texts.map((text) => text.length));

/** Returns the width of a column. Texts longer than `limit` overflow it, so that one of them does not pad every row. */
export const columnWidth = (texts: readonly string[], limit: number): number =>
  widest(texts.filter((text) => text.length <= limit));

const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** Formats a timestamp as local time of day, such as `12:00:03`. Returns an invalid timestamp unchanged. */
export function timeOfDay(moment: string): string {
  const date = new Date(moment);
  if (Number.isNaN(date.getTime())) return moment;
  return [date.getHours(), date.getMinutes(), date.getSeconds()].map(twoDigits).join(':');
}

/** Formats a timestamp as a local date, such as `2026-12-24`. */
export function localDate(moment: string): string {
  const date = new Date(moment);
  return [date.getFullYear(), date.getMonth() + 1, date.getDate()].map(twoDigits).join('-');
}

/** Formats a count with its noun: `1 node`, `2 nodes`. */
export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Formats a timestamp as `12:00:03`, or as `Nov 21 12:00:03` if it is not on the same day as `now`. */
export function momentNear(moment: string, now: string): string {
  const date = new Date(moment);
  const today = new Date(now);
  if (date.toDateString() === today.toDateString() || Number.isNaN(date.getTime())) return timeOfDay(moment);
  const month = date.toLocaleString('en-US', { month: 'short' });
  return `${month} ${date.getDate()} ${timeOfDay(moment)}`;
}
