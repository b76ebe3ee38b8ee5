/** Rows in columns under a dim heading; a cell is as wide as the widest of its column. */
import type { Terminal } from '../terminal.ts';
import { hangingText, widest } from './text.ts';

/** On a terminal that is too narrow for them, each row is a paragraph with the headings as its labels. A pipe always gets a line for each row. */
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
