/** Text layout and formatting for the terminal. ANSI style sequences count as zero width. */
import { stripVTControlCharacters } from 'node:util';

/** Returns the number of columns that `text` occupies. */
const widthOf = (text: string): number => stripVTControlCharacters(text).length;

/** Matches whitespace between words, except between a number and its time unit. */
const BETWEEN_WORDS = /(?!(?<=\d) (?:[mµ]?s|min)\b)\s+/;

/** Breaks `text` at spaces into lines of at most `width` characters. A longer word gets its own line. */
export function wrapText(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(BETWEEN_WORDS).filter((one) => one !== '')) {
    if (line === '') line = word;
    else if (line.length + 1 + word.length <= width) line += ` ${word}`;
    else {
      lines.push(line);
      line = word;
    }
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line];
}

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

/**
 * Breaks an overlong line at spaces and indents the continuation lines, extending any tree branches down the left
 * margin. A word that is too wide by itself is not split, so that it can be copied.
 */
export function foldLine(line: string, columns: number): string[] {
  if (widthOf(line) <= columns) return [line];
  const [margin = ''] = /^[ │├└─]*/.exec(stripVTControlCharacters(line)) ?? [];
  const indent = `${margin.replace('├', '│').replaceAll(/[└─]/g, ' ')}  `;
  const lines: string[] = [];
  let last = '';
  for (const [spaced, word = ''] of line.matchAll(/ *([^ ]+)/g)) {
    if (widthOf(last + spaced) <= columns) last += spaced;
    else if (widthOf(word) === 0) last += word;
    else {
      const isBlank = stripVTControlCharacters(last).trim() === '';
      if (!isBlank) lines.push(last);
      last = (isBlank ? last.replaceAll(' ', '') : '') + indent.slice(0, Math.max(0, columns - widthOf(word))) + word;
    }
  }
  return [...lines, last];
}

/** Matches a quoted line of a configuration, and the marker below it. */
const EXCERPT = /^ +\d* \| /;
/** Matches a command at the end of a line. */
const COMMAND = /(?<=\b[Rr]un(?: on [^:]+)?: ).*|(?<=^ *|: )(?:nyxctl |systemctl |journalctl |--).*/;

/** Folds the lines of a warning or error. Excerpts stay aligned, and a command stays whole, so that it can be pasted. */
export const foldMessage = (message: string, columns: number): string =>
  message
    .split('\n')
    .map((line) => line.replace(COMMAND, (command) => command.replaceAll(' ', '\0')))
    .flatMap((line) => (EXCERPT.test(line) ? line : foldLine(line, columns)))
    .join('\n')
    .replaceAll('\0', ' ');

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
