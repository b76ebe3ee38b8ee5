/** Formats a validation problem: position, message, the marked source line, the allowed values and the fix. */
import { t, translated } from '@nyx/foundation';
import type { ConfigurationError } from './configuration-error.ts';
import { linePosition, lineStart, type Place } from './document-text.ts';
import type { DocumentProblem } from './problem.ts';
import { printableInPlace } from './text-forms.ts';

/** A long source line is truncated to this many characters around the marker. */
const SHOWN_MAX = 100;

/**
 * Builds the complete error for a problem at `place` in `text`. `origin` is the file name, or the command that made
 * the text. The source line is omitted if it overlaps one of `concealed`.
 */
export function configurationError(
  origin: string,
  text: string,
  place: Place,
  problem: DocumentProblem,
  concealed: readonly Place[] = [],
): ConfigurationError {
  const start = Math.min(place.start, text.length);
  const { line, column, lineText } = linePosition(text, start);
  const { severity = 'error', code } = problem;
  // Some problems were described before the reader was known, such as cached fence device defects and those of agents.
  const [message, remedy] = [translated(problem.message), translated(problem.remedy)];
  const gutter = String(line).length;
  const excerpt = markedLine(lineText, column, place.end - place.start);
  const from = lineStart(text, start);
  const isConcealed = concealed.some((secret) => secret.start <= from + lineText.length && secret.end > from);
  // The user of an editing command has no file in which to look up a position.
  const isCommand = origin.startsWith('nyxctl ');
  const hasExcerpt = text !== '' && !isConcealed && !(isCommand && severity === 'warning');
  const rendered = [
    isCommand ? `${severity} ${code}` : `${origin}:${line}:${column}: ${severity} ${code}`,
    `  ${message}`,
    ...(hasExcerpt ? [`  ${line} | ${excerpt.line}`, `  ${' '.repeat(gutter)} | ${excerpt.mark}`] : []),
    ...(problem.allowed === undefined ? [] : [`  ${t`allowed: ${problem.allowed}`}`]),
    `  ${t`remedy:  ${remedy}`}`,
  ].join('\n');
  return {
    severity,
    code,
    file: origin,
    line,
    column,
    message,
    allowed: problem.allowed ?? null,
    remedy,
    command: problem.command ?? null,
    rendered,
  };
}

/** Returns the source line, truncated if necessary, and the `^` marker to print below it. */
function markedLine(
  lineText: string,
  column: number,
  length: number,
): { readonly line: string; readonly mark: string } {
  const from = column > SHOWN_MAX - 20 ? column - 40 : 0;
  const cutLeft = from > 0 ? '…' : '';
  const shown = printableInPlace(lineText.slice(from, from + SHOWN_MAX));
  const cutRight = from + SHOWN_MAX < lineText.length ? '…' : '';
  const left = column - 1 - from;
  const available = Math.max(1, shown.trimEnd().length - left);
  const marks = Math.max(1, Math.min(length, available));
  return {
    line: `${cutLeft}${shown}${cutRight}`.trimEnd(),
    mark: `${' '.repeat(left + cutLeft.length)}${'^'.repeat(marks)}`,
  };
}
