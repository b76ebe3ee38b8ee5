/**
 * Picks the line of a failed program's output that best explains the failure.
 *
 * Agents that set no exit reason print the error somewhere on stderr, among progress messages and usage hints. The
 * first line marked as critical is taken as the cause, otherwise the first line marked as an error; later lines are
 * usually consequences. If no line is marked, the last line is used.
 */
import { oneLine } from './printable-text.ts';

const CRITICAL = /\[(?:emerg|alert|crit)\]|\b(?:EMERG|ALERT|CRIT|CRITICAL|FATAL|PANIC)\b/;
const ERROR = /\[error\]|\b(?:ERROR|ERR)\b|(?:^|\s)(?:[Ee]rror|[Ff]atal):/;
const NOTE = /(?:^|\s)\[?(?:INFO|DEBUG|NOTICE)\]?:/i;
const USAGE = /^usage\b|\b(?:use|try|see|run)\b.*(?:\s|['"`])(?:-h|--help)\b/i;
/** Matches the lines that `mount` prints after its error. */
const HINT = /^dmesg\(1\) may have more information|^mount: \(hint\)|^the old version; use 'systemctl daemon-reload'/;
/** Matches a shell's message about a command that was killed at the timeout. */
const ENDED = /\b(?:Terminated|Killed)\b/;
/** Matches a program's name or a heading whose message is empty. */
const LABEL = /^\S+:$/;

/** Matches log prefixes: timestamps, tags with process IDs, and severities. */
const PREFIX = new RegExp(
  [
    '^(?:',
    [
      '[A-Z][a-z]{2} +\\d{1,2} \\d\\d:\\d\\d:\\d\\d',
      '\\d{4}[-/]\\d\\d[-/]\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d+)?(?:Z|[+-]\\d\\d:?\\d\\d)?:?',
      '[\\w.-]+(?:\\([^)]*\\))?\\[\\d+\\]:?',
      '\\d+#\\d+:',
      '\\[(?:emerg|alert|crit|error|warn|notice|info|debug)\\]:?',
      '(?:emerg|alert|crit|critical|fatal|error|err|warning|warn|notice|info|debug):',
    ].join('|'),
    ')\\s+',
  ].join(''),
  'i',
);

function withoutPrefixes(line: string): string {
  for (let text = line; ;) {
    const shorter = text.replace(PREFIX, '');
    if (shorter === text || shorter === '') return text;
    text = shorter;
  }
}

/**
 * Returns the most informative line of `text`, truncated, or an empty string if there is none. `text` must already be
 * printable.
 */
export function errorSummaryLine(text: string): string {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && ![USAGE, HINT, ENDED, LABEL].some((noise) => noise.test(line)));
  const line =
    lines.find((each) => CRITICAL.test(each)) ??
    lines.find((each) => ERROR.test(each)) ??
    lines.findLast((each) => !NOTE.test(each)) ??
    lines.at(-1) ??
    '';
  return oneLine(withoutPrefixes(line));
}
