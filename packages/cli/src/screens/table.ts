/** Formats rows as aligned columns: plain, with a wrapped last column, or as a table under a dim heading. */
import type { Terminal } from '../terminal/terminal.ts';
import { columnWidth, hangingText, widest } from './text.ts';

const GAP = '  ';

/** Returns one line per row. A cell longer than `cellWidthMax` overflows, so that it does not widen the other lines. */
export function alignColumns(rows: readonly (readonly string[])[], cellWidthMax = Number.POSITIVE_INFINITY): string[] {
  const cellsIn = (column: number): string[] => rows.map((row) => row[column] ?? '');
  const widths = (rows[0] ?? []).map((_, column) => columnWidth(cellsIn(column), cellWidthMax));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join(GAP)
      .trimEnd(),
  );
}

/** Wraps each text to the right of its label. Pass `labelWidth` to align several lists with each other. */
export const labeledLines = (
  rows: readonly (readonly [label: string, text: string])[],
  columns: number,
  labelWidth = widest(rows.map(([label]) => label)),
): string[] => rows.flatMap(([label, text]) => hangingText(label.padEnd(labelWidth) + GAP, text, columns));

/**
 * Returns the lines of a table. If the terminal is too narrow, each row becomes a paragraph labeled with the headings.
 * Piped output always has one line per row.
 */
export function formatTable(
  heading: readonly string[],
  rows: readonly (readonly string[])[],
  { styles, columns, isInteractive }: Pick<Terminal, 'styles' | 'columns' | 'isInteractive'>,
): string[] {
  const [head = '', ...body] = alignColumns([heading, ...rows]);
  if (!isInteractive || widest([head, ...body]) <= columns) return [styles.dim(head), ...body];
  const labels = heading.map((title) => styles.dim(title.padEnd(widest(heading)) + GAP));
  const paragraph = (row: readonly string[]): string[] =>
    row.flatMap((cell, column) => (cell === '' ? [] : hangingText(labels[column] ?? '', cell, columns)));
  return rows.flatMap((row) => ['', ...paragraph(row)]).slice(1);
}
