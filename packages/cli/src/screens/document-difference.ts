/** Formats a diff of two configuration files, with three lines of context. */
import { structuredPatch } from 'diff';
import type { Style, Styles } from '../terminal/terminal.ts';

/** Returns the diff lines, or an empty list if the files are identical. */
export function differenceLines(before: string, after: string, styles: Styles): readonly string[] {
  const styleOf: Readonly<Record<string, Style>> = { '-': styles.bad, '+': styles.good };
  const { hunks } = structuredPatch('', '', before, after, '', '', { context: 3 });
  return hunks.flatMap(({ newStart, lines }) => [
    styles.dim(`line ${newStart}:`),
    ...lines.map((line) => styleOf[line[0] ?? '']?.(line) ?? line),
  ]);
}
