/**
 * Redraws a full-screen display on the terminal's alternate screen. If stdout is not a terminal, prints each update
 * below the previous one.
 */
import { withoutCommandMarks } from '@nyx/foundation';
import type { Terminal } from '../terminal/terminal.ts';
import { heightOf, widthOf } from './text.ts';

const HOME = '\x1b[H';
const CLEAR_BELOW = '\x1b[J';
const CLEAR_REST = '\x1b[K';
const ENTER_SCREEN = '\x1b[?1049h\x1b[?25l';
const LEAVE_SCREEN = '\x1b[?25h\x1b[?1049l';

/** Returns how many lines {@link paint} can show without truncating. The last row is reserved for the cursor. */
export const rowsOf = ({ isInteractive }: Terminal): number =>
  isInteractive && process.stdout.rows ? process.stdout.rows - 1 : Number.POSITIVE_INFINITY;

/** Replaces the screen contents with `lines`. */
export function paint(terminal: Terminal, lines: readonly string[]): void {
  if (!terminal.isInteractive) {
    for (const line of [...lines, '']) terminal.print(line);
    return;
  }
  const rows = rowsOf(terminal);
  const columns = process.stdout.columns || terminal.columns;
  let shown = lines;
  for (let count = Math.min(lines.length, rows) - 1; count >= 0 && heightOf(shown, columns) > rows; count -= 1)
    shown = [...lines.slice(0, count), '…'];
  // After a full row the cursor is still on its last character, which clearing would erase.
  const ended = (line: string): string => (line !== '' && widthOf(line) % columns === 0 ? line : line + CLEAR_REST);
  // Overwrite line by line instead of clearing first, to avoid flicker.
  process.stdout.write(`${HOME}${shown.map((line) => `${ended(withoutCommandMarks(line))}\n`).join('')}${CLEAR_BELOW}`);
}

/** Runs `show` on the terminal's alternate screen, and restores the normal screen afterwards. */
export async function onScreen<Value>(terminal: Terminal, asJson: boolean, show: () => Promise<Value>): Promise<Value> {
  const hasScreen = terminal.isInteractive && !asJson;
  if (hasScreen) process.stdout.write(ENTER_SCREEN);
  try {
    return await show();
  } finally {
    if (hasScreen) process.stdout.write(LEAVE_SCREEN);
  }
}
