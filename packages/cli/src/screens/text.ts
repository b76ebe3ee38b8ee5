/**
 * Text layout and formatting for the terminal. Every line break is chosen here: between words, and never inside a command, so
 * that the command can be pasted. ANSI style sequences count as zero width.
 */
import { stripVTControlCharacters } from 'node:util';

/** Matches a character that takes two columns, as in a reason that an operator gave in Japanese. */
const WIDE = /[\u3000-\u9fff\uac00-\ud7a3\uff01-\uff60]/g;

/** Returns the number of columns that `text` occupies. */
export const widthOf = (text: string): number => stripVTControlCharacters(text).replace(WIDE, '  ').length;

/** Returns the number of rows that `lines` occupy. The terminal continues a long command on the next row. */
export const heightOf = (lines: readonly string[], columns: number): number =>
  lines.reduce((rows, line) => rows + Math.max(1, Math.ceil(widthOf(line) / columns)), 0);

/** The programs that messages tell the operator to run. */
const PROGRAMS = [
  'nyxctl',
  'nyx-witness',
  'systemctl',
  'journalctl',
  'drbdadm',
  'drbd-unfence-peer',
  'pcs',
  'crm_simulate',
  'corosync-cfgtool',
  'apt',
  'arping',
  'chmod',
  'chown',
  'df',
  'etcdctl',
  'mv',
  'openssl',
  'pnpm',
  'ss',
  'ssh',
  'sysctl',
];
/** An event quotes a command with its values hidden, as in `ip=...`. That cannot be pasted, and breaks like other text. */
const REDACTED = String.raw`(?:(?![.:] ).)*=\.\.\.`;
/** `ip` alone is a common name for a resource. */
const PROGRAM = `(?:${PROGRAMS.join('|')}|ip(?= (?:addr|link|route|-)))(?= )(?!${REDACTED})`;
/** After a colon, or at the start of a line or column, apart from marks and styles. */
const AT_START = String.raw`(?<=(?:^|: |  )(?:\W|\[\d+m)*)`;
const ARGUMENT = String.raw`(?:(?<=[ =])(?:'[^']*'|"[^"]*")|\S)+`;
/** A space within a clause. The dots of `dir/.` and `NODE...` end no clause. */
const SPACE = /(?<![^/.]\.|[,:`]) (?![(←])/.source;
/** An option with its value, or any other argument that is not an English word. */
const OPTION = String.raw`${SPACE}(?:--?[a-z-]+ (?!-)|(?![A-Z]?[a-z']+\W*(?: |$)))${ARGUMENT}`;

/** Matches the texts that stay on one line, although they contain spaces. */
const UNBREAKABLE = new RegExp(
  [
    // A command that starts a clause extends to its end.
    `(?=${PROGRAM})${AT_START}${PROGRAM}(?:${SPACE}${ARGUMENT})+`,
    // Within a sentence, nothing marks its end. It has at most three plain words, as in `nyxctl secret set bmc`.
    String.raw`\b${PROGRAM}(?:${OPTION})*(?:${SPACE}${ARGUMENT}(?:${OPTION})*){0,3}`,
    // Options to add to the operator's command.
    `(?=--)${AT_START}--[a-z-]+(?:${SPACE}${ARGUMENT})?(?:${OPTION})*`,
    String.raw`\d (?:[mµ]?s|min)\b`,
  ].join('|'),
  'g',
);

/** Starts each further line with `indent`, or with less of it if the first word would not fit otherwise. */
function breakLine(line: string, columns: number, indent: string): string[] {
  if (widthOf(line) <= columns) return [line];
  const joined = line.replace(UNBREAKABLE, (text) => text.replaceAll(' ', '\0'));
  const lines: string[] = [];
  let last = '';
  for (const [spaced, word = ''] of joined.matchAll(/ *([^ ]+)/g)) {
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
