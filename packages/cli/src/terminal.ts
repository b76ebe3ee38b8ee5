/**
 * Where output goes: results to stdout, messages to stderr, colours only where a person looks on.
 */
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import picocolors from 'picocolors';

export type Style = (text: string) => string;

/** The styles of one output stream; each leaves text as it is where the stream is no terminal. */
export interface Styles {
  readonly bold: Style;
  readonly dim: Style;
  readonly good: Style;
  readonly warn: Style;
  readonly bad: Style;
}

export interface Terminal {
  /** A result: one line on stdout. */
  print(line?: string): void;
  /** A message: one line on stderr. */
  note(line?: string): void;
  readonly styles: Styles;
  readonly noteStyles: Styles;
  /** Columns of stdout; 80 where it is no terminal. */
  readonly columns: number;
  /** Whether stdout is a terminal. */
  readonly isInteractive: boolean;
  /** Whether stderr is a terminal. */
  readonly isNoteInteractive: boolean;
  /** Asks whoever looks on for yes or no; no is what silence means. `null` where there is nobody. */
  readonly confirm: ((question: string) => Promise<boolean>) | null;
  /** One line that is nowhere shown: typed on the terminal, or else all that stands on standard input. */
  askSecret(question: string): Promise<string>;
}

const COLUMNS_DEFAULT = 80;
const COLUMNS_MIN = 40;
/** Wider lines are hard to read. */
const COLUMNS_MAX = 120;

export function stylesFor(coloured: boolean): Styles {
  const colors = picocolors.createColors(coloured);
  return { bold: colors.bold, dim: colors.dim, good: colors.green, warn: colors.yellow, bad: colors.red };
}

export const plainStyles: Styles = stylesFor(false);

async function confirm(question: string): Promise<boolean> {
  // Without `terminal`, Ctrl-C ends the process as it does elsewhere.
  const lines = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  try {
    process.stderr.write(`${question} [y/N] `);
    for await (const line of lines) return /^\s*y(es)?\s*$/i.test(line);
    return false;
  } finally {
    lines.close();
  }
}

async function askSecret(question: string): Promise<string> {
  const { stdin, stderr } = process;
  if (!stdin.isTTY) return readFileSync(stdin.fd, 'utf8');
  // With a terminal as its output it would write what is typed there.
  const nowhere = new Writable({ write: (_part, _encoding, done) => done() });
  const lines = createInterface({ input: stdin, output: nowhere, terminal: true });
  lines.once('SIGINT', () => {
    lines.close();
    stderr.write('\n');
    // At once: nothing else keeps the process alive until a signal would arrive.
    if (!process.emit('SIGINT', 'SIGINT')) process.kill(process.pid, 'SIGINT');
  });
  try {
    stderr.write(question);
    // Ctrl-D ends the input without a line: nothing was said.
    return await lines.question('').catch(() => '');
  } finally {
    lines.close();
    stderr.write('\n');
  }
}

export function processTerminal(): Terminal {
  const { stdout, stderr } = process;
  const wanted = process.env.NO_COLOR === undefined && process.env.TERM !== 'dumb';
  return {
    print: (line = '') => void stdout.write(`${line}\n`),
    note: (line = '') => void stderr.write(`${line}\n`),
    styles: stylesFor(wanted && stdout.isTTY === true),
    noteStyles: stylesFor(wanted && stderr.isTTY === true),
    get columns() {
      return Math.min(COLUMNS_MAX, Math.max(COLUMNS_MIN, stdout.columns ?? COLUMNS_DEFAULT));
    },
    isInteractive: stdout.isTTY === true,
    isNoteInteractive: stderr.isTTY === true,
    askSecret,
    confirm: process.stdin.isTTY === true && stderr.isTTY === true ? confirm : null,
  };
}
