/** Formats rows as aligned columns under a dim heading. */
import type { Terminal } from '../terminal.ts';
import { hangingText, widest } from './text.ts';

/**
 * Returns the lines of a table. If the terminal is too narrow, each row becomes a paragraph labeled with the headings.
 * Piped output always has one line per row.
 */
export function formatTable(
  heading: readonly string[],
  rows: readonly (readonly string[])[],
  { styles, columns, isInteractive }: Pick<Terminal, 'styles' | 'columns' | 'isInteractive'>,
): string[] {
  const widths = heading.map((title, column) => widest([title, ...rows.map((row) => row[column] ?? '')]));
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd();
  if (!isInteractive || widest([heading, ...rows].map(line)) <= columns)
    return [styles.dim(line(heading)), ...rows.map(line)];
  const labels = heading.map((title) => styles.dim(title.padEnd(widest(heading) + 2)));
  const paragraph = (row: readonly string[]): string[] =>
    row.flatMap((cell, column) => (cell === '' ? [] : hangingText(labels[column] ?? '', cell, columns)));
  return rows.flatMap((row) => ['', ...paragraph(row)]).slice(1);
}
